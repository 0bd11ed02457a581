import type { Random } from '../../sim/random'

/**
 * A lookup table of the two hex digits of each byte, because the runtime generates many long IDs.
 */
const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))
const hex = (byte: number): string => hexBytes[byte] as string

/** Returns a random ID of 64 hex digits for a container, sandbox or exec. */
export function newId(random: Random): string {
  const bytes: string[] = []
  for (let i = 0; i < 8; i++) {
    const word = random.next32()
    bytes.push(hex(word >>> 24), hex((word >>> 16) & 255), hex((word >>> 8) & 255), hex(word & 255))
  }
  return bytes.join('')
}
