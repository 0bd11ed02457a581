import type { Event, Pod } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { owningServiceKey } from '../../api/networking/endpoint-slice'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { claimKeysOf } from '../../api/storage/claims'
import { compareText } from '../../std/go-text'
import { typeOf } from '../references/object-type'

/** The kinds that the diagnosis reads. */
export const diagnosedKinds: readonly string[] = `Node Namespace Pod ReplicaSet Deployment
StatefulSet DaemonSet Job CronJob ReplicationController Service EndpointSlice Ingress IngressClass
Gateway GatewayClass HTTPRoute GRPCRoute NetworkPolicy HorizontalPodAutoscaler ConfigMap Secret
ServiceAccount ResourceQuota LimitRange PriorityClass RuntimeClass PersistentVolumeClaim
PersistentVolume StorageClass CSIDriver VolumeAttachment PodDisruptionBudget Role RoleBinding
ClusterRole ClusterRoleBinding Event IPAddressPool.metallb.io L2Advertisement.metallb.io`.split(
  /\s+/,
)

const kinds = new Set(diagnosedKinds)
const normalReasons = new Set([
  'JobAlreadyActive',
  'Killing',
  'TriggeredScaleUp',
  'NotTriggerScaleUp',
])

interface Group {
  readonly objects: Map<string, KubeObject>
  /** Undefined if an object has changed since it was last read. */
  sorted: readonly KubeObject[] | undefined
}

const none: readonly never[] = []

/** Returns the names of the index's lists that contain an object, such as `node worker-1`. The first is its kind. */
function groupsOf(object: KubeObject): readonly string[] {
  const kind = typeOf(object)
  if (!kinds.has(kind)) return none
  if (kind === 'Event') {
    const { type, reason = '', involvedObject } = object as Event
    const isRead = type === 'Warning' || normalReasons.has(reason)
    return isRead ? [kind, `events ${involvedObject?.uid}`] : none
  }
  const owner = controllerOf(object)
  const groups = owner ? [kind, `${kind} of ${owner.uid}`] : [kind]
  if (kind === 'EndpointSlice') groups.push(`slices ${owningServiceKey(object)}`)
  if (kind === 'VolumeAttachment') {
    groups.push(`attachments ${(object as VolumeAttachment).spec.source.persistentVolumeName}`)
  }
  if (kind !== 'Pod') return groups
  const claims = claimKeysOf(object as Pod).map((key) => `claim ${key}`)
  return [...groups, `node ${(object as Pod).spec.nodeName ?? ''}`, ...claims]
}

/**
 * A cluster's objects, indexed for the diagnosis. Every list is sorted by key, so it doesn't depend
 * on the order of the updates, and keeps its identity until one of its objects changes.
 */
export class IndexedObjects {
  /** Increases with every change. */
  version = 0
  readonly #groups = new Map<string, Group>()

  /** Adds or replaces an object. An object whose kind isn't in `diagnosedKinds` is ignored. */
  set(object: KubeObject): void {
    const [kind, ...others] = groupsOf(object)
    const key = keyOf(object)
    if (kind === undefined || this.get(kind, key) === object) return
    this.delete(object)
    for (const name of [kind, ...others]) {
      const objects = this.#groups.get(name)?.objects ?? new Map<string, KubeObject>()
      this.#groups.set(name, { objects: objects.set(key, object), sorted: undefined })
    }
    this.version++
  }

  delete(object: KubeObject): void {
    const key = keyOf(object)
    const stored = this.get(typeOf(object), key)
    for (const name of stored ? groupsOf(stored) : none) {
      const group = this.#groups.get(name)
      if (!group?.objects.delete(key)) continue
      group.sorted = undefined
      if (group.objects.size === 0) this.#groups.delete(name)
      this.version++
    }
  }

  /** Replaces all objects of a kind. */
  replace(kind: string, objects: readonly KubeObject[]): void {
    const keys = new Set(objects.map(keyOf))
    for (const object of this.list(kind)) if (!keys.has(keyOf(object))) this.delete(object)
    for (const object of objects) this.set(object)
  }

  /** `key` is `namespace/name`, or the name of an object without a namespace. */
  get<T extends KubeObject>(kind: string, key: string): T | undefined {
    return this.#groups.get(kind)?.objects.get(key) as T | undefined
  }

  list<T extends KubeObject>(kind: string): readonly T[] {
    const group = this.#groups.get(kind)
    if (!group) return none
    group.sorted ??= [...group.objects].sort(([a], [b]) => compareText(a, b)).map(([, one]) => one)
    return group.sorted as readonly T[]
  }

  listIn<T extends KubeObject>(kind: string, namespace: string | undefined): readonly T[] {
    return this.list<T>(kind).filter(({ metadata }) => metadata.namespace === namespace)
  }

  /** Undefined if the object has no controller, or one of another kind than the store has. */
  controllerOf(object: KubeObject): KubeObject | undefined {
    const { kind = '', name, uid } = controllerOf(object) ?? {}
    const owner = this.get(kind, `${object.metadata.namespace}/${name}`)
    return owner?.metadata.uid === uid ? owner : undefined
  }

  controlledBy<T extends KubeObject>(kind: string, owner: KubeObject): readonly T[] {
    return this.list(`${kind} of ${owner.metadata.uid}`)
  }

  /** Returns a workload's pods, also through its ReplicaSets or Jobs. A pod is its own only pod. */
  podsOf(workload: KubeObject): readonly Pod[] {
    if (workload.kind === 'Pod') return [workload as Pod]
    const between = { Deployment: 'ReplicaSet', CronJob: 'Job' }[workload.kind ?? '']
    if (!between) return this.controlledBy('Pod', workload)
    return this.controlledBy(between, workload).flatMap((one) => this.controlledBy<Pod>('Pod', one))
  }

  podsOn(node: string): readonly Pod[] {
    return this.list(`node ${node}`)
  }

  podsOfClaim(key: string): readonly Pod[] {
    return this.list(`claim ${key}`)
  }

  slicesOf(service: KubeObject): readonly EndpointSlice[] {
    return this.list(`slices ${keyOf(service)}`)
  }

  attachmentsOf(volume: string): readonly VolumeAttachment[] {
    return this.list(`attachments ${volume}`)
  }

  /** Returns an object's warnings, and the few other Events that name a cause. */
  eventsOf(object: KubeObject): readonly Event[] {
    return this.list(`events ${object.metadata.uid}`)
  }
}
