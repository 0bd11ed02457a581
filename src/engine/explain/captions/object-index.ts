import type { Node, Pod } from '../../api/generated/core-v1'
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { claimKeysOf } from '../../api/storage/claims'
import { distinctName, indexNames, type NameIndex } from '../../lab/explanations/distinct-names'

/** The kinds that narrators read, with their API versions. */
const apiVersions = {
  Node: 'v1',
  Pod: 'v1',
  Service: 'v1',
  EndpointSlice: 'discovery.k8s.io/v1',
  Lease: 'coordination.k8s.io/v1',
  ReplicaSet: 'apps/v1',
  Deployment: 'apps/v1',
  StatefulSet: 'apps/v1',
  DaemonSet: 'apps/v1',
  Job: 'batch/v1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
  PersistentVolume: 'v1',
  PersistentVolumeClaim: 'v1',
  CSIDriver: 'storage.k8s.io/v1',
  StorageClass: 'storage.k8s.io/v1',
  VolumeAttachment: 'storage.k8s.io/v1',
} as const

export type IndexedKind = keyof typeof apiVersions

/** Undefined for any other kind, including a custom resource with the name of a built-in kind. */
export function indexedKindOf({ apiVersion, kind = '' }: KubeObject): IndexedKind | undefined {
  if (!Object.hasOwn(apiVersions, kind)) return undefined
  return apiVersions[kind as IndexedKind] === apiVersion ? (kind as IndexedKind) : undefined
}

/** Returns an object's id in the index: `Deployment default/web`. */
export function idOf(object: KubeObject): string {
  return `${object.kind} ${keyOf(object)}`
}

/** The stored objects as of the current step, with the pods by workload, node and claim. */
export class ObjectIndex {
  readonly pods = new Map<string, Pod>()
  readonly #objects = new Map<string, KubeObject>()
  readonly #workloadByPod = new Map<string, string>()
  readonly #podsByWorkload = new Map<string, Map<string, Pod>>()
  readonly #podsByNode = new Map<string, Map<string, Pod>>()
  readonly #podsByClaim = new Map<string, Map<string, Pod>>()
  readonly #attachmentsByVolume = new Map<string, Map<string, VolumeAttachment>>()
  /** A cache of the objects' names for `nameOf`. It is reset to undefined when a write may add or remove a name. */
  #names: NameIndex | undefined

  /** Applies a write. `after` is undefined if the write removed `object`. */
  update(object: KubeObject, after: KubeObject | undefined): void {
    const isKnown = object.kind === 'Pod' ? this.pods.has(keyOf(object)) : this.get(idOf(object))
    if (!(isKnown && after) && !controllerOf(object)) this.#names = undefined
    if (object.kind === 'Pod') this.#updatePod(keyOf(object), after as Pod | undefined)
    else if (after) this.#objects.set(idOf(object), after)
    else this.#objects.delete(idOf(object))
    if (object.kind !== 'VolumeAttachment') return
    const volume = (object as VolumeAttachment).spec.source.persistentVolumeName
    if (after) addTo(this.#attachmentsByVolume, volume, after as VolumeAttachment)
    else removeFrom(this.#attachmentsByVolume, volume, keyOf(object))
  }

  /** Replaces all objects. Pods come last, because their workloads are found through their owners. */
  replace(objects: readonly KubeObject[]): void {
    for (const pod of [...this.pods.values()]) this.update(pod, undefined)
    this.#objects.clear()
    this.#names = undefined
    this.#attachmentsByVolume.clear()
    const indexed = objects.filter(indexedKindOf)
    for (const object of indexed) if (object.kind !== 'Pod') this.update(object, object)
    for (const object of indexed) if (object.kind === 'Pod') this.update(object, object)
  }

  get<T extends KubeObject>(id: string): T | undefined {
    return this.#objects.get(id) as T | undefined
  }

  /** Returns an object's name, with its namespace if another one has that name too. */
  nameOf({ metadata }: KubeObject): string {
    this.#names ??= indexNames(
      [...this.#objects.values(), ...this.pods.values()].flatMap((one) =>
        controllerOf(one) ? [] : one.metadata,
      ),
    )
    return distinctName(metadata, this.#names)
  }

  node(name: string): Node | undefined {
    return this.get(`Node ${name}`)
  }

  podsOf(workload: string): readonly Pod[] {
    return [...(this.#podsByWorkload.get(workload)?.values() ?? [])]
  }

  podsOn(node: string): readonly Pod[] {
    return [...(this.#podsByNode.get(node)?.values() ?? [])]
  }

  podsOfClaim(key: string): readonly Pod[] {
    return [...(this.#podsByClaim.get(key)?.values() ?? [])]
  }

  attachmentsOf(volume: string): readonly VolumeAttachment[] {
    return [...(this.#attachmentsByVolume.get(volume)?.values() ?? [])]
  }

  /** Returns the id of a pod's workload, such as its Deployment. Undefined for bare and mirror pods. */
  workloadOf(pod: Pod): string | undefined {
    const owner = controllerOf(pod)
    if (!owner || owner.kind === 'Node') return undefined
    const { namespace } = pod.metadata
    const set = owner.kind === 'ReplicaSet' && this.get(`ReplicaSet ${namespace}/${owner.name}`)
    const { kind, name } = (set && controllerOf(set)) || owner
    return `${kind} ${namespace}/${name}`
  }

  #updatePod(key: string, pod: Pod | undefined): void {
    removeFrom(this.#podsByWorkload, this.#workloadByPod.get(key), key)
    const old = this.pods.get(key)
    removeFrom(this.#podsByNode, old?.spec.nodeName, key)
    for (const claim of old ? claimKeysOf(old) : []) removeFrom(this.#podsByClaim, claim, key)
    this.#workloadByPod.delete(key)
    this.pods.delete(key)
    if (!pod) return
    const workload = this.workloadOf(pod)
    this.pods.set(key, pod)
    if (workload) this.#workloadByPod.set(key, workload)
    addTo(this.#podsByWorkload, workload, pod)
    addTo(this.#podsByNode, pod.spec.nodeName, pod)
    for (const claim of claimKeysOf(pod)) addTo(this.#podsByClaim, claim, pod)
  }
}

type Groups<T> = Map<string, Map<string, T>>

function addTo<T extends KubeObject>(
  groups: Groups<T>,
  group: string | undefined,
  object: T,
): void {
  if (group) groups.set(group, (groups.get(group) ?? new Map()).set(keyOf(object), object))
}

function removeFrom<T>(groups: Groups<T>, group = '', key = ''): void {
  const objects = groups.get(group)
  if (objects?.delete(key) && objects.size === 0) groups.delete(group)
}
