import type { Deployment } from '#engine/api/generated/apps-v1'
import type { ConfigMap, Pod, Service } from '#engine/api/generated/core-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { resolveServiceHost } from '#engine/api/networking/service-host'
import { type KubeObject, keyOf } from '#engine/api/object'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { workloadOf } from '#engine/import-export/remedies/obstacle'
import { type Behavior, behaviorAnnotation, parseBehavior } from '#engine/lab/calls/behavior'
import type { AppTables, ObjectLookup } from '#engine/lab/entrances/entrances'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { groupBy } from '#engine/std/group-by'
import type { WorkloadId } from '../report'

/** A cluster's objects at one instant. */
export class AppObjects implements AppTables {
  readonly services: ObjectLookup<Service>
  readonly deployments: ObjectLookup<Deployment>
  readonly ingresses: ObjectLookup<Ingress>
  readonly pods: ObjectLookup<Pod>
  readonly configMaps: ObjectLookup<ConfigMap>
  readonly #byKind: ReadonlyMap<string | undefined, readonly KubeObject[]>

  constructor(objects: readonly KubeObject[]) {
    this.#byKind = groupBy(objects, ({ kind }) => kind)
    this.services = this.table('Service')
    this.deployments = this.table('Deployment')
    this.ingresses = this.table('Ingress')
    this.pods = this.table('Pod')
    this.configMaps = this.table('ConfigMap')
  }

  table<T extends KubeObject>(kind: string): ObjectLookup<T> {
    const all = (this.#byKind.get(kind) ?? []) as readonly T[]
    const byKey = new Map(all.map((object) => [keyOf(object), object]))
    return { all: () => all, get: (key) => byKey.get(key) }
  }

  /** Returns the app's pods that are meant to keep running. */
  appPods(): readonly Pod[] {
    return this.pods.all().filter((pod) => {
      const { namespace, deletionTimestamp } = pod.metadata
      if (isSystemNamespace(namespace) || deletionTimestamp) return false
      return !isPodTerminal(pod) && workloadOf(pod).kind !== 'Job'
    })
  }

  /** Returns the Service that a pod in `namespace` means by a host such as `db` or `db-0.db.shop`. */
  serviceAt(host: string, namespace: string): Service | undefined {
    return resolveServiceHost(host, namespace)
      .map((one) => this.services.get(`${one.namespace}/${one.name}`))
      .find(Boolean)
  }
}

export function workloadIdOf(pod: Pod): WorkloadId {
  const { kind, name } = workloadOf(pod)
  return `${pod.metadata.namespace}/${kind}/${name}`
}

export const behaviorOf = ({ metadata }: Pod): Behavior =>
  parseBehavior(metadata.annotations?.[behaviorAnnotation] ?? '').behavior
