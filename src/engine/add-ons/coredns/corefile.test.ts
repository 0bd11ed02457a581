import { describe, expect, it } from 'vitest'
import { parseCorefile } from './corefile'
import { knownDirectives } from './directives'

function parse(text: string) {
  const files: { readonly [path: string]: string } = { '/etc/coredns/more': 'log\n' }
  return parseCorefile({
    file: '/etc/coredns/Corefile',
    text,
    allowedDirectives: knownDirectives,
    variables: { ZONE: 'example.org' },
    read: (path) => files[path],
  })
}

/** Parses a Corefile and summarizes its blocks and directives on one line. */
const summarize = (text: string) =>
  parse(text)
    .map(({ keys, directives }) => {
      const all = directives.map(({ name, args, block }) =>
        [name, ...args, ...block.map((line) => `(${[line.name, ...line.args].join(' ')})`)].join(
          ' ',
        ),
      )
      return `${keys.join('+')}{${all.join('; ')}}`
    })
    .join(' ')

describe('the Corefile parser', () => {
  it.each([
    [
      '.:53 {\n  errors\n  cache 30 {\n    disable success a\n  }\n}',
      '.:53{errors; cache 30 (disable success a)}',
    ],
    ['a b,\nc {\n whoami # me\n}\nd {\n}', 'a+b+c{whoami} d{}'],
    ['.:53\nerrors\nforward . "/etc/resolv.conf"', '.:53{errors; forward . /etc/resolv.conf}'],
    ['(base) {\n errors\n log\n}\n{$ZONE} {\n import base\n}', 'example.org{errors; log}'],
    ['. {\n import more\n}', '.{log}'],
    [
      '. {\n forward . 1.1.1.1 {\n  max_concurrent 9\n }',
      '.{forward . 1.1.1.1 (max_concurrent 9)}',
    ],
  ])('parses %j', (text, expected) => {
    expect(summarize(text)).toBe(expected)
  })

  it.each([
    ['.:53 {\n  redy\n}', ":2 - Error during parsing: Unknown directive 'redy'"],
    ['.:53 {\n  errors', ":2 - Syntax error: Unexpected token 'errors', expecting '}'"],
    [
      'a, {\n}',
      ":1 - Error during parsing: Expected another address but had '{' - check for extra comma",
    ],
    ['. {\n health {\n  lameduck 5s', ':3 - Error during parsing: Unexpected EOF'],
    [
      '. {\n import\n}',
      ":2 - Error during parsing: Wrong argument count or unexpected line ending after 'import'",
    ],
    ['. {\n import gone\n}', ':2 - Error during parsing: File to import not found: gone'],
  ])('rejects %j', (text, message) => {
    expect(() => parse(text)).toThrow(`/etc/coredns/Corefile${message}`)
  })
})
