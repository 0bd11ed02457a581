import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { restoreIndex } from '#engine/std/chart-index'
import { shortenIndex } from './shorten-index'

const kept = (name: string, version: string, description: string) => ({
  appVersion: '1.10',
  description,
  keywords: ['a b', 'c'],
  name,
  urls: [`https://example.com/${version}/${name}-${version}.tgz`],
  version,
})
const web = [
  kept('web', '2.0.0', 'Ünicode: and a long line. '.repeat(9)),
  kept('web', '1.1.0', 'Two\n\n- name: paragraphs\n'),
  kept('web', '1.0.0', 'Two\n\n- name: paragraphs\n'),
]
const db = [kept('db', '1.0.0', 'Short')]
const dropped = { dependencies: [{ name: 'common', version: '9' }], digest: 'abc' }
const entries = { empty: [], web: web.map((entry) => ({ ...entry, ...dropped })), db }
const index = { apiVersion: 'v1', entries, generated: 'today' }

it.each([
  ["Helm's layout", stringify(index, { indentSeq: false, aliasDuplicateObjects: false })],
  ['indented lists and CRLF', stringify(index).replaceAll('\n', '\r\n')],
  ['JSON', JSON.stringify(index)],
])('keeps every version of an index with %s', (_, text) => {
  const shortened = shortenIndex(text) ?? ''
  expect(restoreIndex(JSON.parse(shortened))).toEqual([...web, ...db])
  expect(shortenIndex(shortened)).toBe(shortened)
})

it("doesn't shorten other YAML", () => {
  expect(shortenIndex('entries:\n  a:\n  - name: b\n')).toBeUndefined()
})
