import type { Node } from '../../../api/generated/core-v1'
import type { MachineState } from '../../../lab/state'
import { hasSlowWires, reachOf } from './reach'
import { isUninitialized } from './state'

interface MachineFacts {
  /** Absent when the machine is gone and its Node is left. */
  readonly machine: MachineState | undefined
  readonly machines: readonly MachineState[]
  readonly node: Node | undefined
  /** Status of the Node's Ready condition. */
  readonly nodeReady: string | undefined
}

const initialization = 'It gets pods once cloud-controller-manager has initialized it.'

/** What is coming for a machine beyond its deadlines, and what stays until you change it. */
export function machineSteps(facts: MachineFacts): readonly string[] {
  const { machine, node } = facts
  const hasNode = !machine || machine.role === 'worker' || machine.role === 'master'
  return [
    ...(hasNode ? powerSteps(facts) : []),
    ...faultSteps(facts),
    ...(node?.spec?.unschedulable ? ['It gets no new pods until you uncordon it.'] : []),
    ...(isUninitialized(node) ? [initialization] : []),
  ]
}

function powerSteps({ machine, nodeReady }: MachineFacts): readonly string[] {
  switch (machine?.power) {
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
  return hasSlowWires(machine) ? ['Its connection stays slow until you restore it.'] : []
}
