import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { bytesOf, toByteArray } from '../../../std/bytes'
import { goJson, sortKeys } from '../../../std/go-text'

const substitutions: { readonly [digit: string]: string } = {
  0: 'g',
  1: 'h',
  3: 'k',
  a: 'm',
  e: 't',
}

/**
 * Returns the ten-character content hash that is appended to the name of a ConfigMap or Secret,
 * such as `m8mt92gg65`. kubectl's `ConfigMapHash` and `SecretHash`.
 */
export function nameSuffixHash(content: object): string {
  const bytes = toByteArray(bytesOf(goJson(sortKeys(content))))
  const digits = bytesToHex(sha256(bytes).subarray(0, 5))
  return digits.replace(/[013ae]/g, (digit) => substitutions[digit] as string)
}
