import type { ProcessEnv } from '../../sim/process'

const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

/** Formats the low 16 bits of a number as four hex digits. */
function hex16(value: number): string {
  return `${hexBytes[(value >>> 8) & 0xff]}${hexBytes[value & 0xff]}`
}

/**
 * Returns a random (version 4) UUID. Uses `join` because V8 retains the parts of a string built
 * with `+`.
 */
export function uuid({ random }: ProcessEnv): string {
  const a = random.next32()
  const b = random.next32()
  const c = random.next32()
  const d = random.next32()
  const version = 0x4000 | (b & 0xfff)
  const variant = 0x8000 | (random.below(4) << 12) | ((c >>> 16) & 0xfff)
  const high = `${hex16(a >>> 16)}${hex16(a)}`
  const node = `${hex16(c)}${hex16(d >>> 16)}${hex16(d)}`
  return [high, hex16(b >>> 16), hex16(version), hex16(variant), node].join('-')
}
