// 2048-bit RSA keys, and PKCS #1 v1.5 signatures with SHA-256.
import { sha256 } from '@noble/hashes/sha2.js'
import { der, derOid, parseDer, partsOf } from '../../../../../api/machinery/der'
import { fromPem } from '../../../../../api/machinery/pem'
import { type Bytes, toByteArray } from '../../../../files/bytes'
import { primes } from './primes'

const publicExponent = 65_537n
const keyBytes = 256
const derNull = der(0x05)
const rsaEncryption = der(0x30, derOid('1.2.840.113549.1.1.1'), derNull)
export const sha256WithRsa = der(0x30, derOid('1.2.840.113549.1.1.11'), derNull)
/** The DER `DigestInfo` prefix that precedes a SHA-256 hash in a PKCS #1 v1.5 signature. */
const sha256DigestInfo =
  '\x30\x31\x30\x0d\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01\x05\x00\x04\x20'

export interface RsaKey {
  readonly modulus: bigint
  readonly privateExponent: bigint
}

export function bytesToBigInt(bytes: Bytes): bigint {
  let hex = '0x0'
  for (const char of bytes) hex += char.charCodeAt(0).toString(16).padStart(2, '0')
  return BigInt(hex)
}

export function bigIntToBytes(value: bigint, size = 0): Bytes {
  const hex = value.toString(16)
  const even = hex.padStart(Math.max(size * 2, hex.length + (hex.length % 2)), '0')
  return even.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)))
}

/**
 * Encodes a non-negative DER `INTEGER`. A zero byte is prepended if the top bit is set, because
 * that bit is the sign.
 */
export function derInteger(value: bigint): Bytes {
  const bytes = bigIntToBytes(value)
  return der(0x02, bytes.charCodeAt(0) > 127 ? `\0${bytes}` : bytes)
}

function modInverse(value: bigint, modulus: bigint): bigint {
  let [a, b, x, y] = [modulus, value % modulus, 0n, 1n]
  while (b > 0n) {
    const quotient = a / b
    ;[a, b] = [b, a - quotient * b]
    ;[x, y] = [y, x - quotient * y]
  }
  return x < 0n ? x + modulus : x
}

function modPow(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n
  let square = base % modulus
  for (let bits = exponent; bits > 0n; bits >>= 1n) {
    if (bits & 1n) result = (result * square) % modulus
    square = (square * square) % modulus
  }
  return result
}

/**
 * Creates a private key in PKCS #8 DER, from two different precomputed primes that `random`
 * selects.
 */
export function newKey(random: (bound: number) => number): Bytes {
  const first = random(primes.length)
  const second = (first + 1 + random(primes.length - 1)) % primes.length
  const [p, q] = [first, second]
    .map((i) => BigInt(`0x${primes[i]}`))
    .sort((a, b) => (a > b ? -1 : 1)) as [bigint, bigint]
  const privateExponent = modInverse(publicExponent, (p - 1n) * (q - 1n))
  const numbers = [
    0n,
    p * q,
    publicExponent,
    privateExponent,
    p,
    q,
    privateExponent % (p - 1n),
    privateExponent % (q - 1n),
    modInverse(q, p),
  ]
  const pkcs1 = der(0x30, ...numbers.map(derInteger))
  return der(0x30, derInteger(0n), rsaEncryption, der(0x04, pkcs1))
}

/** Parses a PEM private key in PKCS #8 or PKCS #1 format. Undefined if it is malformed. */
export function parsePrivateKey(text: string): RsaKey | undefined {
  const [root] = parseDer(fromPem(text, 'PRIVATE KEY') ?? '') ?? []
  const parts = partsOf(root)
  const inner = parts[2]?.tag === 0x04 ? partsOf(parseDer(parts[2].content)?.[0]) : parts
  const [, modulus, , privateExponent] = inner
  if (!modulus || !privateExponent) return undefined
  return {
    modulus: bytesToBigInt(modulus.content),
    privateExponent: bytesToBigInt(privateExponent.content),
  }
}

export function publicKey({ modulus }: Pick<RsaKey, 'modulus'>): Bytes {
  const key = der(0x30, derInteger(modulus), derInteger(publicExponent))
  return der(0x30, rsaEncryption, der(0x03, `\0${key}`))
}

/** Returns the RSA modulus in a DER `SubjectPublicKeyInfo`. */
export function modulusOf(key: Bytes): bigint {
  const bits = partsOf(parseDer(key)?.[0])[1]
  const [modulus] = partsOf(parseDer(bits?.content.slice(1) ?? '')?.[0])
  return bytesToBigInt(modulus?.content ?? '')
}

function paddedDigest(bytes: Bytes): bigint {
  const hash = String.fromCharCode(...sha256(toByteArray(bytes)))
  const tail = `\0${sha256DigestInfo}${hash}`
  return bytesToBigInt(`\0\x01${'\xff'.repeat(keyBytes - 2 - tail.length)}${tail}`)
}

export function sign(bytes: Bytes, { modulus, privateExponent }: RsaKey): Bytes {
  return bigIntToBytes(modPow(paddedDigest(bytes), privateExponent, modulus), keyBytes)
}

export function isSignedBy(bytes: Bytes, signature: Bytes, key: Bytes): boolean {
  return modPow(bytesToBigInt(signature), publicExponent, modulusOf(key)) === paddedDigest(bytes)
}
