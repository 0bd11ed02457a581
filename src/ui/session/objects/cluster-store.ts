import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import type { Lease } from '#engine/api/generated/coordination-v1'
import type {
  ConfigMap,
  Event,
  LimitRange,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ReplicationController,
  ResourceQuota,
  Secret,
  Service,
} from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import type { Gateway, GRPCRoute, HTTPRoute } from '#engine/api/generated/gateway-v1'
import type { Ingress, NetworkPolicy } from '#engine/api/generated/networking-v1'
import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import type { PriorityClass } from '#engine/api/generated/scheduling-v1'
import type { CSIDriver, StorageClass, VolumeAttachment } from '#engine/api/generated/storage-v1'
import { type KubeObject, keyOf, type ResourceRef } from '#engine/api/object'
import {
  CONFIGMAPS,
  CRONJOBS,
  DAEMONSETS,
  DEPLOYMENTS,
  ENDPOINTSLICES,
  EVENTS,
  GATEWAYS,
  GRPCROUTES,
  HORIZONTALPODAUTOSCALERS,
  HTTPROUTES,
  INGRESSES,
  JOBS,
  LEASES,
  LIMITRANGES,
  NAMESPACES,
  NETWORKPOLICIES,
  NODES,
  PERSISTENTVOLUMECLAIMS,
  PODDISRUPTIONBUDGETS,
  PODS,
  PRIORITYCLASSES,
  REPLICASETS,
  REPLICATIONCONTROLLERS,
  RESOURCEQUOTAS,
  SECRETS,
  SERVICES,
  STATEFULSETS,
} from '#engine/api/resources'
import type { ApiRequest } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { EngineClient } from '#hosts/worker/client'
import { addNameSource } from '../../base/translation/verbatim'
import type { LabStore } from '../engine/lab-store'
import { waitForBoot } from '../engine/wait-for-boot'
import { BatchedNotifier } from '../sources/batched-notifier'
import type { Derived } from '../sources/derive'
import { MutableSource } from '../sources/mutable-source'
import { nextRefreshDelay } from '../sources/refresh-rate'
import { type AccessByKind, type AccessSource, accessKeyOf, type GroupKind } from './kind-access'
import { reflectWithLastKnown } from './last-known'
import { trackLists } from './listed-kinds'
import { objectNameSource } from './object-names'
import { typedKeyOf } from './object-path'
import { type ReflectorOptions, schedule } from './reflector'
import { relistAfterRestore } from './relist-after-restore'
import { ObjectTable } from './table'

/** One table per kind, updated by list and watch. */
export interface ClusterTables {
  readonly nodes: ObjectTable<Node>
  readonly pods: ObjectTable<Pod>
  readonly services: ObjectTable<Service>
  readonly endpointSlices: ObjectTable<EndpointSlice>
  readonly deployments: ObjectTable<Deployment>
  readonly replicaSets: ObjectTable<ReplicaSet>
  readonly statefulSets: ObjectTable<StatefulSet>
  readonly daemonSets: ObjectTable<DaemonSet>
  readonly jobs: ObjectTable<Job>
  readonly cronJobs: ObjectTable<CronJob>
  readonly events: ObjectTable<Event>
  readonly namespaces: ObjectTable<Namespace>
  readonly leases: ObjectTable<Lease>
  readonly ingresses: ObjectTable<Ingress>
  readonly gateways: ObjectTable<Gateway>
  readonly httpRoutes: ObjectTable<HTTPRoute>
  readonly grpcRoutes: ObjectTable<GRPCRoute>
  readonly replicationControllers: ObjectTable<ReplicationController>
  readonly horizontalPodAutoscalers: ObjectTable<HorizontalPodAutoscaler>
  readonly podDisruptionBudgets: ObjectTable<PodDisruptionBudget>
  readonly networkPolicies: ObjectTable<NetworkPolicy>
  readonly resourceQuotas: ObjectTable<ResourceQuota>
  readonly limitRanges: ObjectTable<LimitRange>
  readonly priorityClasses: ObjectTable<PriorityClass>
  readonly configMaps: ObjectTable<ConfigMap>
  readonly secrets: ObjectTable<Secret>
  readonly persistentVolumeClaims: ObjectTable<PersistentVolumeClaim>
  /** This table and the following ones are filled by `lazy-reflectors.ts`, and `isListed` ignores them. */
  readonly definitions: ObjectTable<CustomResourceDefinition>
  /** The objects of all custom kinds, by `typedKeyOf`. */
  readonly customObjects: ObjectTable
  /** ServiceAccounts, RBAC objects, admission policies and webhooks, by `typedKeyOf`. */
  readonly policyObjects: ObjectTable
  readonly persistentVolumes: ObjectTable<PersistentVolume>
  readonly volumeAttachments: ObjectTable<VolumeAttachment>
  readonly storageClasses: ObjectTable<StorageClass>
  readonly csiDrivers: ObjectTable<CSIDriver>
  /** The objects of the remaining kinds, by `typedKeyOf`. Empty until `reflectOtherKinds`. */
  readonly otherObjects: ObjectTable
}

