// Finds out which user sent a request: the union of authenticators that `Config.New` builds in
// Kubernetes' pkg/kubeapiserver/authenticator.
import { bytesToHex } from '../../../api/pki/asn1'
import { type Certificate, parseCertificates } from '../../../api/pki/certificate'
import type { Jwt } from '../../../api/pki/jwt'
import { sha256Of } from '../../../api/pki/signature'
import { verifyCertificate } from '../../../api/pki/verify'
import type { Credential } from '../../../api/request-trace'
import { anonymousUser, type Identity } from '../../../client/request'
import type { WireRequest } from '../../../client/wire'
import type { Clock } from '../../../sim/process'
import { type Micros, seconds } from '../../../sim/time'
import type { CacheView } from '../cache/cache-view'
import { storagePrefix } from '../storage/keys'
import { authenticateBootstrapToken } from './bootstrap-token'
import type { AuthenticationOptions, ServerCertificates } from './options'
import { authenticateServiceAccount, type TokenContext } from './service-account-token'

const authenticatedGroup = 'system:authenticated'
const anonymous: Authentication = {
  caller: anonymousUser,
  credential: 'none',
}
/** Upstream's `TokenSuccessCacheTTL`. */
const tokenCacheTtl: Micros = seconds(10)
const reloadInterval: Micros = seconds(1)

export interface Authentication {
  readonly caller: Identity
  readonly credential: Credential
}

export interface TokenAuthentication extends Authentication {
  /** Those of the requested audiences that the token is for. */
  readonly audiences: readonly string[]
}

/**
 * The user of each client certificate, for as long as the certificate lives. Authorizers cache their
 * decisions by this object.
 */
const certificateUserCache = new WeakMap<Certificate, Authentication>()

/** Tries a client certificate, then a bearer token. A request with neither is anonymous. */
export class Authenticator {
  readonly options: AuthenticationOptions
  readonly #clock: Clock
  readonly #find: TokenContext['find']
  #certificates: ServerCertificates
  #reloadAt: Micros = 0
  /**
   * The tokens that were accepted for the server's own audiences in the last `tokenCacheTtl`, oldest
   * first. As upstream, a revoked token keeps working until its entry expires.
   */
  readonly #tokenCache = new Map<string | Jwt, TokenAuthentication & { readonly until: Micros }>()

  constructor(clock: Clock, cache: CacheView, options: AuthenticationOptions) {
    this.options = options
    this.#clock = clock
    this.#certificates = options.loadCertificates()
    this.#find = (resource, namespace, name) =>
      cache.resource(storagePrefix('', resource)).objects.get(namespace, name)
  }

  /** The current content of the certificate files. Upstream watches them for changes. */
  get certificates(): ServerCertificates {
    const now = this.#clock.monotonic()
    if (now >= this.#reloadAt) {
      this.#reloadAt = now + reloadInterval
      this.#certificates = this.options.loadCertificates()
    }
    return this.#certificates
  }

  /** Like `certificates`, for an observer: it never reads the files again. */
  get loadedCertificates(): ServerCertificates {
    return this.#certificates
  }

  /** Returns the request's user, or the reason for a 401, which only the server's log shows. */
  authenticate(wire: WireRequest): Authentication | string {
    const { clientCertificate } = wire.request
    const token = wire.request.token ?? wire.token
    const chain = clientCertificate ? parseCertificates(clientCertificate) : undefined
    const certificate = wire.certificate ?? chain?.[0]
    const byCertificate = certificate && this.#authenticateCertificate(certificate, chain?.slice(1))
    if (typeof byCertificate === 'object') return byCertificate
    if (token) return this.authenticateToken(token)
    if (byCertificate !== undefined) return byCertificate
    const { identity } = wire
    const isAnonymous = !identity?.user || identity.user === anonymousUser.user
    if (!isAnonymous && !certificate && clientCertificate === undefined) {
      // A component that states its identity stands for the credential that it has upstream.
      const isAccount = identity.user.startsWith('system:serviceaccount:')
      const credential = isAccount ? 'serviceAccountToken' : 'certificate'
      return { caller: withAuthenticatedGroup(identity), credential }
    }
    return this.options.allowsAnonymous ? anonymous : 'no credentials'
  }

  /** Undefined if the certificate is ignored: there is no client CA, or it has no common name. */
  #authenticateCertificate(
    certificate: Certificate,
    intermediates: readonly Certificate[] | undefined,
  ): Authentication | string | undefined {
    const roots = this.certificates.clientCas
    if (roots.length === 0) return undefined
    const now = this.#clock.wall()
    const error = verifyCertificate(certificate, {
      roots,
      intermediates,
      now,
      usage: 'client auth',
    })
    if (error) return error.message
    let authentication = certificateUserCache.get(certificate)
    if (!authentication && certificate.commonName !== '') {
      authentication = { caller: userOf(certificate), credential: 'certificate' }
      certificateUserCache.set(certificate, authentication)
    }
    return authentication
  }

  /** Returns a token's user, or the error that a TokenReview reports. */
  authenticateToken(
    token: string | Jwt,
    audiences: readonly string[] = this.options.audiences,
  ): TokenAuthentication | string {
    if (audiences !== this.options.audiences) return this.#verifyToken(token, audiences)
    const now = this.#clock.monotonic()
    for (const [key, { until }] of this.#tokenCache) {
      if (until > now) break
      this.#tokenCache.delete(key)
    }
    const cached = this.#tokenCache.get(token)
    if (cached) return cached
    const result = this.#verifyToken(token, audiences)
    if (typeof result === 'string') return result
    this.#tokenCache.set(token, { ...result, until: now + tokenCacheTtl })
    return result
  }

  #verifyToken(token: string | Jwt, audiences: readonly string[]): TokenAuthentication | string {
    const { options } = this
    const context = { options, audiences, now: this.#clock.wall(), find: this.#find }
    const account = authenticateServiceAccount(token, context)
    if (typeof account === 'string') return `[invalid bearer token, ${account}]`
    if (account) {
      const { identity: caller, audiences: matched } = account
      return { caller, audiences: matched, credential: 'serviceAccountToken' }
    }
    const ownAudiences = audiences.filter((audience) => options.audiences.includes(audience))
    const isAllowed = options.allowsBootstrapTokens && ownAudiences.length > 0
    const caller =
      isAllowed && typeof token === 'string' && authenticateBootstrapToken(token, context)
    if (!caller) return 'invalid bearer token'
    return { caller, audiences: ownAudiences, credential: 'bootstrapToken' }
  }
}

/** Upstream's `CommonNameUserConversion`. */
function userOf(certificate: Certificate): Identity {
  const { commonName: user, organizations: groups } = certificate
  const identity = withAuthenticatedGroup({ user, groups })
  // The credential ID is a hash of the signed certificate. A component's has not been signed.
  if (!certificate.isParsed) return identity
  const id = `X509SHA256=${bytesToHex(sha256Of(certificate.encoded.raw))}`
  return { ...identity, extra: { 'authentication.kubernetes.io/credential-id': [id] } }
}

function withAuthenticatedGroup(identity: Identity): Identity {
  const { groups } = identity
  if (groups.includes(authenticatedGroup)) return identity
  return { ...identity, groups: [...groups, authenticatedGroup] }
}
