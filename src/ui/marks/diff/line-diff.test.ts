import { expect, it } from 'vitest'
import { lineDiff } from './line-diff'
import { alignKeys, withoutServerFields } from './normalize'

const shown = (before: string, after: string) =>
  lineDiff(before, after)
    .map(({ kind, text }) => `${{ same: ' ', added: '+', removed: '-' }[kind]}${text}`)
    .join(' ')

it.each([
  ['a\nb\n', 'a\nb\n', ' a  b'],
  ['', 'a\n', '+a'],
  ['a\n', '', '-a'],
  ['a\nb\nc\n', 'a\nx\nc\n', ' a -b +x  c'],
  ['a\nb\nc\nd\n', 'b\nc\ne\nd\n', '-a  b  c +e  d'],
  ['x\nx\ny\n', 'x\ny\ny\n', ' x -x +y  y'],
])('%j becomes %j', (before, after, lines) => {
  expect(shown(before, after)).toBe(lines)
})

it('replaces the middle whole when there is too much of it', () => {
  const text = (word: string) => Array.from({ length: 2500 }, (_, i) => `${word}${i}`).join('\n')
  expect(lineDiff(text('a'), text('b'))).toHaveLength(5000)
})

it("ignores server-set fields, and keeps the key order of the user's manifest", () => {
  const live = {
    kind: 'Pod',
    apiVersion: 'v1',
    status: { phase: 'Running' },
    metadata: {
      uid: '1',
      name: 'a',
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}' },
    },
  }
  expect(JSON.stringify(withoutServerFields(live))).toBe(
    '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}}',
  )
  const written = { spec: { list: [{ name: 'x', b: 1 }], z: 1 } }
  const response = { spec: { a: 0, z: 1, list: [{ b: 1, c: 2, name: 'x' }] } }
  expect(JSON.stringify(alignKeys(written, response))).toBe(
    '{"spec":{"list":[{"name":"x","b":1,"c":2}],"z":1,"a":0}}',
  )
})
