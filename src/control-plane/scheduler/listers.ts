import type { ReplicaSet, StatefulSet } from '../../api/generated/apps-v1'
import type {
  Namespace,
  PersistentVolume,
  PersistentVolumeClaim,
  ReplicationController,
  Service,
} from '../../api/generated/core-v1'
import type { PodDisruptionBudget } from '../../api/generated/policy-v1'
import type { StorageClass } from '../../api/generated/storage-v1'
import type { KubeObject, ResourceRef } from '../../api/object'
import {
  NAMESPACES,
  PERSISTENTVOLUMECLAIMS,
  REPLICASETS,
  REPLICATIONCONTROLLERS,
  SERVICES,
  STATEFULSETS,
} from '../../api/resources'
import type { InformerSet } from '../../client/informer'

/**
 * Gets cached objects by `namespace/name`, or by name if they are cluster-scoped, like a client-go
 * lister.
 */
export interface Lister<T> {
  get(key: string): T | undefined
}

interface NamespacedLister<T> extends Lister<T> {
  /** Lists the objects of a namespace. `index` must be `'namespace'`. */
  byIndex(index: string, namespace: string): readonly T[]
}

/** The listers for the objects other than pods and nodes that scheduler plugins read. */
export interface SchedulerListers {
  readonly namespaces: Lister<Namespace>
  readonly services: NamespacedLister<Service>
  readonly replicaSets: Lister<ReplicaSet>
  readonly replicationControllers: Lister<ReplicationController>
  readonly statefulSets: Lister<StatefulSet>
  readonly budgets: NamespacedLister<PodDisruptionBudget>
  readonly claims: Lister<PersistentVolumeClaim>
  readonly volumes: Lister<PersistentVolume>
  readonly storageClasses: Lister<StorageClass>
}

const volumes: ResourceRef<PersistentVolume> = {
  group: '',
  version: 'v1',
  resource: 'persistentvolumes',
  kind: 'PersistentVolume',
  namespaced: false,
}

const storageClasses: ResourceRef<StorageClass> = {
  group: 'storage.k8s.io',
  version: 'v1',
  resource: 'storageclasses',
  kind: 'StorageClass',
  namespaced: false,
}

const budgets: ResourceRef<PodDisruptionBudget> = {
  group: 'policy',
  version: 'v1',
  resource: 'poddisruptionbudgets',
  kind: 'PodDisruptionBudget',
  namespaced: true,
}

export interface ListerCallbacks {
  /**
   * Called when a namespace is added, deleted or relabeled, which may change what namespace
   * selectors match.
   */
  namespaces(): void
  /** Called when a PersistentVolumeClaim, PersistentVolume or StorageClass is added or updated. */
  storage(): void
}

/** Registers the informers that back the scheduler's listers. */
export function createSchedulerListers(
  informers: InformerSet,
  callbacks: ListerCallbacks,
): SchedulerListers {
  const watchedStore = <T extends KubeObject>(ref: ResourceRef<T>, onChange: () => void) => {
    const { store } = informers.for(ref)
    store.addHandler({ onAdd: onChange, onUpdate: onChange })
    return store
  }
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
    budgets: informers.for(budgets).store,
    claims: watchedStore(PERSISTENTVOLUMECLAIMS, callbacks.storage),
    volumes: watchedStore(volumes, callbacks.storage),
    storageClasses: watchedStore(storageClasses, callbacks.storage),
  }
}
