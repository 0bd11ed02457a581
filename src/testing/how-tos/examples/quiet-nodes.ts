import type { SchedulerPlugin } from '#engine/control-plane/scheduler/framework'

export const quietNodes: SchedulerPlugin = {
  name: 'QuietNodes',
  events: ['NodeAdd', 'NodeLabel'],
  filterStep({ pod }) {
    if (!pod.metadata.labels?.quiet) return undefined
    const rejection = { plugin: 'QuietNodes', reasons: ['node(s) were noisy'], unresolvable: true }
    return { reject: ({ node }) => (node?.metadata.labels?.quiet ? undefined : rejection) }
  },
}
