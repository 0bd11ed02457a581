// Finds the workloads of an app, and which of them visits use.
import { lastApplied } from '#engine/api/apply/last-applied'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { type KubeObject, keyOf } from '#engine/api/object'
import type { Cluster } from '#engine/cluster/cluster'
import { exportManifests } from '#engine/import-export/export/export-manifests'
import { currentValues } from '#engine/import-export/export/user-fields'
import { manifestOf } from '#engine/import-export/manifests/manifest-of'
import { callsAnnotation } from '#engine/lab/calls/annotation'
import { isStandIn } from '#engine/lab/calls/stand-in-images'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { isSideTool } from '#engine/lab/entrances/side-tools'
import type { UserObject } from '#engine/lab/runs/user-objects'
import { callsAround, type Hop } from '#engine/lab/traffic/hops'
import type { RequestCount } from '#engine/lab/traffic/requests'
import { groupBy } from '#engine/std/group-by'
import { nameOf, type ReportManifest, type TestedWorkload, type WorkloadId } from '../report'
import { type AppObjects, workloadIdOf } from './app-objects'

interface Traffic {
  /** The visits of the working app. Their hops leave out the optional calls. */
  readonly successes: readonly TrafficResponse[]
  readonly counts: readonly RequestCount[]
  /** In the copy of a real cluster, every program is a stand-in. */
  readonly isCopy: boolean
}

interface Usage {
  readonly use: TestedWorkload['use']
  readonly ports: Set<number>
  guess: string | undefined
}

/** Returns those that have a ready pod. */
export function findWorkloads(
  cluster: Cluster,
  objects: AppObjects,
  traffic: Traffic,
): readonly TestedWorkload[] {
  const usages = findUsages(objects, traffic)
  const written = cluster.actions.userObjects().objects
  const autoscalers = objects.table<HorizontalPodAutoscaler>('HorizontalPodAutoscaler').all()
  const budgets = objects.table<PodDisruptionBudget>('PodDisruptionBudget').all()
  return [...groupBy(objects.appPods().filter(isReady), workloadIdOf)].map(([id, pods]) => {
    const [namespace = '', kind = '', name = ''] = id.split('/')
    const { use = 'unused', ports = [], guess } = usages.get(id) ?? {}
    const pod = pods[0] as Pod
    const isNear = ({ metadata }: KubeObject) => metadata.namespace === namespace
    const object = objects.table(kind).get(`${namespace}/${name}`)
    const services = objects.services
      .all()
      .filter(
        (one) => pods.some((own) => serviceSelects(one, own.metadata)) && cluster.isServiceUp(one),
      )
    const images = pod.spec.containers.map(({ image = '' }) => image)
    const autoscaler = autoscalers.find(
      (one) => isNear(one) && one.spec.scaleTargetRef.name === name,
    )
    return {
      id,
      kind,
      namespace,
      name,
      object,
      manifest: findManifest(object, written),
      autoscaler: findManifest(autoscaler, written),
      pods: pods.map(({ metadata, spec }) => ({ name: metadata.name, node: spec.nodeName ?? '' })),
      use,
      isMinor: use === 'optional' || (use === 'unused' && isSideTool(name, images)),
      isStandIn: traffic.isCopy || pod.spec.containers.some(isStandIn),
      guess,
      services: services.map(keyOf),
      ports: [...new Set([...ports, ...services.flatMap((one) => targetPortsOf(one, pod))])],
      hasBudget: budgets.some(
        (one) => isNear(one) && selectorMatches(one.spec.selector, pod.metadata.labels),
      ),
    }
  })
}

function targetPortsOf({ spec: { ports = [] } }: Service, { spec }: Pod): readonly number[] {
  const declared = spec.containers.flatMap((container) => container.ports ?? [])
  return ports.flatMap(({ protocol, targetPort }) => {
    if (protocol !== 'TCP') return []
    if (typeof targetPort === 'number') return targetPort
    return declared.find(({ name }) => name === targetPort)?.containerPort ?? []
  })
}

/** Undefined unless the user created the object. Its fields have their current values. */
function findManifest(
  live: KubeObject | undefined,
  written: readonly UserObject[],
): ReportManifest | undefined {
  const source = written.find((one) => one.live.metadata.uid === live?.metadata.uid)
  if (!live || !source) return undefined
  const applied = lastApplied(live)
  const object = applied
    ? (currentValues(manifestOf(live), applied) as KubeObject)
    : exportManifests([source]).find(({ kind }) => kind === live.kind)
  const { manager } = live.metadata.managedFields?.find((one) => one.operation === 'Apply') ?? {}
  return object && { object, manager }
}

function findUsages(objects: AppObjects, { successes, counts, isCopy }: Traffic) {
  const usages = new Map<WorkloadId, Usage>()
  const idOf = (key = '') => {
    const pod = objects.pods.get(key)
    return pod && workloadIdOf(pod)
  }
  const guessOf = (caller: Pod | undefined, host: string, adjective = '') => {
    if (!caller || caller.metadata.annotations?.[callsAnnotation] !== undefined) return undefined
    if (!isCopy && !caller.spec.containers.some(isStandIn)) return undefined
    return `The ${adjective}call from ${nameOf(workloadIdOf(caller))} to ${host} is guessed from its configuration.`
  }
  const guessAt = (hops: readonly Hop[], index: number) =>
    callsAround(hops, index)
      .map((at) => hops[at])
      .map((call) => call?.type === 'call' && guessOf(objects.pods.get(call.pod), call.host))
      .findLast(Boolean) || undefined

  for (const { hops = [] } of successes) {
    for (const [index, hop] of hops.entries()) {
      const id = (hop.type === 'server' || hop.type === 'rule') && idOf(hop.pod)
      if (!id) continue
      const guess = guessAt(hops, index)
      const usage = usages.get(id) ?? { use: 'required', ports: new Set(), guess }
      if (!guess) usage.guess = undefined
      if (hop.type === 'server') usage.ports.add(hop.port)
      usages.set(id, usage)
    }
  }
  // A Map's iterator also visits what the loop adds.
  for (const caller of usages.keys()) {
    for (const { route } of counts) {
      const from = route.caller.replace(/^pod\//, '')
      const id = idOf(route.pod)
      if (!id || usages.has(id) || idOf(from) !== caller) continue
      const guess = guessOf(objects.pods.get(from), nameOf(id), 'optional ')
      usages.set(id, { use: 'optional', ports: new Set(), guess })
    }
  }
  return usages
}
