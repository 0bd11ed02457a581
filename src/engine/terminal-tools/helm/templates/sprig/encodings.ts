// Sprig's encodings and checksums. A decoder returns its error as the result.
import { sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { decodeBase32, encodeBase32 } from '../../../../std/base32'
import { decodeBase64, encodeBase64, invalidBase64Offset } from '../../../../std/base64'
import { type Bytes, losslessTextOf, toByteArray } from '../../../../std/bytes'
import { spend } from '../../../../std/go-template/limits'
import { type Functions, func, type TemplateFunction } from '../../../../std/go-template/signature'
import { stringBytes } from '../../../../std/go-template/values'

const setUpSteps = 100

const encoder = (encode: (bytes: Bytes) => Bytes): TemplateFunction =>
  func('string', (text) => {
    spend(setUpSteps + text.length)
    return losslessTextOf(encode(stringBytes(text)))
  })

export const encodingFunctions: Functions = {
  b64enc: encoder(encodeBase64),
  b64dec: encoder((text) => {
    const offset = invalidBase64Offset(text)
    return offset < 0 ? decodeBase64(text) : `illegal base64 data at input byte ${offset}`
  }),
  b32enc: encoder((bytes) => encodeBase32(bytes).padEnd(Math.ceil(bytes.length / 5) * 8, '=')),
  b32dec: encoder((text) => {
    const invalid = text.search(/[^A-Z2-7=]/)
    const offset = invalid < 0 ? text.length - (text.length % 8) : invalid
    return offset < text.length ? `illegal base32 data at input byte ${offset}` : decodeBase32(text)
  }),
  sha1sum: encoder((bytes) => bytesToHex(sha1(toByteArray(bytes)))),
  sha256sum: encoder((bytes) => bytesToHex(sha256(toByteArray(bytes)))),
  sha512sum: encoder((bytes) => bytesToHex(sha512(toByteArray(bytes)))),
  adler32sum: encoder((bytes) => {
    let [low, high] = [1, 0]
    for (const byte of toByteArray(bytes)) {
      low = (low + byte) % 65_521
      high = (high + low) % 65_521
    }
    return String(high * 65_536 + low)
  }),
}
