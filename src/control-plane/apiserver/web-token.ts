import { decodeBase64Url, encodeBase64Url } from '../../api/machinery/base64'
import { bytesOf, fromByteArray, textOf } from '../../api/machinery/bytes'
import { hash32 } from '../../sim/random'

/** 256 bits. */
const signatureWords = 8

/** What a service account's token says: the claims of a JSON Web Token. */
export interface TokenClaims {
  readonly aud: readonly string[]
  /** Seconds since 1970, as are the other times. */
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

/** Signed with a secret that all API servers share, where a real cluster has a pair of RSA keys. */
export function signToken(claims: TokenClaims, secret: string): string {
  const signed = `${header}.${encodeBase64Url(bytesOf(JSON.stringify(claims)))}`
  return `${signed}.${signatureOf(signed, secret)}`
}

/** The claims of a token that was signed with the secret; undefined for any other text. */
export function readToken(token: string, secret: string): TokenClaims | undefined {
  const end = token.lastIndexOf('.')
  const signed = token.slice(0, end)
  if (end < 0 || token.slice(end + 1) !== signatureOf(signed, secret)) return undefined
  const payload = decodeBase64Url(signed.slice(signed.indexOf('.') + 1))
  return payload === undefined ? undefined : (JSON.parse(textOf(payload)) as TokenClaims)
}

/**
 * As long as a real one, but of a plain hash: a cryptographic one would cost more than all else of the
 * request, for each pod that starts, and nobody in here forges tokens.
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
