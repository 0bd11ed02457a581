import { sha256 } from '../../../api/machinery/sha256'

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** The part of a chain's name that tells it from others: so many letters of a hash, five bits each. */
export function hashOf(text: string, length: 8 | 16): string {
  const bytes = sha256(Uint8Array.from(text, (letter) => letter.charCodeAt(0)))
  const bits = [...bytes.slice(0, (length * 5) / 8)]
    .map((byte) => byte.toString(2).padStart(8, '0'))
    .join('')
  return (bits.match(/.{5}/g) ?? []).map((five) => letters[Number.parseInt(five, 2)]).join('')
}
