import type { TokenRequest } from '../../../api/generated/authentication-v1'
import type { Pod, ServiceAccountTokenProjection } from '../../../api/generated/core-v1'
import { resourcePath } from '../../../api/object'
import { type Jwt, lazyTokenMediaType } from '../../../api/pki/jwt'
import { SERVICEACCOUNTS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Clock } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'

interface IssuedToken {
  readonly audience: string | undefined
  readonly lifetime: number
  readonly token: string | Jwt
  /** When the token is due for renewal, on the monotonic clock. */
  readonly renewAt: Micros
}

/** A token is renewed at 80 % of its lifetime, or after a day if that is sooner. */
const agePercentMax = 80
const ageMax: Micros = seconds(86_400)
const defaultLifetime = 3_600
const kind = 'TokenRequest'
const apiVersion = 'authentication.k8s.io/v1'

/**
 * Requests and renews the service account tokens of one pod's projected volumes. The kubelet's
 * token manager (`pkg/kubelet/token`).
 */
export class PodTokens {
  readonly #client: ApiClient
  readonly #clock: Clock
  #tokens: readonly IssuedToken[] = []

  constructor(client: ApiClient, clock: Clock) {
    this.#client = client
    this.#clock = clock
  }

  /** The time until the first token is due for renewal. Undefined if the pod has no tokens. */
  get renewIn(): Micros | undefined {
    let first: Micros | undefined
    for (const { renewAt } of this.#tokens) first = Math.min(first ?? renewAt, renewAt)
    return first && Math.max(0, first - this.#clock.monotonic())
  }

  *get(pod: Pod, source: ServiceAccountTokenProjection): Task<Pick<IssuedToken, 'token'> | string> {
    const { audience, expirationSeconds: lifetime = defaultLifetime } = source
    const matches = (token: IssuedToken) =>
      token.audience === audience && token.lifetime === lifetime
    const existing = this.#tokens.find(matches)
    const now = this.#clock.monotonic()
    if (existing && now < existing.renewAt) return existing
    const { name: podName, namespace, uid } = pod.metadata
    const audiences = audience === undefined ? [] : [audience]
    const boundObjectRef = { kind: 'Pod', apiVersion: 'v1', name: podName, uid }
    const name = pod.spec?.serviceAccountName ?? 'default'
    const result = yield* this.#client.request<TokenRequest>({
      method: 'POST',
      path: resourcePath(SERVICEACCOUNTS, { namespace, name, subresource: 'token' }),
      accept: lazyTokenMediaType,
      body: {
        kind,
        apiVersion,
        metadata: {},
        spec: { audiences, expirationSeconds: lifetime, boundObjectRef },
      },
    })
    if (!result.ok) return existing ?? `failed to fetch token: ${result.error.message}`
    const age = Math.min((seconds(lifetime) * agePercentMax) / 100, ageMax)
    const { token = '' } = result.value.status
    const fresh = { audience, lifetime, token, renewAt: now + age }
    this.#tokens = this.#tokens.filter((token) => !matches(token)).concat(fresh)
    return fresh
  }
}
