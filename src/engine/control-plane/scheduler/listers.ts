import type { ReplicaSet, StatefulSet } from '../../api/generated/apps-v1'
import type {
  Namespace,
  PersistentVolume,
  PersistentVolumeClaim,
  ReplicationController,
  Service,
} from '../../api/generated/core-v1'
import type { PodDisruptionBudget } from '../../api/generated/policy-v1'
import type {
  CSIDriver,
  CSINode,
  CSIStorageCapacity,
  StorageClass,
  VolumeAttachment,
} from '../../api/generated/storage-v1'
import { type KubeObject, keyOf, type ResourceRef } from '../../api/object'
import {
  CSIDRIVERS,
  CSINODES,
  CSISTORAGECAPACITIES,
  NAMESPACES,
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODDISRUPTIONBUDGETS,
  REPLICASETS,
  REPLICATIONCONTROLLERS,
  SERVICES,
  STATEFULSETS,
  STORAGECLASSES,
  VOLUMEATTACHMENTS,
} from '../../api/resources'
import { claimKeyOf } from '../../api/storage/matching'
import { AssumeCache } from '../../client/assume-cache'
import type { InformerSet } from '../../client/informer'

/**
 * Gets cached objects by `namespace/name`, or by name if they are cluster-scoped, like a client-go
 * lister.
 */
export interface Lister<T> {
  get(key: string): T | undefined
}

interface IndexedLister<T> extends Lister<T> {
  /** `index` is `'namespace'`, or the name of one of the indexes in this file. */
  byIndex(index: string, value: string): readonly T[]
}

/** The listers for the objects other than pods and nodes that scheduler plugins read. */
export interface SchedulerListers {
  readonly namespaces: Lister<Namespace>
  readonly services: IndexedLister<Service>
  readonly replicaSets: Lister<ReplicaSet>
  readonly replicationControllers: Lister<ReplicationController>
  readonly statefulSets: Lister<StatefulSet>
  readonly budgets: IndexedLister<PodDisruptionBudget>
  readonly claims: Lister<PersistentVolumeClaim>
  readonly volumes: IndexedLister<PersistentVolume>
  readonly storageClasses: Lister<StorageClass>
  readonly csiDrivers: Lister<CSIDriver>
  readonly csiNodes: Lister<CSINode>
  readonly storageCapacities: IndexedLister<CSIStorageCapacity>
  readonly volumeAttachments: IndexedLister<VolumeAttachment>
}

/** The listers of a running scheduler, in which it can assume bindings. */
export interface InformerListers extends SchedulerListers {
  readonly claims: AssumeCache<PersistentVolumeClaim>
  readonly volumes: AssumeCache<PersistentVolume>
}

/** The index of volumes by the key in their `claimRef`, which is empty for a free volume. */
export const volumesByClaim = 'claim'
export const attachmentsByNode = 'node'
export const capacitiesByClass = 'class'

export type StorageChange =
  /** `claimKey` is the only claim that the change concerns. Undefined or empty if it may be any. */
  | { readonly type: 'Storage'; readonly claimKey?: string }
  /** A node may have room for another volume. */
  | { readonly type: 'VolumeLimit' }

export interface ListerCallbacks {
  /**
   * Called when a namespace is added, deleted or relabeled, which may change what namespace
   * selectors match.
   */
  namespaces(): void
  /** Called after a change of a storage object that may make a pod schedulable. */
  storage(change: StorageChange): void
}

/** Registers the informers that back the scheduler's listers. */
export function createSchedulerListers(
  informers: InformerSet,
  callbacks: ListerCallbacks,
): InformerListers {
  const { store: namespaces } = informers.for(NAMESPACES)
  namespaces.addHandler({
    onUpdate(namespace, old) {
      if (namespace.metadata.labels !== old.metadata.labels) callbacks.namespaces()
    },
    onAdd: () => callbacks.namespaces(),
    onDelete: () => callbacks.namespaces(),
  })
  return {
    namespaces,
    services: informers.for(SERVICES).store,
    replicaSets: informers.for(REPLICASETS).store,
    replicationControllers: informers.for(REPLICATIONCONTROLLERS).store,
    statefulSets: informers.for(STATEFULSETS).store,
    budgets: informers.for(PODDISRUPTIONBUDGETS).store,
    ...createStorageListers(informers, callbacks.storage),
  }
}

function createStorageListers(informers: InformerSet, notify: ListerCallbacks['storage']) {
  const watch = <T extends KubeObject>(
    ref: ResourceRef<T>,
    changeOf: (object: T) => StorageChange,
  ) => {
    const { store } = informers.for(ref)
    const onChange = (object: T) => notify(changeOf(object))
    store.addHandler({ onAdd: onChange, onUpdate: onChange })
    return store
  }
  const claims = new AssumeCache(informers.for(PERSISTENTVOLUMECLAIMS).store)
  const volumes = new AssumeCache(informers.for(PERSISTENTVOLUMES).store)
  watch(PERSISTENTVOLUMECLAIMS, (claim) => ({ type: 'Storage', claimKey: keyOf(claim) }))
  watch(PERSISTENTVOLUMES, (volume) => ({ type: 'Storage', claimKey: claimKeyOf(volume) }))
  volumes.store.addIndex(volumesByClaim, claimKeyOf)
  const storageCapacities = watch(CSISTORAGECAPACITIES, () => ({ type: 'Storage' }))
  storageCapacities.addIndex(capacitiesByClass, ({ storageClassName }) => storageClassName)
  const volumeAttachments = informers.for(VOLUMEATTACHMENTS).store
  volumeAttachments.addIndex(attachmentsByNode, ({ spec }) => spec.nodeName)
  volumeAttachments.addHandler({ onDelete: () => notify({ type: 'VolumeLimit' }) })
  return {
    claims,
    volumes,
    storageCapacities,
    volumeAttachments,
    storageClasses: watch(STORAGECLASSES, () => ({ type: 'Storage' })),
    csiDrivers: watch(CSIDRIVERS, () => ({ type: 'Storage' })),
    csiNodes: watch(CSINODES, () => ({ type: 'VolumeLimit' })),
  }
}
