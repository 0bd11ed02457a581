import { expect, it } from 'vitest'
import { der, derOid, oidOf, parseDer, partsOf } from './der'

const hex = (bytes: string) => Buffer.from(bytes, 'latin1').toString('hex')

it.each([
  [0, '0400'],
  [127, '047f'],
  [128, '048180'],
  [256, '04820100'],
  [65_536, '0483010000'],
])('encodes a length of %i as %s', (length, header) => {
  const content = 'x'.repeat(length)
  const fullBytes = der(0x04, content)
  expect(hex(fullBytes.slice(0, fullBytes.length - length))).toBe(header)
  expect(parseDer(fullBytes)).toEqual([{ tag: 0x04, content, fullBytes }])
})

it.each([
  ['a missing length', '\x30'],
  ['a truncated length', '\x30\x82\x01'],
  ['an indefinite length', '\x30\x80\0\0'],
  ['truncated content', '\x04\x03ab'],
])('rejects %s', (_name, bytes) => {
  expect(parseDer(bytes)).toBeUndefined()
})

it.each([
  ['2.5.4.3', '0603550403'],
  ['1.2.840.113549.1.1.11', '06092a864886f70d01010b'],
])('encodes the OID %s', (oid, encoded) => {
  expect(hex(derOid(oid))).toBe(encoded)
  expect(oidOf(derOid(oid).slice(2))).toBe(oid)
})

it.each([
  ['a SEQUENCE', 0x30, [0x02, 0x05]],
  ['an OCTET STRING', 0x04, []],
])('parses the children of %s', (_name, tag, expected) => {
  const [value] = parseDer(der(tag, der(0x02, '\x01'), der(0x05))) ?? []
  expect(partsOf(value).map((part) => part.tag)).toEqual(expected)
})
