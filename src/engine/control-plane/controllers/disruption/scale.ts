import type { Pod } from '../../../api/generated/core-v1'
import type { OwnerReference } from '../../../api/generated/meta-v1'
import { controllerOf, type KubeObject, type ResourceRef } from '../../../api/object'
import {
  DEPLOYMENTS,
  REPLICASETS,
  REPLICATIONCONTROLLERS,
  STATEFULSETS,
} from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import type { Task } from '../../../sim/task'
import type { ControllerContext } from '../context'
import { discover, groupOf } from '../discovery'
import { resolveOwner } from '../owners'

interface Scalable extends KubeObject {
  readonly spec: { readonly replicas?: number }
}

interface Scale {
  readonly uid: string
  readonly size: number
}

/**
 * Finds the desired replica counts of the controllers that own pods. Upstream's `getExpectedScale`.
 */
export class ScaleFinder {
  readonly #client: ApiClient
  readonly #cached: readonly {
    readonly ref: ResourceRef<Scalable>
    readonly store: Reflector<Scalable>
  }[]
  readonly #deployments: Reflector<Scalable>

  constructor(context: ControllerContext, client: ApiClient) {
    this.#client = client
    this.#deployments = context.informer<Scalable>(DEPLOYMENTS).store
    this.#cached = [REPLICASETS, STATEFULSETS, REPLICATIONCONTROLLERS].map((ref) => ({
      ref: ref as ResourceRef<Scalable>,
      store: context.informer(ref as ResourceRef<Scalable>).store,
    }))
  }

  /** Returns the sum of the desired replicas of the pods' controllers, or an error message. */
  *total(pods: readonly Pod[]): Task<number | string> {
    const sizes = new Map<string, number>()
    const seen = new Set<string>()
    for (const pod of pods) {
      const owner = controllerOf(pod)
      if (!owner || seen.has(owner.uid)) continue
      seen.add(owner.uid)
      const { namespace, name } = pod.metadata
      const scale =
        this.#fromCache(owner, namespace) ?? (yield* this.#fromScaleSubresource(owner, namespace))
      if (typeof scale === 'string') return scale
      if (!scale) return `found no controllers for pod "${name}"`
      sizes.set(scale.uid, scale.size)
    }
    let total = 0
    for (const size of sizes.values()) total += size
    return total
  }

  #fromCache(owner: OwnerReference, namespace: string | undefined): Scale | undefined {
    for (const { ref, store } of this.#cached) {
      const found = resolveOwner(ref, store, namespace, owner)
      if (!found) continue
      const parent = controllerOf(found)
      const top = resolveOwner(DEPLOYMENTS, this.#deployments, namespace, parent) ?? found
      return { uid: top.metadata.uid ?? '', size: top.spec.replicas ?? 1 }
    }
    return undefined
  }

  /**
   * Reads the scale subresource of a pod's controller that is not in the informer caches. Returns
   * an error message on failure, and undefined if the controller doesn't exist.
   */
  *#fromScaleSubresource(
    owner: OwnerReference,
    namespace: string | undefined,
  ): Task<Scale | string | undefined> {
    const discovered = yield* discover(this.#client)
    if (!discovered.ok) return discovered.error.message
    const found = discovered.value.resources.find(
      ({ ref }) => ref.kind === owner.kind && ref.group === groupOf(owner.apiVersion),
    )
    if (!found) return `no matches for kind "${owner.kind}" in version "${owner.apiVersion}"`
    const ref = found.ref as ResourceRef<Scalable>
    const where = { name: owner.name, namespace: ref.namespaced ? namespace : undefined }
    const scale = yield* this.#client.get(ref, { ...where, subresource: 'scale' })
    if (scale.ok) {
      const { metadata, spec } = scale.value
      return metadata.uid === owner.uid ? { uid: owner.uid, size: spec.replicas ?? 0 } : undefined
    }
    if (!isNotFound(scale.error)) return scale.error.message
    const resource = ref.group === '' ? ref.resource : `${ref.resource}.${ref.group}`
    return found.hasScale ? undefined : `${resource} does not implement the scale subresource`
  }
}
