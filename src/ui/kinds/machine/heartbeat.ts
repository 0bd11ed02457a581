// Whether a kubelet's heartbeats, the renewals of its Node's Lease, arrive in etcd.

import { quorumOf } from '#engine/lab/quorum'
import type { LabState, MachineState } from '#engine/lab/state'
import { nodeComponentStatus } from './components'
import type { MachineView } from './state'

/**
 * - `stopped`: the kubelet sends none, or they don't reach the control plane.
 * - `failing`: the kubelet sends them, but the control plane can't store them.
 */
export type Heartbeat = 'arriving' | 'stopped' | 'failing'

/** Returns whether an API server behind the load balancer can write to etcd. */
export function storesHeartbeats(lab: LabState): boolean {
  const hasBalancer = lab.machines.some(({ role }) => role === 'load-balancer')
  const hasTarget = !hasBalancer || lab.apiTargets?.some(({ isHealthy }) => isHealthy) === true
  return hasTarget && quorumOf(lab).holds && !lab.etcd.some(({ isOutOfSpace }) => isOutOfSpace)
}

export interface HeartbeatFacts {
  readonly isStored: boolean
  /** The machines whose heartbeats the node lifecycle controller is about to miss. */
  readonly overdue: readonly string[]
}

/**
 * Returns the state of a machine's heartbeat. Without `facts`, it uses only the power and the Node's
 * status. Undefined if the machine has no Node.
 */
export function heartbeatOf(
  machine: MachineState,
  { physical, ready }: MachineView,
  facts: HeartbeatFacts | undefined,
): Heartbeat | undefined {
  if (ready === 'missing') return undefined
  if (physical === 'off' || physical === 'cut-off') return 'stopped'
  if (facts && nodeComponentStatus(machine, 'kubelet').state === 'down') return 'stopped'
  if (facts && !facts.isStored) return 'failing'
  return ready === 'Unknown' || facts?.overdue.includes(machine.id) ? 'stopped' : 'arriving'
}
