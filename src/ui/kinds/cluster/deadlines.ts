import type { Deadline } from '#engine/api/deadline'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { noExecuteTaints } from '#engine/api/workloads/toleration'
import { evictionTime } from '#engine/explain/diagnosis/pods/eviction'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { SECOND } from '../../base/time'
import type { ObjectTable } from '../../session/objects/table'
import type { LabTimer } from '../kind'
import { readyStatusOf } from '../machine/state'
import { podTimer } from '../pod/timers'

/**
 * Whether what the page shows of a machine fits its deadline. A Node that is Ready, or about to be,
 * loses no pods for its health: its taint is going to be removed, or the API's view is frozen.
 */
export function isSupported({ type }: Deadline, node: Node | undefined, entry?: Entry): boolean {
  if (!node || (type !== 'podEviction' && type !== 'nodeTaint')) return true
  const isReturning = entry?.state === 'waiting' && entry.wait?.type === 'boot'
  if (!isReturning && readyStatusOf(node) !== 'True') return true
  return noExecuteTaints(node).some(({ key }) => !key.startsWith('node.kubernetes.io/'))
}

/** Returns the countdown to a deadline. Undefined if it concerns a pod that isn't in `pods`. */
export function deadlineTimer(deadline: Deadline, pods: ObjectTable<Pod>): LabTimer | undefined {
  const { type, machine, since: start, at: end } = deadline
  const machineTimer = (description: string, latest = end): LabTimer => ({
    id: `${type} ${machine} ${description} ${end}`,
    subject: { kind: 'machine', key: machine },
    description,
    startMicros: start,
    endMicros: end,
    latestMicros: latest + SECOND,
  })
  switch (type) {
    case 'nodeNotReady':
      return machineTimer(`${machine} becomes NotReady unless its heartbeat resumes`)
    case 'nodeTaint':
      // A single lost node is tainted at once. Only further ones wait for their turn.
      if (end - start < SECOND) return undefined
      return machineTimer(`${machine} gets the taint that evicts its pods`)
    case 'pressureEnd':
      return machineTimer(`${machine} stops reporting ${deadline.condition}`)
    case 'leaseExpiry':
      return machineTimer(`another ${deadline.lease} can become active`, deadline.latest)
    case 'podEviction': {
      const pod = pods.get(deadline.pod)
      if (!pod) return undefined
      const description = `${pod.metadata.name} is evicted from ${machine}`
      return podTimer(pod, 'toleration', { description, start, end })
    }
  }
}

/**
 * Returns the evictions that follow from a Node's `timeAdded` and its pods' `tolerationSeconds`, for
 * a real cluster, whose controllers publish no deadlines.
 */
export function declaredEvictions(node: Node, pods: readonly Pod[], epochMs: number): Deadline[] {
  return pods.flatMap((pod) => {
    const time = evictionTime(node, pod, epochMs)
    if (!time || time.at === time.since) return []
    return { type: 'podEviction', machine: node.metadata.name, pod: keyOf(pod), ...time }
  })
}
