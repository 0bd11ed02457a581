// Finds why a pod ended, or why its container did.
import type { Node, Pod, Taint } from '../../api/generated/core-v1'
import { readyCondition } from '../../api/machinery/conditions'
import { controllerOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { noExecuteTaints, taintText, toleratedSeconds } from '../../api/workloads/toleration'
import { type ContainerDetail, writeOf } from '../../client/causes'
import type { Happening, Reasons } from '../../lab/explanations/effect'
import { durationText } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { ownerDeletionOf, type Steps, searchCauses, workloadOf } from './cause-search'
import { demandOf } from './pod-starts'

export interface PodWrite {
  readonly before: Pod | undefined
  readonly after: Pod | undefined
  readonly step: CauseStep
}

const ended = (reason: Reasons['ended'], detail = ''): Happening<'ended'> => ({
  type: 'ended',
  reason,
  detail,
})

const reasonsByDeleter: ReadonlyMap<string, Reasons['ended']> = new Map([
  ['garbage-collector-controller', 'ownerGone'],
  ['namespace-controller', 'namespaceGone'],
  ['pod-garbage-collector-controller', 'nodeGone'],
  ['job-controller', 'jobStopped'],
])

/** Undefined unless the write ends an active pod. `node` is the pod's, if it exists. */
export function podEndOf(
  { before, after, step }: PodWrite,
  steps: Steps,
  node: Node | undefined,
): Happening<'ended'> | undefined {
  if (!before || !isPodActive(before) || (after && isPodActive(after))) return undefined
  const { actor, verb } = step
  const known = reasonsByDeleter.get(actor)
  if (known === 'ownerGone' && !ownerDeletionOf(step, steps)) return ended(known, 'missing')
  if (known) return ended(known)
  if (after && !after.metadata.deletionTimestamp) return kubeletEnd(after)
  if (verb === 'evict') return ended('evicted')
  if (actor === 'taint-eviction-controller') return taintEnd(before, node)
  if (actor.startsWith('kube-scheduler')) return ended('preempted', preemptorOf(step, steps))
  const owner = controllerOf(before)
    ?.kind.toLowerCase()
    .replace(/controller$/, '')
  if (step.pod || !owner || !actor.startsWith(owner)) return ended('deleted')
  const demand = demandOf(step, steps)
  return ended(demand === 'template' || demand === 'node' ? demand : 'count')
}

function kubeletEnd({ status }: Pod): Happening<'ended'> {
  const { phase, reason, message = '', containerStatuses = [] } = status
  if (reason === 'Terminated') return ended('shutdown')
  // A pod that the kubelet rejects at admission also has the reason `Evicted`, but isn't an eviction.
  if (reason === 'Evicted' && !message.startsWith('Pod was rejected')) {
    const [, resource] = /^The node was low on resource: ([\w-]+)/.exec(message) ?? []
    if (!resource) return ended('storageLimit')
    return ended('pressure', resource === 'ephemeral-storage' ? 'disk space' : resource)
  }
  if (phase === 'Succeeded') return ended('succeeded')
  const exit = containerStatuses.find(({ state }) => state?.terminated?.exitCode)?.state?.terminated
  const how = exit?.reason === 'Error' ? `exit code ${exit.exitCode}` : exit?.reason
  return ended('failed', reason ?? how ?? 'Error')
}

function taintEnd(pod: Pod, node: Node | undefined): Happening<'ended'> {
  const limitOf = (taint: Taint) => toleratedSeconds([taint], pod.spec.tolerations)
  const [taint] = noExecuteTaints(node).toSorted((a, b) => limitOf(a) - limitOf(b))
  if (!taint) return ended('evicted')
  const isLost = /^node\.kubernetes\.io\/(unreachable|not-ready)$/.test(taint.key)
  if (isLost && readyCondition(node)?.status !== 'True')
    return ended('nodeLost', durationText(seconds(limitOf(taint))))
  return ended(limitOf(taint) > 0 ? 'tolerationOver' : 'taint', taintText(taint))
}

const preemptorOf = (step: CauseStep, steps: Steps): string | undefined =>
  searchCauses(steps, step, (cause) => {
    const pod = writeOf(cause)?.after as Pod | undefined
    return pod?.kind === 'Pod' && !pod.spec.nodeName ? workloadOf(pod).name : undefined
  })

/** Returns why a container's run ended. `probe` is the one for which the kubelet killed it, if any. */
export function containerEndOf(
  { reason, exitCode, oom }: Pick<ContainerDetail, 'reason' | 'exitCode' | 'oom'>,
  probe: string | undefined,
): Happening<'restarted'> {
  if (reason === 'OOMKilled') return { type: 'restarted', reason: 'memory', detail: oom ?? '' }
  if (probe) return { type: 'restarted', reason: 'probe', detail: probe }
  return { type: 'restarted', reason: 'exit', detail: `${exitCode}` }
}
