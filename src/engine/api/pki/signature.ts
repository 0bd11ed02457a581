// Public keys, and the verification of signatures: `checkSignature` in Go's `crypto/x509`.
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js'
import { type Bytes, fromByteArray, toByteArray } from '../../std/bytes'
import { type Der, derOid, oidOf, partsOf } from '../../std/der'
import {
  bigIntToBytes,
  bytesToBigInt,
  derBitString,
  derInteger,
  derNull,
  derOctetString,
  derSequence,
  parseSequence,
} from './asn1'
import { verifyEcdsa } from './ecdsa'
import { modPow } from './modular'

export const rsaEncryption: Bytes = derSequence(derOid('1.2.840.113549.1.1.1'), derNull)
export const sha256WithRsaOid = '1.2.840.113549.1.1.11'
export const sha256WithRsa: Bytes = derSequence(derOid(sha256WithRsaOid), derNull)
/** The largest modulus that is accepted, as in Go's `crypto/tls`. It bounds the cost of a check. */
const modulusBytesMax = 1024
const exponentBytesMax = 4

interface Digest {
  readonly oid: string
  readonly hash: (bytes: Uint8Array) => Uint8Array
}

const sha256Digest: Digest = { oid: '2.16.840.1.101.3.4.2.1', hash: sha256 }
const rsaDigests: { readonly [algorithm: string]: Digest } = {
  [sha256WithRsaOid]: sha256Digest,
  '1.2.840.113549.1.1.12': { oid: '2.16.840.1.101.3.4.2.2', hash: sha384 },
  '1.2.840.113549.1.1.13': { oid: '2.16.840.1.101.3.4.2.3', hash: sha512 },
}

const ecdsaHashes: { readonly [algorithm: string]: Digest['hash'] } = {
  '1.2.840.10045.4.3.2': sha256,
  '1.2.840.10045.4.3.3': sha384,
  '1.2.840.10045.4.3.4': sha512,
}

export interface RsaPublicKey {
  readonly modulus: bigint
  readonly exponent: bigint
}

/** Encodes an RSA key as a `SubjectPublicKeyInfo`, the form that all public keys have here. */
export function encodeRsaPublicKey({ modulus, exponent }: RsaPublicKey): Bytes {
  const key = derSequence(derInteger(modulus), derInteger(exponent))
  return derSequence(rsaEncryption, derBitString(key))
}

/** Parses a `SubjectPublicKeyInfo`. Undefined if it is not an RSA key of a supported size. */
export function parseRsaPublicKey(publicKey: Bytes): RsaPublicKey | undefined {
  const [algorithm, bits] = parseSequence(publicKey)
  const [modulus, exponent] = parseSequence(bits?.content.slice(1))
  if (algorithm?.fullBytes !== rsaEncryption || !modulus || !exponent) return undefined
  const { length } = modulus.content
  if (length < 64 || length > modulusBytesMax + 1) return undefined
  if (exponent.content.length > exponentBytesMax) return undefined
  return { modulus: bytesToBigInt(modulus.content), exponent: bytesToBigInt(exponent.content) }
}

export const sha256Of = (bytes: Bytes): Bytes => fromByteArray(sha256(toByteArray(bytes)))

/** Hashes a message and pads the hash to the length of the modulus, as PKCS #1 v1.5 requires. */
export function padDigest(message: Bytes, modulus: bigint, digest = sha256Digest): bigint {
  const hash = fromByteArray(digest.hash(toByteArray(message)))
  const info = derSequence(derSequence(derOid(digest.oid), derNull), derOctetString(hash))
  const paddingLength = Math.max(0, bigIntToBytes(modulus).length - info.length - 3)
  return bytesToBigInt(`\x01${'\xff'.repeat(paddingLength)}\0${info}`)
}

/** A message with its signature, such as the `tbsCertificate` of a certificate. */
export interface SignedMessage {
  readonly message: Bytes
  /** The OID of the signature algorithm. */
  readonly algorithm: string
  readonly signature: Bytes
}

/** Splits a certificate or a request into its three parts. Undefined if one is missing. */
export function parseSigned(bytes: Bytes): (SignedMessage & { readonly body: Der }) | undefined {
  const [body, algorithm, signature] = parseSequence(bytes)
  if (!body || !algorithm || !signature) return undefined
  return {
    body,
    message: body.fullBytes,
    algorithm: oidOf(partsOf(algorithm)[0]?.content ?? ''),
    signature: signature.content.slice(1),
  }
}

/** Verifies a signature. Returns Go's error message, or undefined if the signature is valid. */
export function checkSignature(signed: SignedMessage, publicKey: Bytes): string | undefined {
  const hash = ecdsaHashes[signed.algorithm]?.(toByteArray(signed.message))
  if (hash) {
    const isValid = verifyEcdsa(publicKey, fromByteArray(hash), signed.signature)
    if (isValid === undefined) return 'x509: unsupported elliptic curve'
    return isValid ? undefined : 'x509: ECDSA verification failure'
  }
  const digest = rsaDigests[signed.algorithm]
  if (!digest) return 'x509: cannot verify signature: algorithm unimplemented'
  const key = parseRsaPublicKey(publicKey)
  const isValid =
    key !== undefined &&
    signed.signature.length === bigIntToBytes(key.modulus).length &&
    modPow(bytesToBigInt(signed.signature), key.exponent, key.modulus) ===
      padDigest(signed.message, key.modulus, digest)
  return isValid ? undefined : 'crypto/rsa: verification error'
}
