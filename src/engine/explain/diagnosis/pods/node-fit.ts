// Which nodes could take a pod. The scheduler's message only counts nodes, and may be out of date.

import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Taint,
} from '../../../api/generated/core-v1'
import { controllerOf } from '../../../api/object'
import { claimKeysOf } from '../../../api/storage/claims'
import { isAccessibleFrom } from '../../../api/storage/matching'
import { requestsOf, roomOn, takenPorts, totalRequests } from '../../../api/workloads/node-room'
import { matchesNodeAffinity } from '../../../api/workloads/node-selector'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import { untoleratedTaints } from '../../../api/workloads/toleration'
import { minutes } from '../../../sim/time'
import type { DiagnosisContext } from '../context'
import { nodeTrouble } from '../machines/machines'

/** The taints that Kubernetes and its add-ons put on a Node for a state that can pass. */
const isStateTaint = ({ key }: Taint) =>
  /^node\.(cloudprovider\.)?kubernetes\.io\/|ClusterAutoscaler$/.test(key)

/** Whether the user has set a taint. That excludes taints for a Node's state, and the masters' usual taint. */
export const isUsersTaint = (taint: Taint): boolean =>
  !isStateTaint(taint) && !taint.key.startsWith('node-role.')

/** Undefined unless a taint that the user or kubeadm has set keeps the pod away. */
export const lastingTaint = (node: Node, pod: Pod): Taint | undefined =>
  untoleratedTaints(node, pod).find((taint) => !isStateTaint(taint))

export const stateTaint = (node: Node, pod: Pod): Taint | undefined =>
  untoleratedTaints(node, pod).find(isStateTaint)

/** Returns the nodes whose labels and taints suit a pod, and that reach its volumes. */
export function suitableNodes(context: DiagnosisContext, pod: Pod): readonly Node[] {
  const { objects } = context
  const volumes = claimKeysOf(pod).flatMap((key) => {
    const claim = objects.get<PersistentVolumeClaim>('PersistentVolumeClaim', key)
    return objects.get<PersistentVolume>('PersistentVolume', claim?.spec.volumeName ?? '') ?? []
  })
  return objects
    .list<Node>('Node')
    .filter((node) => matchesNodeAffinity(node, pod.spec) && !lastingTaint(node, pod))
    .filter((node) => volumes.every((volume) => isAccessibleFrom(volume, node)))
}

/** Whether the cluster autoscaler may still add a node. */
export function canGrow({ machinery }: DiagnosisContext): boolean {
  const { api, groups = [] } = machinery?.state.provider ?? {}
  return api !== 'failing' && groups.some(({ size, max }) => size < max)
}

/** Returns the workers that are on their way, and have no Node yet. */
export function newWorkers(context: DiagnosisContext): readonly string[] {
  return (context.machinery?.state.machines ?? [])
    .filter(({ id, role }) => role === 'worker' && !context.node(id))
    .map(({ id }) => id)
    .filter((id) => nodeTrouble(context, id)?.state === 'waiting')
}

/** Whether a node that works, or soon will, suits the replacement of a pod. Its room isn't checked. */
export function hasOtherNode(context: DiagnosisContext, pod: Pod): boolean {
  const works = ({ metadata, spec }: Node) =>
    !spec?.unschedulable && nodeTrouble(context, metadata.name)?.state !== 'stuck'
  if (!context.isListed('Node') || canGrow(context)) return true
  return context.once(newWorkers).length > 0 || suitableNodes(context, pod).some(works)
}

export type Shortage =
  | { readonly port: string }
  /** In thousandths of the resource's unit. */
  | { readonly resource: string; readonly requested: number; readonly free: number }

const usageOf = (_: DiagnosisContext, pods: readonly Pod[]) => totalRequests(pods)

/** A Job's pod that has run for longer isn't expected to make room. */
const jobTimeMax = minutes(10)

function occupantsOf(context: DiagnosisContext, node: string) {
  const all = context.objects.podsOn(node).filter((pod) => !isPodTerminal(pod))
  const staying = all.filter(({ metadata }) => !metadata.deletionTimestamp)
  const isFinishing = (pod: Pod) =>
    controllerOf(pod)?.kind === 'Job' &&
    pod.status?.phase === 'Running' &&
    context.now < context.timeOf(pod.status.startTime) + jobTimeMax
  return { all, staying, lasting: staying.filter((pod) => !isFinishing(pod)) }
}

/** All of a node's pods, those that aren't being deleted, or those of them that aren't a young Job's. */
export type Occupants = keyof ReturnType<typeof occupantsOf>

/** Returns what a node lacks for a pod, if the pods that `beside` selects stay on it. Undefined if it has room. */
export function shortageOn(
  context: DiagnosisContext,
  node: Node,
  { pod, beside }: { readonly pod: Pod; readonly beside: Occupants },
): Shortage | undefined {
  const others = context.once(occupantsOf, node.metadata.name)[beside]
  const [port] = takenPorts(pod, others)
  if (port) return { port }
  const usage = context.once(usageOf, others)
  for (const [resource, requested] of requestsOf(pod)) {
    const { free } = roomOn(node, usage, resource)
    if (requested > free) return { resource, requested, free }
  }
  return undefined
}
