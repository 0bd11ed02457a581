// Authenticates and authorizes an aggregated API server's clients with the help of kube-apiserver:
// k8s.io/apiserver's `DelegatingAuthenticationOptions` and `DelegatingAuthorizationOptions`.
import type { ConfigMap } from '../../api/generated/core-v1'
import type { Status } from '../../api/generated/meta-v1'
import type { RequestInfo } from '../../api/machinery/request-info'
import { failure, internalErrorStatus } from '../../api/machinery/status'
import { type Certificate, parseCertificates } from '../../api/pki/certificate'
import { verifyCertificate } from '../../api/pki/verify'
import { accessDeniedStatus } from '../../api/rbac/access'
import type { ApiClient } from '../../client/api-client'
import type { Identity } from '../../client/request'
import { ReviewClient } from '../../client/review-client'
import type { Clock } from '../../sim/process'
import type { Task } from '../../sim/task'
import { seconds } from '../../sim/time'
import type { HttpRequest } from '../../userland/net/network'

export interface AuthConfig {
  /** The CAs of users' client certificates. */
  readonly clientCas: readonly Certificate[]
  /** The CAs of the proxies that may name a user in the `X-Remote-` headers. */
  readonly proxyCas: readonly Certificate[]
  readonly alwaysAllowedPaths: readonly string[]
}

const anonymous: Identity = { user: 'system:anonymous', groups: ['system:unauthenticated'] }
const reviewTtls = { token: seconds(10), allowed: seconds(10), denied: seconds(10) }

/** Reads the CAs from the ConfigMap `extension-apiserver-authentication`, which may be missing. */
export function trustedCas(
  configMap: ConfigMap | undefined,
): Omit<AuthConfig, 'alwaysAllowedPaths'> {
  const read = (key: string) => parseCertificates(configMap?.data?.[key] ?? '')
  return { clientCas: read('client-ca-file'), proxyCas: read('requestheader-client-ca-file') }
}

export class DelegatedAuth {
  readonly #clock: Clock
  readonly #reviews: ReviewClient
  readonly #config: AuthConfig

  constructor(clock: Clock, client: ApiClient, config: AuthConfig) {
    this.#clock = clock
    this.#reviews = new ReviewClient(clock, client, reviewTtls)
    this.#config = config
  }

  /** Returns the Status that refuses a request. Undefined if the request is allowed. */
  *check(request: HttpRequest, info: RequestInfo): Task<Status | undefined> {
    const user = yield* this.#authenticate(request)
    if (!user) return failure(401, 'Unauthorized', 'Unauthorized')
    const { isResource, verb, group, version, resource, namespace, name, path } = info
    if (!isResource && this.#config.alwaysAllowedPaths.includes(path)) return undefined
    if (user.groups.includes('system:masters')) return undefined
    const review = yield* this.#reviews.reviewAccess(
      user,
      isResource
        ? { resourceAttributes: { verb, group, version, resource, namespace, name } }
        : { nonResourceAttributes: { verb, path } },
    )
    if (!review.ok) return internalErrorStatus(review.error.message)
    const { allowed, reason = '' } = review.value
    return allowed ? undefined : accessDeniedStatus(user, info, reason)
  }

  /** Undefined if the client presented credentials that are not valid. */
  *#authenticate({ clientCertificate, headers }: HttpRequest): Task<Identity | undefined> {
    if (clientCertificate) {
      const { proxyCas, clientCas } = this.#config
      const now = this.#clock.wall()
      const isSignedBy = (roots: readonly Certificate[]) =>
        !verifyCertificate(clientCertificate, { roots, now, usage: 'client auth' })
      const user = headers['x-remote-user']
      if (user && isSignedBy(proxyCas)) {
        return { user, groups: (headers['x-remote-group'] ?? '').split(', ') }
      }
      if (isSignedBy(clientCas)) {
        const { commonName, organizations } = clientCertificate
        return { user: commonName, groups: [...organizations, 'system:authenticated'] }
      }
    }
    const token = /^Bearer\s+(\S+)/i.exec(headers.authorization ?? '')?.[1]
    if (!token) return clientCertificate ? undefined : anonymous
    const review = yield* this.#reviews.reviewToken(token)
    return review.ok ? review.value : undefined
  }
}
