import type { Deployment, ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Endpoints, Node, Pod, Service } from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { controllerOf, type KubeObject } from '#engine/api/object'

/** A snapshot of all objects in etcd, grouped by kind, for the rules that hold at quiescence. */
export class StoredObjects {
  readonly pods: readonly Pod[]
  readonly nodes: readonly Node[]
  readonly services: readonly Service[]
  readonly deployments: readonly Deployment[]
  readonly replicaSets: readonly ReplicaSet[]
  readonly slices: readonly EndpointSlice[]
  readonly endpoints: readonly Endpoints[]
  readonly all: ReadonlyMap<string, KubeObject>

  constructor(state: ReadonlyMap<string, { readonly value: unknown }>) {
    const all = new Map<string, KubeObject>()
    for (const [key, { value }] of state) {
      const object = value as KubeObject | undefined
      if (object?.metadata?.uid) all.set(key, object)
    }
    this.all = all
    this.pods = this.#underPrefix('/registry/pods/')
    this.nodes = this.#underPrefix('/registry/minions/')
    this.services = this.#underPrefix('/registry/services/specs/')
    this.deployments = this.#underPrefix('/registry/deployments/')
    this.replicaSets = this.#underPrefix('/registry/replicasets/')
    this.slices = this.#underPrefix('/registry/endpointslices/')
    this.endpoints = this.#underPrefix('/registry/services/endpoints/')
  }

  ownedBy<T extends KubeObject>(objects: readonly T[], owner: KubeObject): readonly T[] {
    return objects.filter((object) => controllerOf(object)?.uid === owner.metadata.uid)
  }

  /** Returns the pods that should be a Service's endpoints: selected, Ready and not terminating. */
  readyPodsOf({ metadata, spec }: Service): readonly Pod[] {
    const selector = Object.entries(spec.selector ?? {})
    return this.pods.filter(
      (pod) =>
        pod.metadata.namespace === metadata.namespace &&
        selector.every(([label, value]) => pod.metadata.labels?.[label] === value) &&
        !pod.metadata.deletionTimestamp &&
        isReady(pod),
    )
  }

  #underPrefix<T extends KubeObject>(prefix: string): T[] {
    return [...this.all].flatMap(([key, object]) => (key.startsWith(prefix) ? [object as T] : []))
  }
}

export const nameOf = ({ metadata }: KubeObject): string =>
  metadata.namespace ? `${metadata.namespace}/${metadata.name}` : (metadata.name ?? '')
