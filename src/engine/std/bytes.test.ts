import { expect, it } from 'vitest'
import { bytesOf, fromByteArray, textOf, toByteArray } from './bytes'

it.each([
  ['nothing', ''],
  ['ASCII', 'plain'],
  ['two, three and four bytes', 'é€😀'],
  ['more than one chunk', 'é'.repeat(100_000)],
])('converts %s between a string, UTF-8 and a byte array', (_name, text) => {
  const array = new TextEncoder().encode(text)
  expect(Buffer.compare(toByteArray(bytesOf(text)), array)).toBe(0)
  expect(textOf(fromByteArray(array))).toBe(text)
})

it.each([
  ['a\xffb', 'a\ufffdb'],
  ['\xc3', '\ufffd'],
  ['\xed\xa0\x80', '\ufffd'],
])('replaces the invalid UTF-8 in %j', (bytes, text) => {
  expect(textOf(bytes)).toBe(text)
})
