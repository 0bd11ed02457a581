// Asks kube-apiserver who a client is and what it may do: the webhook authenticator and authorizer
// of k8s.io/apiserver, which the kubelet and aggregated API servers use.
import type { Jwt } from '../api/pki/jwt'
import type { Clock } from '../sim/process'
import type { Task } from '../sim/task'
import type { Micros } from '../sim/time'
import type { ApiClient } from './api-client'
import type { Identity, Result } from './request'

/** How long the result of a TokenReview, and of an allowed or a denied access, is reused. */
export interface ReviewTtls {
  readonly token: Micros
  readonly allowed: Micros
  readonly denied: Micros
}

/** The `status` of a TokenReview or a SubjectAccessReview. */
interface ReviewStatus {
  readonly allowed?: boolean
  readonly reason?: string
  readonly authenticated?: boolean
  readonly user?: { readonly username: string } & Omit<Identity, 'user'>
}

const apiVersions = {
  TokenReview: 'authentication.k8s.io/v1',
  SubjectAccessReview: 'authorization.k8s.io/v1',
}

const reviewCacheMax = 256

export class ReviewClient {
  readonly #clock: Clock
  readonly #client: ApiClient
  readonly #ttls: ReviewTtls
  /**
   * The API server's responses by token or access review spec, until their TTL ends or there are `reviewCacheMax`.
   * It saves one or two API requests for each log read, exec or scrape.
   */
  readonly #reviewCache = new Map<string | Jwt, { status: ReviewStatus; expiresAt: Micros }>()

  constructor(clock: Clock, client: ApiClient, ttls: ReviewTtls) {
    this.#clock = clock
    this.#client = client
    this.#ttls = ttls
  }

  /** Returns a bearer token's user. The value is undefined if the token is invalid. */
  *reviewToken(token: string | Jwt): Task<Result<Identity | undefined>> {
    const key = typeof token === 'string' ? `token ${token}` : token
    const review = yield* this.#review('TokenReview', { token }, key)
    if (!review.ok) return review
    if (!review.value.authenticated || !review.value.user) return { ok: true, value: undefined }
    const { username, ...rest } = review.value.user
    return { ok: true, value: { ...rest, user: username } }
  }

  /** `attributes` has either `resourceAttributes` or `nonResourceAttributes`. */
  reviewAccess(user: Identity, attributes: object): Task<Result<ReviewStatus>> {
    const spec = { ...user, ...attributes }
    return this.#review('SubjectAccessReview', spec, JSON.stringify(spec))
  }

  *#review(
    kind: keyof typeof apiVersions,
    spec: object,
    key: string | Jwt,
  ): Task<Result<ReviewStatus>> {
    const cached = this.#reviewCache.get(key)
    if (cached && this.#clock.monotonic() < cached.expiresAt) {
      return { ok: true, value: cached.status }
    }
    const apiVersion = apiVersions[kind]
    const result = yield* this.#client.request<{ readonly status: ReviewStatus }>({
      method: 'POST',
      path: `/apis/${apiVersion}/${kind.toLowerCase()}s`,
      body: { apiVersion, kind, spec },
    })
    if (!result.ok) return result
    const { status } = result.value
    const { token, allowed, denied } = this.#ttls
    const ttl = kind === 'TokenReview' ? token : status.allowed ? allowed : denied
    if (this.#reviewCache.size >= reviewCacheMax) this.#reviewCache.clear()
    this.#reviewCache.set(key, { status, expiresAt: this.#clock.monotonic() + ttl })
    return { ok: true, value: status }
  }
}