/** The page's informer cache. */
export interface ClusterStore extends ClusterTables {
  /** The kinds whose tables may be incomplete. Read it with `accessTo`. */
  readonly access: AccessSource
  /** The kinds whose first list is in their table, or returned 404, by `accessKeyOf`. */
  readonly listedKinds: Derived<readonly string[]>
  readonly reflectors: ReflectorFactory
  /** Whether every table has its first list, unless its kind is forbidden or not served. */
  isListed(): boolean
  /** Starts the lazy reflectors, and publishes what all have delivered without the usual delay. */
  flush(): Promise<void>
  close(): void
}

export type ReflectorTarget<T extends KubeObject> = Pick<
  ReflectorOptions<T>,
  'resource' | 'only' | 'sink' | 'onHealth'
>

/** Starts the reflectors of one cluster, like client-go's `SharedInformerFactory`. */
export interface ReflectorFactory {
  reflect<T extends KubeObject>(target: ReflectorTarget<T>): { close(): void }
  readonly access: AccessSource
  /** Starts listing a kind whose access is `skipped`. Undefined if no kind is ever skipped. */
  readonly load?: (kind: GroupKind) => void
  /** Undefined if an equal UID and resourceVersion always mean an equal object. */
  readonly isSameObject?: (a: KubeObject, b: KubeObject) => boolean
}

/** Lists and watches the simulator's resources. The first lists wait for the boot. */
export function openClusterStore(client: EngineClient, lab: LabStore): ClusterStore {
  const ready = waitForBoot(lab)
  return createClusterStore(simulatorReflectors(client, lab, ready), ready)
}

export function simulatorReflectors(
  client: EngineClient,
  lab: LabStore,
  ready?: Promise<void>,
): ReflectorFactory {
  const engine = relistAfterRestore(client.transport, lab)
  const transport: Transport = {
    send: async <T>(request: ApiRequest) => {
      await ready
      return engine.send<T>(request)
    },
    watch: (request, sink) => engine.watch(request, sink),
    connect: (request, onFrame) => engine.connect(request, onFrame),
  }
  return {
    reflect: (target) => reflectWithLastKnown({ ...target, transport, schedule }, client.lab, lab),
    access: new MutableSource({}),
  }
}

