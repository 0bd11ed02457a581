import { sha256 } from '@noble/hashes/sha2.js'
import { encodeBase32 } from '../../../std/base32'
import { fromByteArray, toByteArray } from '../../../std/bytes'

/**
 * Returns the hash that makes a kube-proxy chain name unique: the first `length` base32 characters
 * of a SHA-256 digest. Mirrors kube-proxy's `portProtoHash`.
 */
export function chainNameHash(text: string, length: 8 | 16): string {
  return encodeBase32(fromByteArray(sha256(toByteArray(text)))).slice(0, length)
}
