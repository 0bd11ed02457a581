import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../api/generated/apps-v1'
import type { CronJob, Job } from '../../api/generated/batch-v1'
import type { Lease } from '../../api/generated/coordination-v1'
import type { Event, Namespace, Node, Pod, Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import type { Gateway, GRPCRoute, HTTPRoute } from '../../api/generated/gateway-v1'
import type { Ingress } from '../../api/generated/networking-v1'
import type { KubeObject, ResourceRef } from '../../api/object'
import {
  CRONJOBS,
  DAEMONSETS,
  DEPLOYMENTS,
  ENDPOINTSLICES,
  EVENTS,
  GATEWAYS,
  GRPCROUTES,
  HTTPROUTES,
  INGRESSES,
  JOBS,
  LEASES,
  NAMESPACES,
  NODES,
  PODS,
  REPLICASETS,
  SERVICES,
  STATEFULSETS,
} from '../../api/resources'
import type { ApiRequest } from '../../client/request'
import type { Transport } from '../../client/transport'
import { BatchedNotifier } from './batched-notifier'
import { reflect } from './reflector'
import { untilNextLook } from './refresh-rate'
import { ObjectTable } from './table'

/** The page's informer cache: one table per kind, updated only by list and watch. */
export interface ClusterStore {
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
  close(): void
}

function later(action: () => void, milliseconds: number): () => void {
  const timer = setTimeout(action, milliseconds)
  return () => clearTimeout(timer)
}

/** Lists and watches the resources that the page shows. The first lists wait for `ready`. */
export function openClusterStore(engine: Transport, begins?: Promise<void>): ClusterStore {
  const tables: ObjectTable[] = []
  const reflectors: { close(): void }[] = []
  const telling = new BatchedNotifier(later)
  const transport: Transport = {
    send: async <T>(request: ApiRequest) => {
      await begins
      return engine.send<T>(request)
    },
    watch: (request, sink) => engine.watch(request, sink),
    connect: (request, hear) => engine.connect(request, hear),
  }
  let cancelFlush: (() => void) | undefined
  let flushedMs: number | undefined

  const flush = () => {
    cancelFlush = undefined
    flushedMs = performance.now()
    telling.tell(tables.flatMap((table) => table.flush()))
  }
  const onPending = () => {
    cancelFlush ??= later(flush, untilNextLook(flushedMs))
  }
  const follow = <T extends KubeObject>(resource: ResourceRef<T>): ObjectTable<T> => {
    const table = new ObjectTable<T>(onPending)
    tables.push(table as unknown as ObjectTable)
    reflectors.push(reflect({ transport, resource, sink: table, later }))
    return table
  }

  return {
    nodes: follow(NODES),
    pods: follow(PODS),
    services: follow(SERVICES),
    endpointSlices: follow(ENDPOINTSLICES),
    deployments: follow(DEPLOYMENTS),
    replicaSets: follow(REPLICASETS),
    statefulSets: follow(STATEFULSETS),
    daemonSets: follow(DAEMONSETS),
    jobs: follow(JOBS),
    cronJobs: follow(CRONJOBS),
    events: follow(EVENTS),
    namespaces: follow(NAMESPACES),
    leases: follow(LEASES),
    ingresses: follow(INGRESSES),
    gateways: follow(GATEWAYS),
    httpRoutes: follow(HTTPROUTES),
    grpcRoutes: follow(GRPCROUTES),
    close() {
      cancelFlush?.()
      telling.close()
      for (const reflector of reflectors) reflector.close()
    },
  }
}
