import { expect, it } from 'vitest'
import { encodeBase32 } from './base32'

// The test vectors of RFC 4648, section 10.
it.each([
  ['', ''],
  ['f', 'MY'],
  ['fo', 'MZXQ'],
  ['foo', 'MZXW6'],
  ['foob', 'MZXW6YQ'],
  ['fooba', 'MZXW6YTB'],
  ['foobar', 'MZXW6YTBOI'],
])('encodes %j as %j', (bytes, text) => {
  expect(encodeBase32(bytes)).toBe(text)
})
