// The answers are those of kubectl v1.36, to `kubectl annotate --local -f FILE a- -o json`.
import { expect, it } from 'vitest'
import { parseDocumentStream } from './documents'

/** The text starts on line 3. */
const parse = (text: string) => parseDocumentStream(`apiVersion: v1\nkind: A\n${text}\n`)

it.each([
  ['a key without its colon', 'metadata\n  name: a', "line 4: could not find expected ':'"],
  [
    'no space after a colon',
    'spec:\n  name: a\n  image:nginx\n  port: 80',
    "line 6: could not find expected ':'",
  ],
  [
    'no space after the last colon',
    'spec:\n  name: a\n  image:nginx',
    "line 6: could not find expected ':'",
  ],
  [
    'no space after the first colon',
    'spec:\n  name:a\n  image: nginx',
    'line 5: mapping values are not allowed in this context',
  ],
  [
    'one space too many',
    'spec:\n  a: b\n   c: d',
    'line 5: mapping values are not allowed in this context',
  ],
  ['one space too few', 'spec:\n  a: b\n c: d', 'line 4: did not find expected key'],
  [
    'a dash at the margin',
    'spec:\n  containers:\n- name: a\n    image: b',
    'line 4: did not find expected key',
  ],
  [
    'a key at the column of a dash',
    'spec:\n  - a: b\n  c: d',
    "line 4: did not find expected '-' indicator",
  ],
  [
    'a dash without its space',
    'spec:\n- a: b\n-c: d\n  e: f',
    'line 6: mapping values are not allowed in this context',
  ],
  [
    'a dash after a key',
    'spec: - a',
    'line 3: block sequence entries are not allowed in this context',
  ],
  [
    'an en dash',
    'spec:\n  – name: a\n    image: b',
    'line 5: mapping values are not allowed in this context',
  ],
  ['a tab as indentation', 'spec:\n\ta: b', 'line 4: found character that cannot start any token'],
  [
    'a tab after an unquoted value',
    'spec:\n  a: b\n\tc: d',
    'line 5: found a tab character that violates indentation',
  ],
  ['a tab after a dash', 'spec:\n-\ta', 'line 4: found character that cannot start any token'],
  [
    'a tab in a block scalar',
    'spec: |\n  a\n\tb',
    'line 5: found a tab character where an indentation space is expected',
  ],
  [
    'a no-break space after a colon',
    'spec:\n  a:\u00a0b\n  c: d',
    'line 5: mapping values are not allowed in this context',
  ],
  ['an unclosed quote', 'spec: "a\nb: c', 'line 5: found unexpected end of stream'],
  [
    'a quote that the next one closes',
    'spec:\n  a: "b\n  c: "d"',
    'line 4: did not find expected key',
  ],
  ['an apostrophe in single quotes', "spec: 'it's'", 'line 2: did not find expected key'],
  ['an unclosed bracket', 'spec:\n  a: [b, c\n  d: e', "line 4: did not find expected ',' or ']'"],
  ['an unclosed brace', 'spec: {a: b', "line 3: did not find expected ',' or '}'"],
  ['a question mark in brackets', 'spec: [a?b]', "line 2: did not find expected ',' or ']'"],
  [
    'an unquoted schedule',
    'spec: */5 * * * *',
    'line 3: did not find expected alphabetic or numeric character',
  ],
  ['an unknown alias', 'spec: *a', "unknown anchor 'a' referenced"],
  ['an at sign', 'spec: @daily', 'line 3: found character that cannot start any token'],
  ['a backtick', 'spec: `date`', 'line 3: found character that cannot start any token'],
  ['a percent sign', 'spec: %a', 'line 3: found character that cannot start any token'],
  ['a greater-than sign', 'spec: >5s', 'line 3: did not find expected comment or line break'],
  [
    'a template as a value',
    'spec: {{ .Values.a }}',
    'invalid map key: map[interface {}]interface {}{".Values.a":interface {}(nil)}',
  ],
  ['a template as a line', '{{- if .Values.a }}\nspec: b', "line 4: could not find expected ':'"],
  ['a Markdown fence', 'spec: a\n```', 'line 4: found character that cannot start any token'],
  ['a Windows path', 'spec: "C:\\Users"', 'line 3: did not find expected hexdecimal number'],
  ['a regular expression', 'spec: "\\d+"', 'line 3: found unknown escape character'],
  ['a color code of a terminal', 'spec: \u001b[0ma', 'control characters are not allowed'],
  [
    'a null key',
    'spec:\n  null: a',
    'unsupported map key of type: %!s(<nil>), key: <nil>, value: "a"',
  ],
  [
    'a merge of a string',
    'spec:\n  <<: a',
    'map merge requires map or sequence of maps as the value',
  ],
  ['text after a separator', 'spec: a\n--- b', 'invalid Yaml document separator: b'],
  [
    'a slip in the second document',
    'spec: a\n---\nb: c\nd\ne: f',
    "line 3: could not find expected ':'",
  ],
  ['CRLF', 'spec:\r\n  a: b\r\n c: d\r', 'line 4: did not find expected key'],
])('refuses %s', (_, text, message) => {
  expect(parse(text).error?.replace(/^error converting YAML to JSON: (yaml: )?/, '')).toBe(message)
})

it.each([
  ['a tab after a colon', 'spec:\ta', { spec: 'a' }],
  [
    'no-break spaces as indentation',
    'spec:\n\u00a0\u00a0a: b',
    { spec: null, '\u00a0\u00a0a': 'b' },
  ],
  ['curly quotes', 'spec: [“a”, “b”]', { spec: ['“a”', '“b”'] }],
  ['a quoted value that continues at the margin', 'spec:\n  a: "b\nc"', { spec: { a: 'b c' } }],
  ['a comment right after a quote', 'spec: "a"#b', { spec: 'a' }],
  ['a bracket that continues at the margin', 'spec:\n  a: [b,\nc]', { spec: { a: ['b', 'c'] } }],
  ['an exclamation mark', 'spec: !secret', { spec: '' }],
  ['a duplicate key', 'spec: a\nspec: b', { spec: 'b' }],
  [
    'merge keys',
    'spec:\n  a: &a {b: 1, c: 1}\n  d: {b: 2, <<: *a, c: 2}',
    { spec: { a: { b: 1, c: 1 }, d: { b: 1, c: 2 } } },
  ],
  [
    'block scalars',
    'spec:\n- |+\n  a\n\n- >-\n  b\n  c\n- |1\n  d',
    { spec: ['a\n\n', 'b c', ' d\n'] },
  ],
  [
    'keywords and numbers',
    'spec: [yes, Off, ~, 0644, 1e3, 1_000, 12:30, !!str 1]',
    { spec: [true, false, null, 420, 1000, 1000, '12:30', '1'] },
  ],
  ['text after three dots', 'spec: a\n...\nb', { spec: 'a' }],
])('accepts %s', (_, text, fields) => {
  expect(parse(text)).toEqual({ values: [{ apiVersion: 'v1', kind: 'A', ...fields }] })
})
