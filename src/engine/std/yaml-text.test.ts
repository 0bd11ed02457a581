import { describe, expect, it } from 'vitest'
import { DEPTH_MAX, parseJson } from './json'
import { parseYaml, toYaml } from './yaml-text'

const lines = (depth: number, line: (level: number) => string) =>
  Array.from({ length: depth }, (_, level) => line(level)).join('\n')

/** Generators of YAML with `depth` nested collections, by nesting style. */
const nestings: { readonly [style: string]: (depth: number) => string } = {
  'flow sequences': (depth) => `${'['.repeat(depth)}x${']'.repeat(depth)}`,
  'flow mappings': (depth) => `${'{a: '.repeat(depth)}x${'}'.repeat(depth)}`,
  'compact sequences': (depth) => `${'- '.repeat(depth)}x`,
  'block sequences': (depth) => `${lines(depth, (level) => `${' '.repeat(level)}-`)} x`,
  'plain block mappings': (depth) => `${lines(depth, (level) => `${' '.repeat(level)}a:`)} x`,
  'block mappings after a comment': (depth) =>
    `# comment\n${lines(depth, (level) => `${' '.repeat(level)}a:`)} x`,
}
const tooDeep = { ok: false, error: `yaml: exceeded max depth of ${DEPTH_MAX}` }

describe.each(Object.entries(nestings))('nested %s', (_, nested) => {
  it('are parsed and printed up to the depth limit', () => {
    const parsed = parseYaml(nested(DEPTH_MAX))
    expect(parsed.ok).toBe(true)
    expect(parseYaml(toYaml(parsed.ok && parsed.value))).toEqual(parsed)
  })

  it.each([DEPTH_MAX + 1, 900, 1_000, 2_000])('are rejected at a depth of %i', (depth) => {
    expect(parseYaml(nested(depth))).toEqual(tooDeep)
  })
})

it('rejects aliases that nest a value beyond the depth limit, or inside itself', () => {
  const wrapped = (inner: string) => `${'['.repeat(200)}${inner}${']'.repeat(200)}`
  expect(parseYaml(`a: &a ${wrapped('x')}\nb: ${wrapped('*a')}`)).toEqual(tooDeep)
  expect(parseYaml('a: &a [*a, *a]')).toEqual({
    ok: false,
    error: "yaml: anchor 'a' value contains itself",
  })
})

it('rejects aliases that expand exponentially', () => {
  const text = `a0: &a0 x\n${lines(40, (level) => `b: &a${level + 1} [*a${level}, *a${level}]`)}`
  expect(parseYaml(text)).toEqual({
    ok: false,
    error: 'yaml: document contains excessive aliasing',
  })
})

it('accepts the escapes of JSON only in a JSON object', () => {
  expect(parseYaml(String.raw`{"a": "\/"}`)).toMatchObject({ ok: true, value: { a: '/' } })
  expect(parseYaml(String.raw`a: "\/"`).ok).toBe(false)
})

it('has the same depth limit for JSON', () => {
  const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth)
  expect(parseJson(nested(DEPTH_MAX)).ok).toBe(true)
  expect(parseJson(nested(900))).toEqual({
    ok: false,
    error: "invalid character '[' exceeded max depth",
  })
})

it.each(['\n', '\r\n', '\r'])('accepts %j as a line break', (end) => {
  const text = ['# comment', 'a:', '  b: |', '    x', '    y', 'c: d', ''].join(end)
  expect(parseYaml(text)).toEqual({ ok: true, value: { a: { b: 'x\ny\n' }, c: 'd' } })
})

it.each([
  [String.raw`a: ["it\'s", b]`, { a: ["it's", 'b'] }],
  [String.raw`a: "\\'"`, { a: "\\'" }],
  [`a: |\n  "it\\'s"\n`, { a: `"it\\'s"\n` }],
])('resolves an escaped apostrophe only in double quotes, as go-yaml does: %s', (text, value) => {
  expect(parseYaml(text)).toEqual({ ok: true, value })
})
