// Decides which nodes run a DaemonSet's pods, and computes its status. Upstream's
// `podsShouldBeOnNode` and `updateDaemonSetStatus`.
import type { DaemonSet, DaemonSetStatus } from '../../../api/generated/apps-v1'
import type { Node, Pod, PodSpec } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { DAEMONSETS } from '../../../api/resources'
import { daemonSpec, placement } from '../../../api/workloads/daemon-placement'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { Micros } from '../../../sim/time'
import { controllerRef } from '../owners'
import { isPodAvailable } from '../pod-state'
import type { SettledPods } from './settled-nodes'

export const hashLabel = 'controller-revision-hash'
const generationLabel = 'pod-template-generation'
export const generationAnnotation = 'deprecated.daemonset.template.generation'

/**
 * Builds the daemon pod for a node. Required node affinity pins the pod to that node, and the
 * default scheduler binds it.
 */
export function daemonPod(ds: DaemonSet, spec: PodSpec, node: string, hash: string): object {
  const { labels, annotations, finalizers } = ds.spec.template.metadata ?? {}
  const generation = ds.metadata.annotations?.[generationAnnotation]
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }]
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${ds.metadata.name}-`,
      namespace: ds.metadata.namespace,
      labels: {
        ...labels,
        ...(generation && { [generationLabel]: generation }),
        [hashLabel]: hash,
      },
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [controllerRef(DAEMONSETS, ds)],
    },
    spec: {
      ...spec,
      affinity: {
        ...spec.affinity,
        nodeAffinity: {
          ...spec.affinity?.nodeAffinity,
          requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] },
        },
      },
    },
  }
}

/**
 * Returns the node that a daemon pod is bound to or pinned to by affinity, or '' if there is none.
 */
export function targetNode(pod: Pod): string {
  if (pod.spec.nodeName) return pod.spec.nodeName
  const terms =
    pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
      ?.nodeSelectorTerms ?? []
  for (const { matchFields = [] } of terms) {
    for (const { key, operator, values = [] } of matchFields) {
      if (key === 'metadata.name' && operator === 'In' && values.length === 1)
        return values[0] ?? ''
    }
  }
  return ''
}

/**
 * Whether an added or updated node requires a sync of the DaemonSet. `hasPod` is true if one of its
 * pods is bound to the node. A sync is also required if the placement differs from that of
 * `before`, or if the DaemonSet has misscheduled pods, because this node's pod may be one of them.
 */
export function nodeChangeNeedsSync(
  node: Node,
  ds: DaemonSet,
  hasPod: boolean,
  before?: Node,
): boolean {
  const spec = daemonSpec(ds)
  const current = placement(spec, node)
  if (before && placement(spec, before) !== current) return true
  const { shouldRun, shouldContinueRunning } = current
  if (!hasPod) return shouldRun
  return !shouldContinueRunning || (ds.status?.numberMisscheduled ?? 0) > 0
}

export interface DaemonView {
  readonly ds: DaemonSet
  readonly spec: PodSpec
  /** Pod counts for the settled nodes, which need no work and are left out of `nodes`. */
  readonly settled: SettledPods
  readonly nodes: readonly Node[]
  /** The DaemonSet's pods, by target node. */
  readonly pods: ReadonlyMap<string, readonly Pod[]>
  readonly hash: string
  readonly wall: Micros
}

/**
 * Whether a node needs no work until it or its pod changes: it is either eligible and has an
 * up-to-date pod, or ineligible and has none.
 */
export function isSettled(
  { ds, spec, hash, wall }: Pick<DaemonView, 'ds' | 'spec' | 'hash' | 'wall'>,
  node: Node | undefined,
  pod: Pod | undefined,
): boolean {
  const shouldRun = node !== undefined && placement(spec, node).shouldRun
  if (!shouldRun || !pod) return !shouldRun && !pod
  if (!isNotDeleted(pod) || isPodTerminal(pod) || !isPodUpdated(ds, pod, hash)) return false
  return !isReady(pod) || isPodAvailable(pod, ds.spec.minReadySeconds ?? 0, wall)
}

export interface DaemonPlan {
  readonly create: readonly string[]
  readonly remove: readonly Pod[]
  readonly failed: readonly Pod[]
  readonly succeeded: readonly Pod[]
}

/**
 * Plans one pod on every eligible node and none elsewhere, replacing terminal pods (CM5). With
 * `surge`, an old pod may run next to an updated one.
 */
export function planPlacement(view: DaemonView, surge: boolean): DaemonPlan {
  const { spec, nodes, pods } = view
  const create: string[] = []
  const remove: Pod[] = []
  const failed: Pod[] = []
  const succeeded: Pod[] = []
  let nodesWithPods = 0
  for (const node of nodes) {
    const { name } = node.metadata
    const podsOnNode = pods.get(name) ?? noPods
    if (podsOnNode.length > 0) nodesWithPods++
    const { shouldRun, shouldContinueRunning } = placement(spec, node)
    if (!shouldContinueRunning) remove.push(...podsOnNode.filter(isNotDeleted))
    else if (podsOnNode.length === 0) {
      if (shouldRun) create.push(name)
    } else {
      const running: Pod[] = []
      for (const pod of podsOnNode.filter(isNotDeleted)) {
        if (pod.status?.phase === 'Failed') failed.push(pod)
        else if (pod.status?.phase === 'Succeeded') succeeded.push(pod)
        else running.push(pod)
      }
      running.sort(oldestFirst)
      if (!surge) remove.push(...running.slice(1))
      else if (running.length > 0) remove.push(...excessSurgePods(view, running))
      else if (shouldRun) create.push(name)
    }
  }
  if (nodesWithPods === pods.size) return { create, remove, failed, succeeded }
  const nodeNames = new Set(nodes.map(({ metadata }) => metadata.name))
  for (const [name, stranded] of pods) {
    if (nodeNames.has(name)) continue
    remove.push(...stranded.filter((pod) => !pod.spec.nodeName && isNotDeleted(pod)))
  }
  return { create, remove, failed, succeeded }
}

/**
 * Returns the pods to delete on a node when surge is allowed: all but the oldest old pod and the
 * oldest updated pod. The old pod is also deleted if it is not ready, or once the updated pod is
 * available.
 */
function excessSurgePods({ ds, hash, wall }: DaemonView, running: readonly Pod[]): readonly Pod[] {
  const old = running.find((pod) => !isPodUpdated(ds, pod, hash))
  const updated = running.find((pod) => isPodUpdated(ds, pod, hash))
  const excess = running.filter((pod) => pod !== old && pod !== updated)
  if (!old || !updated) return excess
  const isReplaced = isPodAvailable(updated, ds.spec.minReadySeconds ?? 0, wall)
  return isReady(old) && !isReplaced ? excess : [...excess, old]
}

export const isNotDeleted = (pod: Pod): boolean => !pod.metadata.deletionTimestamp

const noPods: readonly Pod[] = []

function oldestOf(pods: readonly Pod[]): Pod | undefined {
  let oldest = pods[0]
  for (let i = 1; i < pods.length; i++) {
    const pod = pods[i] as Pod
    if (oldest && oldestFirst(pod, oldest) < 0) oldest = pod
  }
  return oldest
}

function oldestFirst(a: Pod, b: Pod): number {
  const [x, y] = [a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? '']
  if (!!a.spec.nodeName !== !!b.spec.nodeName) return a.spec.nodeName ? -1 : 1
  if (x !== y) return x < y ? -1 : 1
  return a.metadata.name < b.metadata.name ? -1 : 1
}

/** Whether the pod was created from the DaemonSet's current template. */
export function isPodUpdated(ds: DaemonSet, { metadata }: Pod, hash: string): boolean {
  const generation = ds.metadata.annotations?.[generationAnnotation]
  const isSame = generation !== undefined && metadata.labels?.[generationLabel] === generation
  return isSame || metadata.labels?.[hashLabel] === hash
}

export function daemonStatus(view: DaemonView, observed: boolean): DaemonSetStatus {
  const { ds, spec, settled, nodes, pods, hash, wall } = view
  const minReady = ds.spec.minReadySeconds ?? 0
  let desired = settled.pods
  let current = settled.pods
  let updated = settled.pods
  let ready = settled.ready
  let available = settled.ready
  let misscheduled = 0
  for (const node of nodes) {
    const oldest = oldestOf(pods.get(node.metadata.name) ?? noPods)
    if (!placement(spec, node).shouldRun) {
      if (oldest) misscheduled++
      continue
    }
    desired++
    if (!oldest) continue
    current++
    if (isPodUpdated(ds, oldest, hash)) updated++
    if (!isReady(oldest)) continue
    ready++
    if (minReady === 0 || isPodAvailable(oldest, minReady, wall)) available++
  }
  const generation = observed ? ds.metadata.generation : ds.status?.observedGeneration
  const { collisionCount, conditions } = ds.status ?? {}
  return {
    currentNumberScheduled: current,
    numberMisscheduled: misscheduled,
    desiredNumberScheduled: desired,
    numberReady: ready,
    ...(generation && { observedGeneration: generation }),
    ...(updated > 0 && { updatedNumberScheduled: updated }),
    ...(available > 0 && { numberAvailable: available }),
    ...(desired > available && { numberUnavailable: desired - available }),
    ...(collisionCount !== undefined && { collisionCount }),
    ...(conditions && { conditions }),
  }
}
