import { expect, it } from 'vitest'
import {
  decodeBase64,
  decodeBase64Url,
  decodedLength,
  encodeBase64,
  encodeBase64Url,
  invalidBase64Offset,
} from './base64'

it.each([0, 1, 2, 3, 4, 256, 8_192, 8_193, 200_000])('encodes %i bytes as Node does', (length) => {
  const buffer = Buffer.from(Uint8Array.from({ length }, (_, i) => 255 - i * 7))
  const bytes = buffer.toString('latin1')
  const standard = buffer.toString('base64')
  const url = buffer.toString('base64url')
  expect(encodeBase64(bytes)).toBe(standard)
  expect(encodeBase64Url(bytes)).toBe(url)
  expect(decodeBase64(standard)).toBe(bytes)
  expect(decodeBase64Url(url)).toBe(bytes)
  expect(decodedLength(standard)).toBe(length)
  expect(invalidBase64Offset(standard)).toBe(-1)
})

it.each([
  ['Zm9v\r\nYmFy\n', 'foobar'],
  ['Zm 9v!é', 'foo'],
  ['Zm8', 'fo'],
  ['Zg==bw==', 'fo'],
  ['Z', ''],
])('decodes %j leniently', (text, bytes) => {
  expect(decodeBase64(text)).toBe(bytes)
})

it.each([
  ['-_8=', '\xfb\xff'],
  ['+/8', undefined],
  ['Zg==bw', undefined],
])('decodes %j with the URL alphabet', (text, bytes) => {
  expect(decodeBase64Url(text)).toBe(bytes)
})

it.each([
  ['Zm9v\nZg==\n', -1],
  ['!!!!', 0],
  ['====', 0],
  ['Z===', 1],
  ['Zm9v Zg==', 4],
  ['Zm9vZ', 4],
  ['Zm9vZg=', 7],
  ['Zg==Zg==', 4],
])('finds the error in %j at offset %i', (text, offset) => {
  expect(invalidBase64Offset(text)).toBe(offset)
})
