import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { parsePlainYaml } from './plain-yaml'
import { parseYamlDocuments } from './yaml-text'

describe('plain YAML', () => {
  it('parses to the same value as with the full parser', () => {
    const line = fc
      .tuple(
        fc.integer({ min: 0, max: 3 }),
        fc.constantFrom('', '- ', '-', '- - ', '\u00a0\u00a0', '\t'),
        fc.constantFrom('', 'a: ', 'b:', 'c.d/e: ', 'yes: ', '"q": ', '? '),
        fc.constantFrom(
          '',
          '1',
          '01',
          '1.5',
          '-1',
          '0x1f',
          'on',
          'N',
          'null',
          '~',
          'text',
          'two words',

          'a: b',
          'a #b',
          'a:',
          '--flag=a:b,c',
          '""',
          '"1"',
          '"a: b"',
          '"a',
          '10s',
          '100m',
          '1e3',
          '12:30',
          '2026-01-01',
          '{}',
          '[]',

          '|',
          '>-',
          '&a x',
          '*a',
          '"x"',
          "'x'",
          '- x',
          '.inf',
          '/a/b',
          '--',
          '---',
          'a\\b',
          '%x',
          'x\r',
        ),
      )
      .map(([indent, dash, key, value]) => `${'  '.repeat(indent)}${dash}${key}${value}`)
    fc.assert(
      fc.property(fc.array(line, { minLength: 1, maxLength: 6 }), (lines) => {
        const text = `${lines.join('\n')}\n`
        const plain = parsePlainYaml(text)
        if (plain !== undefined)
          expect(parseYamlDocuments(text)).toEqual({ ok: true, value: [plain] })
      }),
      { numRuns: 5_000 },
    )
  })

  it('accepts objects as a YAML serializer prints them', () => {
    const leaf = fc.oneof(fc.nat(), fc.boolean(), fc.constantFrom('web', '/a/b', '--x=1,2', 'a b'))
    const key = fc.constantFrom('name', 'spec', 'app.kubernetes.io/name', 'x-y')
    const { tree } = fc.letrec((tie) => ({
      tree: fc.oneof({ maxDepth: 4 }, leaf, tie('list'), tie('map')),
      list: fc.array(tie('map'), { minLength: 1, maxLength: 3 }),
      map: fc.dictionary(key, tie('tree'), { minKeys: 1, maxKeys: 3, noNullPrototype: true }),
    }))
    fc.assert(
      fc.property(fc.dictionary(key, tree, { minKeys: 1, noNullPrototype: true }), (object) => {
        for (const indentSeq of [true, false]) {
          expect(parsePlainYaml(stringify(object, { indentSeq }))).toEqual(object)
        }
      }),
    )
  })
})
