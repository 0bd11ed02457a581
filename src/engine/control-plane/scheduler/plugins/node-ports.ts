import { hostPortsConflict } from '../../../api/workloads/host-ports'
import type { Rejection, SchedulerPlugin } from '../framework'

const rejection: Rejection = {
  plugin: 'NodePorts',
  reasons: ["node(s) didn't have free ports for the requested pod ports"],
  unresolvable: false,
}

/**
 * kube-scheduler's NodePorts plugin. Rejects nodes on which one of the pod's host ports is in use.
 */
export const nodePorts: SchedulerPlugin = {
  name: 'NodePorts',
  events: ['NodeAdd', 'AssignedPodDelete'],
  filterStep({ hostPorts }) {
    if (hostPorts.length === 0) return undefined
    return {
      reject(node) {
        for (const used of node.hostPorts.keys()) {
          if (hostPorts.some((port) => hostPortsConflict(port, used))) return rejection
        }
        return undefined
      },
    }
  },
}