/** Fills the tables through `source`. The lazy tables wait for `ready`. */
export function createClusterStore(
  source: ReflectorFactory,
  ready?: Promise<unknown>,
): ClusterStore {
  const { factory, listed } = trackLists(source, () => onPending())
  const listedKinds = new MutableSource<readonly string[]>([])
  const tables = new Map<string, ObjectTable>()
  const reflectors: { close(): void }[] = []
  const notifier = new BatchedNotifier(schedule)
  const access = new MutableSource<AccessByKind>({})
  let cancelFlush: (() => void) | undefined
  let flushedMs: number | undefined

  const flush = () => {
    cancelFlush?.()
    cancelFlush = undefined
    flushedMs = performance.now()
    const all = [...tables.values(), ...Object.values(lazyTables)]
    const listeners = all.flatMap((table) => table.flush())
    // A kind must not count as listed before its table has the objects.
    access.set(factory.access.get())
    listedKinds.set([...listed.values()])
    notifier.notify(listeners)
  }
  const onPending = () => {
    cancelFlush ??= schedule(flush, nextRefreshDelay(flushedMs))
  }
  const createTable = <T extends KubeObject>(key: (object: T) => string = keyOf) =>
    new ObjectTable<T>(onPending, key, factory.isSameObject)
  const watchResource = <T extends KubeObject>(resource: ResourceRef<T>): ObjectTable<T> => {
    const table = createTable<T>()
    tables.set(accessKeyOf(resource), table as unknown as ObjectTable)
    reflectors.push(factory.reflect({ resource, sink: table }))
    return table
  }

  const lazyTables = {
    definitions: createTable<CustomResourceDefinition>(),
    customObjects: createTable(typedKeyOf),
    policyObjects: createTable(typedKeyOf),
    persistentVolumes: createTable<PersistentVolume>(),
    volumeAttachments: createTable<VolumeAttachment>(),
    storageClasses: createTable<StorageClass>(),
    csiDrivers: createTable<CSIDriver>(),
    otherObjects: createTable(typedKeyOf),
  }
  const lazyReflectors = Promise.resolve(ready)
    .then(() => import('./lazy-reflectors'))
    .then(
      ({ reflectLazily }) => reflectLazily(factory, lazyTables),
      () => undefined,
    )

  const unsubscribe = factory.access.subscribe(onPending)

  const store: ClusterStore = {
    ...lazyTables,
    nodes: watchResource(NODES),
    pods: watchResource(PODS),
    services: watchResource(SERVICES),
    endpointSlices: watchResource(ENDPOINTSLICES),
    deployments: watchResource(DEPLOYMENTS),
    replicaSets: watchResource(REPLICASETS),
    statefulSets: watchResource(STATEFULSETS),
    daemonSets: watchResource(DAEMONSETS),
    jobs: watchResource(JOBS),
    cronJobs: watchResource(CRONJOBS),
    events: watchResource(EVENTS),
    namespaces: watchResource(NAMESPACES),
    leases: watchResource(LEASES),
    ingresses: watchResource(INGRESSES),
    gateways: watchResource(GATEWAYS),
    httpRoutes: watchResource(HTTPROUTES),
    grpcRoutes: watchResource(GRPCROUTES),
    replicationControllers: watchResource(REPLICATIONCONTROLLERS),
    horizontalPodAutoscalers: watchResource(HORIZONTALPODAUTOSCALERS),
    podDisruptionBudgets: watchResource(PODDISRUPTIONBUDGETS),
    networkPolicies: watchResource(NETWORKPOLICIES),
    resourceQuotas: watchResource(RESOURCEQUOTAS),
    limitRanges: watchResource(LIMITRANGES),
    priorityClasses: watchResource(PRIORITYCLASSES),
    configMaps: watchResource(CONFIGMAPS),
    secrets: watchResource(SECRETS),
    persistentVolumeClaims: watchResource(PERSISTENTVOLUMECLAIMS),
    access,
    listedKinds,
    reflectors: factory,
    isListed: () => [...tables.keys()].every((kind) => listedKinds.get().includes(kind)),
    async flush() {
      await lazyReflectors
      // The first flush publishes the CRDs, which starts the reflectors of their kinds.
      flush()
      flush()
    },
    close() {
      unsubscribe()
      removeNameSource()
      cancelFlush?.()
      notifier.close()
      for (const reflector of reflectors) reflector.close()
      void lazyReflectors.then((started) => started?.close())
    },
  }
  const removeNameSource = addNameSource(objectNameSource(store))
  // The tables of a recorded moment are full already, and the first render needs them.
  if (cancelFlush) flush()
  access.set(factory.access.get())
  return store
}
