import { sha256 } from '@noble/hashes/sha2.js'
import { encodeBase32 } from '../../../api/machinery/base32'
import { fromByteArray, toByteArray } from '../../../userland/files/bytes'

/** The part of a chain's name that tells it from others: so many letters of a hash, five bits each. */
export function hashOf(text: string, length: 8 | 16): string {
  return encodeBase32(fromByteArray(sha256(toByteArray(text)))).slice(0, length)
}
