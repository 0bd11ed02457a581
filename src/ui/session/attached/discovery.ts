// What the page asks the API server after a 403, to find out what the user can read instead.
import type { APIResourceList } from '#engine/api/generated/meta-v1'
import { apiVersionOf, type KubeObject, type ResourceRef, resourcePath } from '#engine/api/object'
import { NAMESPACES } from '#engine/api/resources'
import type { Transport } from '#engine/client/transport'
import { REFUSED_RETRY_MS } from './retry-policy'

/** The most namespaces in which the page checks the user's rights. */
const REVIEWED_NAMESPACES_MAX = 100
/** The most namespaces that the page watches without `--namespace`. Each takes about 25 watches. */
export const FALLBACK_NAMESPACES_MAX = 5

interface CachedResult {
  readonly result: Promise<readonly string[] | undefined>
  readonly expiresMs: number
}

export class DiscoveryCache {
  readonly #transport: Transport
  readonly #defaultNamespace: string
  /**
   * Results by the path that they start from: one for each API group version, and the namespaces.
   * About 25 forbidden kinds share one search for namespaces, of up to 102 requests.
   */
  readonly #resultCache = new Map<string, CachedResult>()

  constructor(transport: Transport, defaultNamespace: string) {
    this.#transport = transport
    this.#defaultNamespace = defaultNamespace
  }

  /**
   * Whether the cluster has a resource. Authorization comes first, so a 403 doesn't imply that. True
   * if discovery fails.
   */
  async isServed(resource: ResourceRef): Promise<boolean> {
    if (resource.group === '') return true
    const path = `/apis/${apiVersionOf(resource)}`
    const names = await this.#cache(path, async () => {
      const { status, body } = await this.#transport.send({ method: 'GET', path })
      if (status === 404) return []
      if (status !== 200) return undefined
      return (body as APIResourceList).resources.map(({ name }) => name)
    })
    return names?.includes(resource.resource) ?? true
  }

  /** Returns the default namespace, and the first others in which the user may list pods. */
  async fallbackNamespaces(): Promise<readonly string[]> {
    const path = resourcePath(NAMESPACES, {})
    const others = await this.#cache(path, () => this.#findNamespaces(path))
    return [...new Set([this.#defaultNamespace, ...(others ?? [])])].slice(
      0,
      FALLBACK_NAMESPACES_MAX,
    )
  }

  async #findNamespaces(path: string): Promise<readonly string[]> {
    // Pods don't single out any namespace for a user who may list them everywhere.
    if (await this.#canListPods('')) return []
    const query = { limit: String(REVIEWED_NAMESPACES_MAX) }
    const { status, body } = await this.#transport.send({ method: 'GET', path, query })
    const items = status === 200 ? (body as { readonly items?: readonly KubeObject[] }).items : []
    const names = (items ?? []).map(({ metadata }) => metadata.name)
    const allowed = await Promise.all(names.map((name) => this.#canListPods(name)))
    return names.filter((_, index) => allowed[index])
  }

  /** `kubectl auth can-i list pods`. Unlike a rules review, it works with every authorizer. */
  async #canListPods(namespace: string): Promise<boolean> {
    const apiVersion = 'authorization.k8s.io/v1'
    const spec = { resourceAttributes: { verb: 'list', resource: 'pods', namespace } }
    const { body } = await this.#transport.send({
      method: 'POST',
      path: `/apis/${apiVersion}/selfsubjectaccessreviews`,
      body: { apiVersion, kind: 'SelfSubjectAccessReview', spec },
    })
    return (body as { readonly status?: { readonly allowed?: boolean } })?.status?.allowed === true
  }

  #cache(path: string, load: () => CachedResult['result']): CachedResult['result'] {
    const cached = this.#resultCache.get(path)
    if (cached && Date.now() < cached.expiresMs) return cached.result
    const result = load()
    this.#resultCache.set(path, { result, expiresMs: Date.now() + REFUSED_RETRY_MS / 2 })
    return result
  }
}
