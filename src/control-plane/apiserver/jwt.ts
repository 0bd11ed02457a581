import { decodeBase64Url, encodeBase64Url } from '../../api/machinery/base64'
import { bytesOf, fromByteArray, textOf } from '../../api/machinery/bytes'
import { hash32 } from '../../sim/random'

/** The length of a token's signature in 32-bit words: 256 bits, as for HS256. */
const signatureWords = 8

/** The JSON Web Token claims of a service account token. */
export interface TokenClaims {
  readonly aud: readonly string[]
  /** The expiration time in seconds since the Unix epoch. `iat` and `nbf` use the same unit. */
  readonly exp: number
  readonly iat: number
  readonly iss: string
  readonly jti: string
  readonly 'kubernetes.io': {
    readonly namespace: string
    readonly node?: Reference
    readonly pod?: Reference
    readonly serviceaccount: Reference
  }
  readonly nbf: number
  readonly sub: string
}

interface Reference {
  readonly name: string
  readonly uid?: string
}

const header = encodeBase64Url(bytesOf(JSON.stringify({ alg: 'HS256', typ: 'JWT' })))

/**
 * Returns a JWT with the given claims, signed with the secret that all API servers share. A real
 * cluster uses an RSA key pair.
 */
export function signToken(claims: TokenClaims, secret: string): string {
  const signed = `${header}.${encodeBase64Url(bytesOf(JSON.stringify(claims)))}`
  return `${signed}.${signatureOf(signed, secret)}`
}

/**
 * Verifies a token's signature and returns its claims. Undefined if the token was not signed with
 * `secret`.
 */
export function verifyToken(token: string, secret: string): TokenClaims | undefined {
  const end = token.lastIndexOf('.')
  const signed = token.slice(0, end)
  if (end < 0 || token.slice(end + 1) !== signatureOf(signed, secret)) return undefined
  const payload = decodeBase64Url(signed.slice(signed.indexOf('.') + 1))
  return payload === undefined ? undefined : (JSON.parse(textOf(payload)) as TokenClaims)
}

/**
 * Computes a signature of realistic length with a non-cryptographic hash. Every pod start requests
 * a token, a cryptographic hash would dominate the cost of that request, and the simulation does
 * not need to resist forgery.
 */
function signatureOf(text: string, secret: string): string {
  const bytes: number[] = []
  let hash = hash32(text, hash32(secret))
  for (let word = 0; word < signatureWords; word++) {
    hash = hash32(secret, hash)
    bytes.push(hash >>> 24, (hash >>> 16) & 255, (hash >>> 8) & 255, hash & 255)
  }
  return encodeBase64Url(fromByteArray(bytes))
}
