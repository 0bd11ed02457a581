import { compareText } from './go-text'

/**
 * The 32-bit FNV-1a hash of a string's UTF-16 code units: the low byte of each, then the high byte
 * if it is not zero.
 */
export function fnv1a32(text: string, seed = 0x811c9dc5): number {
  let hash = seed
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    hash = Math.imul(hash ^ (code & 0xff), 0x01000193)
    if (code > 0xff) hash = Math.imul(hash ^ (code >>> 8), 0x01000193)
  }
  return hash >>> 0
}

const SAFE_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'

/**
 * Maps the decimal digits of a number to Kubernetes' vowel-free alphabet, as in the suffix of a
 * ReplicaSet's name: apimachinery's `rand.SafeEncodeString`.
 */
export function safeEncode(value: number): string {
  let out = ''
  for (const digit of String(value))
    out += SAFE_ALPHABET[digit.charCodeAt(0) % SAFE_ALPHABET.length]
  return out
}

/**
 * The `pod-template-hash` of a template: Kubernetes' `controller.ComputeHash`. Key order does not
 * matter, and `undefined` counts as absent. A collision count changes the hash. The serialization
 * is not Go's, so the value differs from that of a real cluster.
 */
export function templateHash(template: unknown, collisionCount?: number): string {
  const parts: string[] = []
  serialize(template, parts)
  let hash = fnv1a32(parts.join(''))
  if (collisionCount !== undefined) hash = fnv1a32(`\0${collisionCount}`, hash)
  return safeEncode(hash)
}

function serialize(value: unknown, out: string[]): void {
  if (Array.isArray(value)) {
    out.push('[')
    for (const item of value) {
      serialize(item, out)
      out.push(',')
    }
    out.push(']')
  } else if (typeof value === 'object' && value !== null) {
    out.push('{')
    const object = value as { readonly [key: string]: unknown }
    for (const key of Object.keys(object).sort(compareText)) {
      if (object[key] === undefined || object[key] === null) continue
      out.push(JSON.stringify(key), ':')
      serialize(object[key], out)
      out.push(',')
    }
    out.push('}')
  } else {
    out.push(value === undefined ? 'null' : JSON.stringify(value))
  }
}
