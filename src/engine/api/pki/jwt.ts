// Service account tokens, which are JSON Web Tokens signed with RS256: `JWTTokenGenerator` and the
// claims in Kubernetes' pkg/serviceaccount.
import { decodeBase64Url, encodeBase64Url } from '../../std/base64'
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import type { PrivateKey } from './private-key'
import { checkSignature, sha256Of, sha256WithRsaOid } from './signature'

/**
 * The `Accept` header with which a kubelet receives a TokenRequest's token as a `Jwt` instead of a
 * string. Most pods never read their token, so it is never signed.
 */
export const lazyTokenMediaType = 'application/json;token=lazy'

export interface ObjectClaim {
  readonly name: string
  readonly uid?: string
}

/** The claims of a token from the TokenRequest API. Times are in seconds since 1970. */
export interface TokenClaims {
  readonly aud: readonly string[]
  readonly exp: number
  readonly iat: number
  readonly iss: string
  readonly jti: string
  readonly 'kubernetes.io': {
    readonly namespace: string
    readonly node?: ObjectClaim
    readonly pod?: ObjectClaim
    readonly secret?: ObjectClaim
    readonly serviceaccount: ObjectClaim
    /** The end of the requested lifetime, if the API server extended it. */
    readonly warnafter?: number | undefined
  }
  readonly nbf: number
  readonly sub: string
}

export const legacyIssuer = 'kubernetes/serviceaccount'

/** The claims of a token that is stored in a Secret. It has no audience and never expires. */
export interface LegacyClaims {
  readonly iss: typeof legacyIssuer
  readonly 'kubernetes.io/serviceaccount/namespace': string
  readonly 'kubernetes.io/serviceaccount/secret.name': string
  readonly 'kubernetes.io/serviceaccount/service-account.name': string
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string
  readonly sub: string
}

/** A key that verifies tokens. */
export interface VerificationKey {
  /** The key as a DER `SubjectPublicKeyInfo`. */
  readonly publicKey: Bytes
}

/** A token whose signature may not have been checked. */
export interface UnverifiedToken {
  readonly claims: TokenClaims | LegacyClaims
  isSignedBy(key: VerificationKey): boolean
}

/** The `kid` of a key: the SHA-256 hash of its public half. */
export const keyIdOf = ({ publicKey }: VerificationKey): string =>
  encodeBase64Url(sha256Of(publicKey))

const encodePart = (value: object): string => encodeBase64Url(bytesOf(JSON.stringify(value)))

/** A new token. It is encoded and signed only when its text is read. */
export class Jwt implements UnverifiedToken {
  readonly claims: TokenClaims | LegacyClaims
  readonly #key: PrivateKey
  #text: string | undefined

  constructor(claims: TokenClaims | LegacyClaims, key: PrivateKey) {
    this.claims = claims
    this.#key = key
  }

  isSignedBy(key: VerificationKey): boolean {
    return key.publicKey === this.#key.publicKey
  }

  toString(): string {
    if (this.#text !== undefined) return this.#text
    const header = { alg: 'RS256', kid: keyIdOf(this.#key) }
    const message = `${encodePart(header)}.${encodePart(this.claims)}`
    this.#text = `${message}.${encodeBase64Url(this.#key.sign(message))}`
    return this.#text
  }

  toJSON(): string {
    return this.toString()
  }
}

/** Splits a token into its claims and its signature. Undefined if it is not a JWT. */
export function parseJwt(text: string): UnverifiedToken | undefined {
  const parts = text.split('.')
  const [, payload, signature] = parts.map(decodeBase64Url)
  if (parts.length !== 3 || payload === undefined || signature === undefined) return undefined
  let claims: unknown
  try {
    claims = JSON.parse(textOf(payload))
  } catch {
    return undefined
  }
  if (typeof claims !== 'object' || claims === null) return undefined
  const signed = { message: `${parts[0]}.${parts[1]}`, algorithm: sha256WithRsaOid, signature }
  return {
    claims: claims as TokenClaims | LegacyClaims,
    isSignedBy: ({ publicKey }) => checkSignature(signed, publicKey) === undefined,
  }
}
