// Authenticates and authorizes requests to the kubelet's API: `InstallAuthFilter` and
// `nodeAuthorizerAttributesGetter` in pkg/kubelet/server.
import { goQuote } from '../../api/machinery/go-text'
import { verifyCertificate } from '../../api/pki/verify'
import type { ApiClient } from '../../client/api-client'
import type { KubeletRequest, KubeletResponse } from '../../client/kubelet-api'
import type { Identity } from '../../client/request'
import type { ProcessEnv } from '../../sim/process'
import type { Task } from '../../sim/task'
import { type Micros, minutes, seconds } from '../../sim/time'
import type { KubeletOptions } from './options'

/** The kubelet's default `cacheTTL`, `cacheAuthorizedTTL` and `cacheUnauthorizedTTL`. */
const tokenTtl = minutes(2)
const allowedTtl = minutes(5)
const deniedTtl = seconds(30)
const reviewCacheMax = 256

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

/** The `status` of a TokenReview or a SubjectAccessReview. */
interface ReviewStatus {
  readonly allowed?: boolean
  readonly authenticated?: boolean
  readonly user?: { readonly username: string } & Omit<Identity, 'user'>
}

interface Review {
  readonly group: string
  readonly kind: string
  readonly spec: object
}

/**
 * The kubelet's check of its clients. The run and the mirror each have their own, so that the
 * user's reads don't fill the cache that the run uses.
 */
export class AuthFilter {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #options: KubeletOptions
  /**
   * The API server's responses by review spec, until their TTL ends or there are `reviewCacheMax`.
   * It saves one API request for each log read or exec.
   */
  readonly #reviewCache = new Map<string, { status: ReviewStatus; expiresAt: Micros }>()

  constructor(env: ProcessEnv, client: ApiClient, options: KubeletOptions) {
    this.#env = env
    this.#client = client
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
      const spec = { ...user, resourceAttributes }
      const status = yield* this.#review({
        group: 'authorization',
        kind: 'SubjectAccessReview',
        spec,
      })
      if (!status) {
        return { status: 500, body: `Authorization error (${summary}, subresource=${subresource})` }
      }
      if (status.allowed) return undefined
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
      const spec = { token }
      const status = yield* this.#review({ group: 'authentication', kind: 'TokenReview', spec })
      if (status?.authenticated && status.user) {
        const { username, ...rest } = status.user
        return { ...rest, user: username }
      }
      error ??= 'invalid bearer token'
    }
    if (error === undefined) return authentication.anonymous.enabled ? anonymous : undefined
    const message = 'Unable to authenticate the request due to an error'
    this.#env.note('program.output', `E server.go:341] "${message}" err=${goQuote(error)}`)
    return undefined
  }

  /** Sends a review to the API server, unless it is cached. Undefined if the request failed. */
  *#review({ group, kind, spec }: Review): Task<ReviewStatus | undefined> {
    const { clock } = this.#env
    const key = JSON.stringify(spec)
    const cached = this.#reviewCache.get(key)
    if (cached && clock.monotonic() < cached.expiresAt) return cached.status
    const apiVersion = `${group}.k8s.io/v1`
    const result = yield* this.#client.request<{ readonly status: ReviewStatus }>({
      method: 'POST',
      path: `/apis/${apiVersion}/${kind.toLowerCase()}s`,
      body: { apiVersion, kind, spec },
    })
    if (!result.ok) return undefined
    const { status } = result.value
    const ttl = kind === 'TokenReview' ? tokenTtl : status.allowed ? allowedTtl : deniedTtl
    if (this.#reviewCache.size >= reviewCacheMax) this.#reviewCache.clear()
    this.#reviewCache.set(key, { status, expiresAt: clock.monotonic() + ttl })
    return status
  }
}
