import { goJson } from '../../../api/machinery/go-text'
import { sha256 } from '../../../api/machinery/sha256'
import { bytesOf } from '../../../userland/files/bytes'
import { sortKeys } from '../printers/json'

const letters: { readonly [digit: string]: string } = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' }

/** Ten letters that stand for what a ConfigMap or Secret holds: `-m8mt92gg65` at its name. */
export function hashOf(content: object): string {
  const bytes = Uint8Array.from(bytesOf(goJson(sortKeys(content))), (byte) => byte.charCodeAt(0))
  const digits = Array.from(sha256(bytes).subarray(0, 5), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('')
  return digits.replace(/[013ae]/g, (digit) => letters[digit] as string)
}
