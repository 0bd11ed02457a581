import type { SchedulerPlugin } from '../framework'

const reasons = ["node(s) didn't match the requested node name"]

/** kube-scheduler's NodeName plugin. If a pod has `spec.nodeName`, rejects all other nodes. */
export const nodeName: SchedulerPlugin = {
  name: 'NodeName',
  events: ['NodeAdd'],
  filterStep({ pod }) {
    const { nodeName: requested } = pod.spec
    if (!requested) return undefined
    const rejection = { plugin: 'NodeName', reasons, unresolvable: true }
    return { reject: ({ name }) => (name === requested ? undefined : rejection) }
  },
}
