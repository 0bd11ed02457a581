import type { Deadline } from '../../../api/deadline'
import type { Node, Pod } from '../../../api/generated/core-v1'
import { noExecuteTaints, toleratedSeconds } from '../../../api/machinery/toleration'
import { keyOf } from '../../../api/object'
import { microsOf, SECOND } from '../../base/time'
import type { ObjectTable } from '../../session/objects/table'
import type { LabTimer } from '../kind'
import { podTimer } from '../pod/timers'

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
  const taints = noExecuteTaints(node)
  // Only the taints that a controller adds have a time.
  const since = Math.min(...taints.flatMap(({ timeAdded }) => microsOf(timeAdded, epochMs) ?? []))
  if (!Number.isFinite(since)) return []
  return pods.flatMap((pod) => {
    const at = since + toleratedSeconds(taints, pod.spec?.tolerations) * SECOND
    if (pod.metadata.deletionTimestamp || at === since || !Number.isFinite(at)) return []
    return { type: 'podEviction', machine: node.metadata.name, pod: keyOf(pod), since, at }
  })
}
