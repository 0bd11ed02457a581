// MD5-crypt password hashes: Apache's `apr_md5_encode`.
import { md5 } from '@noble/hashes/legacy.js'
import { type Bytes, bytesOf, toByteArray } from '../../std/bytes'

const digits = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
const rounds = 1_000
/** The order in which the bytes of the final digest are encoded, three at a time. */
const order = [
  [0, 6, 12],
  [1, 7, 13],
  [2, 8, 14],
  [3, 9, 15],
  [4, 10, 5],
] as const

function hash(bytes: Bytes): Bytes {
  return String.fromCharCode(...md5(toByteArray(bytes)))
}

/**
 * Hashes a password as `htpasswd` and `openssl passwd` do. `magic` is `apr1` for Apache's variant,
 * or `1` for the variant in `/etc/shadow`.
 */
export function hashPassword(text: string, salt: string, magic: 'apr1' | '1' = 'apr1'): string {
  const password = bytesOf(text)
  const inner = hash(password + salt + password)
  let mixed = `${password}$${magic}$${salt}`
  for (let left = password.length; left > 0; left -= 16) mixed += inner.slice(0, Math.min(16, left))
  for (let left = password.length; left > 0; left >>= 1)
    mixed += left & 1 ? '\0' : (password[0] ?? '')
  let last = hash(mixed)
  for (let round = 0; round < rounds; round++) {
    const isOdd = (round & 1) === 1
    let next = isOdd ? password : last
    if (round % 3 !== 0) next += salt
    if (round % 7 !== 0) next += password
    last = hash(next + (isOdd ? last : password))
  }
  const at = (i: number) => last.charCodeAt(i)
  const groups = order.map(([a, b, c]) => encodeDigits((at(a) << 16) | (at(b) << 8) | at(c), 4))
  return `$${magic}$${salt}$${groups.join('')}${encodeDigits(at(11), 2)}`
}

function encodeDigits(value: number, count: number): string {
  return Array.from({ length: count }, (_, i) => digits[(value >> (6 * i)) & 63]).join('')
}

/** Whether a password matches the hash, or the plain text, that an `htpasswd` line stores. */
export function verifyPassword(text: string, stored: string): boolean {
  const [, magic, salt = ''] = /^\$(apr1|1)\$([^$]*)\$/.exec(stored) ?? []
  if (magic) return hashPassword(text, salt, magic as 'apr1' | '1') === stored
  return stored.replace(/^\{PLAIN\}/, '') === text
}
