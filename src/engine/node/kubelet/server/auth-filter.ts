// Authenticates and authorizes requests to the kubelet's API: `InstallAuthFilter` and
// `nodeAuthorizerAttributesGetter` in pkg/kubelet/server.

import { verifyCertificate } from '../../../api/pki/verify'
import type { ApiClient } from '../../../client/api-client'
import type { KubeletRequest, KubeletResponse } from '../../../client/kubelet-api'
import type { Identity } from '../../../client/request'
import { ReviewClient } from '../../../client/review-client'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { minutes, seconds } from '../../../sim/time'
import { goQuote } from '../../../std/go-text'
import type { KubeletOptions } from '../options'

/** The kubelet's default `cacheTTL`, `cacheAuthorizedTTL` and `cacheUnauthorizedTTL`. */
const reviewTtls = { token: minutes(2), allowed: minutes(5), denied: seconds(30) }

const anonymous: Identity = { user: 'system:anonymous', groups: ['system:unauthenticated'] }

const verbs: { readonly [method: string]: string } = {
  POST: 'create',
  GET: 'get',
  HEAD: 'get',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}

/** The subresources of `nodes` for a path's first segment. Access to any one of them is enough. */
const subresources: ReadonlyMap<string, readonly string[]> = new Map([
  ['checkpoint', ['checkpoint']],
  ['configz', ['configz', 'proxy']],
  ['healthz', ['healthz', 'proxy']],
  ['logs', ['log']],
  ['metrics', ['metrics']],
  ['pods', ['pods', 'proxy']],
  ['runningpods', ['pods', 'proxy']],
  ['stats', ['stats']],
])

/**
 * The kubelet's check of its clients. The run and the read-only loop each have their own, so that the
 * user's reads don't fill the cache that the run uses.
 */
export class AuthFilter {
  readonly #env: ProcessEnv
  readonly #reviews: ReviewClient
  readonly #options: KubeletOptions

  constructor(env: ProcessEnv, client: ApiClient, options: KubeletOptions) {
    this.#env = env
    this.#reviews = new ReviewClient(env.clock, client, reviewTtls)
    this.#options = options
  }

  /** Returns the response that refuses a request. Undefined if the request is allowed. */
  *check(request: KubeletRequest): Task<KubeletResponse | undefined> {
    const user = yield* this.#authenticate(request)
    if (!user) return { status: 401, body: 'Unauthorized' }
    if (this.#options.configuration.authorization.mode === 'AlwaysAllow') return undefined
    const verb = verbs[request.method] ?? ''
    const candidates = subresources.get(request.path.split('/')[1] ?? '') ?? ['proxy']
    const summary = `user=${user.user}, verb=${verb}, resource=nodes`
    const name = this.#options.nodeName
    for (const subresource of candidates) {
      const resourceAttributes = { verb, version: 'v1', resource: 'nodes', subresource, name }
      const review = yield* this.#reviews.reviewAccess(user, { resourceAttributes })
      if (!review.ok) {
        const fields = `err=${goQuote(review.error.message)} user=${goQuote(user.user)} verb="${verb}" resource="nodes" subresource="${subresource}"`
        this.#env.note('program.output', `E server.go:394] "Authorization error" ${fields}`)
        return { status: 500, body: `Authorization error (${summary}, subresource=${subresource})` }
      }
      if (review.value.allowed) return undefined
    }
    return {
      status: 403,
      body: `Forbidden (${summary}, subresource(s)=[${candidates.join(' ')}])\n`,
    }
  }

  /** Returns the client's user. Undefined if its credentials are invalid, or required but absent. */
  *#authenticate({ certificate, token }: KubeletRequest): Task<Identity | undefined> {
    const { configuration, clientRoots: roots = [] } = this.#options
    const { authentication } = configuration
    let error: string | undefined
    if (certificate && roots.length > 0) {
      const now = this.#env.clock.wall()
      error = verifyCertificate(certificate, { roots, now, usage: 'client auth' })?.message
      const groups = [...certificate.organizations, 'system:authenticated']
      if (error === undefined) return { user: certificate.commonName, groups }
    }
    if (token && authentication.webhook.enabled) {
      const review = yield* this.#reviews.reviewToken(token)
      if (review.ok && review.value) return review.value
      error ??= review.ok ? 'invalid bearer token' : review.error.message
    }
    if (error === undefined) return authentication.anonymous.enabled ? anonymous : undefined
    const message = 'Unable to authenticate the request due to an error'
    this.#env.note('program.output', `E server.go:341] "${message}" err=${goQuote(error)}`)
    return undefined
  }
}
