import type { AdmissionContext, StepResult, Waiting } from '../../../api/kinds/admission/context'
import type { KindRef } from '../../../api/kinds/custom-kind'
import type { KubeObject, ResourceRef } from '../../../api/object'
import type { AccessAttributes, AccessDecision, User } from '../../../api/rbac/access'
import type { RequestTrace } from '../../../api/request-trace'
import type { OrderedObjects } from '../cache/ordered-objects'
import type { ServedResource } from '../resources'
import { storagePrefix } from '../storage/keys'
import type { Backend, ResourceRequest } from './backend'

/**
 * The etcd key prefix of each resource that a plugin reads. It saves building and hashing a string
 * for each of a request's lookups.
 */
const prefixCache = new WeakMap<ResourceRef, string>()

/**
 * Gives the admission plugins access to the API server during one attempt of a request. Plugins read
 * from the watch cache, where upstream's have informers.
 */
export class RequestAdmission implements AdmissionContext {
  readonly #backend: Backend
  readonly trace: RequestTrace | undefined
  readonly warnings: string[] = []

  constructor(backend: Backend, request: ResourceRequest) {
    this.#backend = backend
    this.trace = request.trace
  }

  get<T extends KubeObject>(
    resource: ResourceRef<T>,
    namespace: string,
    name: string,
  ): T | undefined {
    return this.#objectsOf(resource).get(namespace, name) as T | undefined
  }

  list<T extends KubeObject>(resource: ResourceRef<T>, namespace?: string): readonly T[] {
    return this.#objectsOf(resource).list(namespace) as readonly T[]
  }

  equivalentResources(resource: KindRef): readonly KindRef[] {
    return this.#backend.resources.equivalentsOf(resource as ServedResource)
  }

  // biome-ignore lint/correctness/useYield: only a conversion webhook would wait
  *convert(object: KubeObject, from: KindRef, to: KindRef): Waiting<StepResult> {
    const stored = (from as ServedResource).conversion?.toStored(object) ?? object
    return { ok: true, object: (to as ServedResource).conversion?.fromStored(stored) ?? stored }
  }

  authorize(user: User, access: AccessAttributes): AccessDecision {
    return this.#backend.authorizer.authorize(user, access)
  }

  warn(message: string): void {
    this.warnings.push(message)
  }

  randomInt(below: number): number {
    return this.#backend.env.random.below(below)
  }

  #objectsOf(resource: ResourceRef): OrderedObjects {
    let prefix = prefixCache.get(resource)
    if (prefix === undefined) {
      prefix = storagePrefix(resource.group, resource.resource)
      prefixCache.set(resource, prefix)
    }
    return this.#backend.cache.resource(prefix).objects
  }
}
