import type { Node } from '#engine/api/generated/core-v1'
import { lacksPodNetwork } from '#engine/api/machinery/conditions'
import type { MachineState } from '#engine/lab/state'
import { pressureOf } from '../load/pressure'
import { reachOf, slowLinkOf } from './reach'
import { isUninitialized } from './state'

interface MachineFacts {
  /** The machine's state. Undefined if the machine was removed and only its Node remains. */
  readonly machine: MachineState | undefined
  readonly machines: readonly MachineState[]
  readonly node: Node | undefined
  /** The status of the Node's Ready condition. Undefined if there is no Node. */
  readonly nodeReady: string | undefined
}

const initialization = 'It gets pods once cloud-controller-manager has initialized it.'
const pressureEnd =
  "The pressure condition outlasts the shortage by the kubelet's transition period."

/**
 * Returns a machine's next steps apart from its timers, including the states that last until the
 * user changes them.
 */
export function machineSteps(facts: MachineFacts): readonly string[] {
  const { machine, node } = facts
  const hasNode = !machine || machine.role === 'worker' || machine.role === 'master'
  return [
    ...(hasNode ? powerSteps(facts) : []),
    ...faultSteps(facts),
    ...(node?.spec?.unschedulable ? ['It gets no new pods until you uncordon it.'] : []),
    ...(pressureOf(node) ? [pressureEnd] : []),
    ...(isUninitialized(node) ? [initialization] : []),
  ]
}

function powerSteps({ machine, node, nodeReady }: MachineFacts): readonly string[] {
  if (machine?.isReset && machine.power !== 'off') {
    return [
      `It stays out of the cluster until you run kubeadm ${machine.role === 'master' ? 'init or ' : ''}join on it.`,
    ]
  }
  switch (machine?.power) {
    case 'unknown':
      return nodeReady === 'True' || !node
        ? []
        : ['When its kubelet reports that it can run pods, the Node becomes Ready.']
    case 'booting':
      return ['When it has booted, its kubelet starts and sends heartbeats.']
    case 'shutting-down':
      return ['Its containers get their grace period, then it powers off.']
    case 'off':
      return ['It stays off until you power it on.']
    case undefined:
      return ['The machine is gone. Its Node object stays until you delete it.']
    case 'on':
      if (nodeReady === 'True') return []
      if (lacksPodNetwork(node))
        return ['The Node becomes Ready when a pod network, such as flannel, is set up on it.']
      return nodeReady === undefined
        ? ['Its kubelet registers a Node.']
        : ['When its kubelet reports that it can run pods, the Node becomes Ready.']
  }
}

function faultSteps({ machine, machines }: MachineFacts): readonly string[] {
  if (!machine || machine.power === 'off') return []
  if (reachOf(machine, machines).kind !== 'all') {
    return ['Its connection stays cut until you restore it.']
  }
  return slowLinkOf(machine, machines) ? ['Its connection stays slow until you restore it.'] : []
}
