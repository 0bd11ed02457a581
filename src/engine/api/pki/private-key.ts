// RSA private keys and PKCS #1 v1.5 signatures: Go's `crypto/rsa`.
import type { Bytes } from '../../std/bytes'
import { fnv1a32 } from '../../std/hash'
import { fromPem, pem } from '../../std/pem'
import {
  bigIntToBytes,
  bytesToBigInt,
  derInteger,
  derOctetString,
  derSequence,
  parseSequence,
} from './asn1'
import { modInverse, modPow } from './modular'
import { type KeyBits, prime, primeCount } from './primes'
import { encodeRsaPublicKey, padDigest, parseRsaPublicKey, rsaEncryption } from './signature'

const defaultExponent = 65_537n
/**
 * The keys that are the same in every cluster. No other key uses their primes, so a key that a user
 * generates is never one of them.
 */
const fixedKeyNames = ['ca', 'etcd-ca', 'front-proxy-ca', 'sa'] as const
const reservedPrimes = fixedKeyNames.length * 2

interface Factors {
  readonly p: bigint
  readonly q: bigint
  readonly exponent: bigint
}

/** An RSA private key. Everything is computed on first use, so an unused key costs nothing. */
export class PrivateKey {
  readonly #computeFactors: () => Factors
  #factors: Factors | undefined
  #publicKey: Bytes | undefined

  constructor(computeFactors: () => Factors) {
    this.#computeFactors = computeFactors
  }

  get #numbers(): Factors {
    this.#factors ??= this.#computeFactors()
    return this.#factors
  }

  /** The public key, as a DER `SubjectPublicKeyInfo`. */
  get publicKey(): Bytes {
    const { p, q, exponent } = this.#numbers
    this.#publicKey ??= encodeRsaPublicKey({ modulus: p * q, exponent })
    return this.#publicKey
  }

  /** The key in PKCS #1 format (`RSA PRIVATE KEY`), as kubeadm writes it. */
  get pem(): string {
    return pem('RSA PRIVATE KEY', this.#encode())
  }

  /** The key in PKCS #8 format (`PRIVATE KEY`), as OpenSSL writes it. */
  get pkcs8Pem(): string {
    const key = derOctetString(this.#encode())
    return pem('PRIVATE KEY', derSequence(derInteger(0n), rsaEncryption, key))
  }

  toString(): string {
    return this.pem
  }

  /** Signs the SHA-256 hash of a message. Takes about 15 ms, so callers must be lazy. */
  sign(message: Bytes): Bytes {
    const { p, q, exponent } = this.#numbers
    const digest = padDigest(message, p * q)
    const signModulo = (factor: bigint) =>
      modPow(digest % factor, modInverse(exponent, factor - 1n), factor)
    const [moduloP, moduloQ] = [signModulo(p), signModulo(q)]
    // Combine the two halves by the Chinese remainder theorem.
    const multiple = (modInverse(q, p) * (moduloP + p - (moduloQ % p))) % p
    return bigIntToBytes(moduloQ + multiple * q, bigIntToBytes(p * q).length)
  }

  #encode(): Bytes {
    const { p, q, exponent } = this.#numbers
    const d = modInverse(exponent, (p - 1n) * (q - 1n))
    const numbers = [0n, p * q, exponent, d, p, q, d % (p - 1n), d % (q - 1n), modInverse(q, p)]
    return derSequence(...numbers.map(derInteger))
  }
}

/** The content of a file such as sa.pub, which holds the public half of a key. */
export class PublicKeyFile {
  readonly key: PrivateKey

  constructor(key: PrivateKey) {
    this.key = key
  }

  toString(): string {
    return pem('PUBLIC KEY', this.key.publicKey)
  }
}

function keyFromPrimes(bits: KeyBits, first: number, second: number): PrivateKey {
  return new PrivateKey(() => {
    const [a, b] = [prime(bits, first), prime(bits, second)]
    return { ...(a > b ? { p: a, q: b } : { p: b, q: a }), exponent: defaultExponent }
  })
}

/** Generates a key. `random` returns an integer below its argument. */
export function generateKey(random: (bound: number) => number, bits: KeyBits = 2048): PrivateKey {
  const reserved = bits === 2048 ? reservedPrimes : 0
  const count = primeCount(bits) - reserved
  const first = random(count)
  const second = (first + 1 + random(count - 1)) % count
  return keyFromPrimes(bits, reserved + first, reserved + second)
}

/** Generates a key from a string instead of random numbers, so that it can't change a run. */
export function deriveKey(seed: string): PrivateKey {
  let hash = fnv1a32(seed)
  return generateKey((bound) => {
    hash = fnv1a32(seed, hash)
    return (hash >>> 8) % bound
  })
}

/** The keys of kubeadm's three CAs, and the key that signs service account tokens. */
export const fixedKeys = Object.fromEntries(
  fixedKeyNames.map((name, index) => [name, keyFromPrimes(2048, index * 2, index * 2 + 1)]),
) as { readonly [name in (typeof fixedKeyNames)[number]]: PrivateKey }

/** Parses an RSA key in PKCS #1 or PKCS #8 format. Undefined if `text` has no valid one. */
export function parsePrivateKey(text: string): PrivateKey | undefined {
  const outer = parseSequence(fromPem(text, 'PRIVATE KEY'))
  const parts = outer[1]?.fullBytes === rsaEncryption ? parseSequence(outer[2]?.content) : outer
  const [, modulus, exponent, , p, q] = parts.map(({ content }) => bytesToBigInt(content))
  if (!modulus || !exponent || !p || !q || p < 3n || q < 3n || p * q !== modulus) return undefined
  const key = new PrivateKey(() => ({ p, q, exponent }))
  return parseRsaPublicKey(key.publicKey) && key
}
