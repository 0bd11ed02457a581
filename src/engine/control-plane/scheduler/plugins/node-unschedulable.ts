import { tolerates } from '../../../api/workloads/toleration'
import type { Rejection, SchedulerPlugin } from '../framework'

const unschedulableTaint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }

const rejection: Rejection = {
  plugin: 'NodeUnschedulable',
  reasons: ['node(s) were unschedulable'],
  unresolvable: true,
}

/**
 * kube-scheduler's NodeUnschedulable plugin. Rejects cordoned nodes, unless the pod tolerates the
 * `unschedulable` taint.
 */
export const nodeUnschedulable: SchedulerPlugin = {
  name: 'NodeUnschedulable',
  events: ['NodeAdd', 'NodeUnschedulable'],
  filterStep({ pod }) {
    if (pod.spec.tolerations?.some((t) => tolerates(t, unschedulableTaint))) return undefined
    return { reject: ({ unschedulable }) => (unschedulable ? rejection : undefined) }
  },
  queueingHint: (_, change) => !('node' in change) || !change.node.spec.unschedulable,
}
