// The hue that a workload shares with its pods, its Services and their wires. `data-hue` on an
// element sets `--hue` and `--hue-soft`; a canvas uses `hueColors`.
import { useSyncExternalStore } from 'react'
import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { Labels } from '#engine/api/machinery/selectors'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import { fnv1a32 } from '#engine/std/hash'
import type { ClusterTables } from '../../session/objects/cluster-store'
import { useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'
import { HUE_COUNT, OWNERLESS_HUE } from '../../session/view/palette'
import { isSystemNamespace } from '../objects/system-namespaces'
import { workloadNameOf } from '../pod/names'

/** Hues by `namespace/name`. An object without an entry is neutral, which is hue 0. */
export type HueMap = { readonly [key: string]: number }

export interface Hues {
  /** Also has bare pods, and the ReplicaSets and Jobs of workloads. */
  readonly workloads: HueMap
  /** A Service has the hue of the oldest workload that it selects, or else that of bare pods. */
  readonly services: HueMap
}

export interface HueWorkload {
  readonly namespace: string
  readonly name: string
  readonly createdAt: string
  readonly labels?: Labels
  /** The Deployment or CronJob whose hue it shares. Undefined if it has its own hue. */
  readonly parent?: string
  /** True for a pod without a controller. */
  readonly isOwnerless?: boolean
}

/** A name hashes to one of the first hues. The others are less distinct, so they are used last. */
const PREFERRED_HUES = 3

/**
 * Gives each workload the hue of its name, or the least used hue if an older workload has that one.
 * A workload keeps its `previous` hue, so no other workload's arrival or deletion changes it.
 */
export function assignHues(
  workloads: readonly HueWorkload[],
  services: readonly Service[],
  previous: HueMap = {},
): Hues {
  const oldestFirst = workloads
    .filter(({ namespace }) => !isSystemNamespace(namespace))
    .map((workload) => ({ ...workload, key: `${workload.namespace}/${workload.name}` }))
    .sort((a, b) => (a.createdAt + a.key < b.createdAt + b.key ? -1 : 1))
    .sort((a, b) => Number(a.isOwnerless ?? false) - Number(b.isOwnerless ?? false))
  const hues: { [key: string]: number } = {}
  const uses = Array<number>(HUE_COUNT).fill(0)
  const assign = (key: string, hue: number | undefined) => {
    if (hue === undefined || key in hues) return
    hues[key] = hue
    uses[hue - 1]! += 1
  }
  const roots = oldestFirst.filter(
    ({ parent, isOwnerless }) => parent === undefined && !isOwnerless,
  )
  for (const { key } of roots) if (previous[key] !== OWNERLESS_HUE) assign(key, previous[key])
  for (const { key } of roots) {
    const [preferred, fewest] = [fnv1a32(key) % PREFERRED_HUES, Math.min(...uses)]
    assign(key, 1 + (uses[preferred] === fewest ? preferred : uses.indexOf(fewest)))
  }
  for (const { key, namespace, parent } of oldestFirst) {
    if (parent !== undefined) assign(key, hues[`${namespace}/${parent}`])
  }
  for (const { key, isOwnerless } of oldestFirst) if (isOwnerless) hues[key] ??= OWNERLESS_HUE
  const serviceHues = services.flatMap((service) => {
    const selected = oldestFirst.find((workload) => serviceSelects(service, workload))
    return selected ? [[keyOf(service), hues[selected.key] ?? 0]] : []
  })
  return { workloads: hues, services: Object.fromEntries(serviceHues) }
}

function hueWorkload(object: KubeObject, labels: Labels | undefined): HueWorkload {
  const { namespace = '', name, creationTimestamp: createdAt = '' } = object.metadata
  const owner = controllerOf(object)
  const parent = owner?.kind === 'Deployment' || owner?.kind === 'CronJob' ? owner.name : undefined
  return { namespace, name, createdAt, labels, parent }
}

/** A ReplicaSet also stands for its Deployment, so that its pods keep their hue if that is deleted. */
function replicaSetWorkloads(set: ReplicaSet): readonly HueWorkload[] {
  const own = hueWorkload(set, set.spec?.template?.metadata?.labels)
  const suffix = `-${set.metadata.labels?.['pod-template-hash']}`
  if (!own.name.endsWith(suffix)) return [own]
  const parent = own.name.slice(0, -suffix.length)
  return [
    { ...own, parent },
    { ...own, name: parent, labels: undefined, parent: undefined },
  ]
}

/** Derives the hues in two steps, so that a change of a status doesn't assign them again. */
function deriveHues(cluster: ClusterTables): Derived<Hues> {
  const { deployments, replicaSets, statefulSets, daemonSets, jobs, cronJobs, pods } = cluster
  const tables = [deployments, statefulSets, daemonSets, jobs]
  const controllers = derive([...tables, replicaSets, cronJobs], () => [
    ...tables.flatMap((table) =>
      table.all().map((object) => hueWorkload(object, object.spec?.template?.metadata?.labels)),
    ),
    ...replicaSets.all().flatMap(replicaSetWorkloads),
    ...cronJobs.all().map((cronJob) => hueWorkload(cronJob, undefined)),
  ])
  const owners = [replicaSets, statefulSets, daemonSets, jobs]
  // These pods have no owner, one of another kind, or one that was just deleted.
  const otherPods = derive([pods, ...owners], () => {
    const known = new Set(
      owners.flatMap((table) => table.all().map(({ metadata }) => metadata.uid)),
    )
    return pods
      .all()
      .filter((pod) => !known.has(controllerOf(pod)?.uid ?? ''))
      .map((pod) => ({
        ...hueWorkload(pod, pod.metadata.labels),
        name: workloadNameOf(pod),
        isOwnerless: isOwnerless(pod),
      }))
  })
  return derive([controllers, otherPods, cluster.services], (previous) => {
    const workloads = [...controllers.get(), ...otherPods.get()]
    return assignHues(workloads, cluster.services.all(), previous?.workloads)
  })
}

/** The session's hues. The value keeps its identity while no hue changes. */
export const huesOf = perSession(({ cluster }) => deriveHues(cluster))

/** Returns a pod's key in `Hues.workloads`. */
export function workloadKeyOf(pod: Pod): string {
  return `${pod.metadata.namespace}/${workloadNameOf(pod)}`
}

/** Whether a pod of the user's has no controller. */
export const isOwnerless = (pod: Pod): boolean =>
  !controllerOf(pod) && !isSystemNamespace(pod.metadata.namespace)

/** A bare pod may have a workload's name, so its hue isn't looked up. */
export const podHue = (hues: HueMap, pod: Pod): number =>
  isOwnerless(pod) ? OWNERLESS_HUE : (hues[workloadKeyOf(pod)] ?? 0)

/** Returns 0 if there is no pod. */
export function usePodHue(pod: Pod | undefined): number {
  const hues = huesOf(useSession())
  return useSyncExternalStore(hues.subscribe, () => (pod ? podHue(hues.get().workloads, pod) : 0))
}

/** Returns the hue of the workload or Service `namespace/name`, or 0 if it is neutral. */
export function useHue(group: keyof Hues, key: string): number {
  const hues = huesOf(useSession())
  return useSyncExternalStore(hues.subscribe, () => hues.get()[group][key] ?? 0)
}
