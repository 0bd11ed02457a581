import type { Node } from '../../../api/generated/core-v1'
import type { MachineState } from '../../../lab/state'
import { listed } from '../../base/words'
import { type Reach, reachOf, slownessOf } from './reach'

/** Where the API and the physics disagree about a machine. */
export interface Disagreement {
  readonly word: string
  readonly sentence: string
}

const nodeAwaited = 'No Node yet'
/** Registering takes a moment: conditions may be a little younger than their Node. */
const registrationMs = 5_000

export interface MachineView {
  /** What the machine really does. */
  readonly physical: 'on' | 'booting' | 'shutting-down' | 'off' | 'cut-off'
  /** What its Node says: `True`, `False`, `Unknown`; `missing` without a Node. */
  readonly ready: 'True' | 'False' | 'Unknown' | 'missing'
  /** `Ready`, `NotReady`, `Ready, cordoned`, `No Node yet`, `no Node`, `hosted`. */
  readonly readyWord: string
  readonly sentence: string
  /** It is on, and its Node has yet to be Ready for the first time. */
  readonly isJoining: boolean
  readonly disagreement?: Disagreement
  readonly reach: Reach
  /** How much longer each of its messages takes, when its connection is slow. */
  readonly slowMicros?: number
}

export function readyStatusOf(node: Node | undefined): MachineView['ready'] {
  if (!node) return 'missing'
  const status = node.status?.conditions?.find((c) => c.type === 'Ready')?.status
  return status === 'True' || status === 'False' ? status : 'Unknown'
}

/** Until its provider has told of it, no pods come, though `kubectl get nodes` says Ready. */
export const isUninitialized = (node: Node | undefined): boolean =>
  node?.spec?.taints?.some(({ key }) => key === 'node.cloudprovider.kubernetes.io/uninitialized') ??
  false

/** The kubelet says so when it registers, and the condition has not changed since. */
export function isNotReadyYet(node: Node): boolean {
  const ready = node.status?.conditions?.find((c) => c.type === 'Ready')
  const since = Date.parse(ready?.lastTransitionTime ?? '')
  const created = Date.parse(node.metadata.creationTimestamp ?? '')
  return ready?.status === 'False' && since - created <= registrationMs
}

export function machineView(
  machine: MachineState,
  node: Node | undefined,
  machines: readonly MachineState[],
): MachineView {
  const ready = readyStatusOf(node)
  const reach = reachOf(machine, machines)
  const isCutOff = machine.power === 'on' && reach.kind === 'nobody'
  const physical = isCutOff ? 'cut-off' : machine.power
  const cordoned = node?.spec?.unschedulable === true
  const absent = isHostedMaster(machine)
    ? 'hosted'
    : machine.role === 'etcd'
      ? 'no Node'
      : nodeAwaited
  const base = ready === 'missing' ? absent : ready === 'True' ? 'Ready' : 'NotReady'
  const disagreement = disagreementOf(machine.id, physical, ready)
  const isNode = machine.role === 'master' || machine.role === 'worker'
  const isAwaited = node ? isNotReadyYet(node) : isNode && absent === nodeAwaited
  return {
    physical,
    ready,
    readyWord: cordoned ? `${base}, cordoned` : base,
    sentence: disagreement?.sentence ?? plainSentence(machine, { physical, ready, reach, node }),
    isJoining: physical === 'on' && isAwaited,
    disagreement,
    reach,
    slowMicros: slownessOf(machine)?.extraLatencyMicros,
  }
}

/** A provider's master has no kubelet, and so it never is a Node. */
export function isHostedMaster({ role, processes }: MachineState): boolean {
  return role === 'master' && !processes.some(({ name }) => name === 'kubelet')
}

function disagreementOf(
  id: string,
  physical: MachineView['physical'],
  ready: MachineView['ready'],
): Disagreement | undefined {
  if (physical === 'off' && ready === 'True') {
    return {
      word: 'physically off',
      sentence: `${id} is off. Its Node stays Ready until its heartbeat times out.`,
    }
  }
  if (physical === 'cut-off' && ready === 'True') {
    return {
      word: 'cut off',
      sentence: `${id} is cut off from the network. Its Node stays Ready until its heartbeat times out.`,
    }
  }
  if (physical === 'cut-off') {
    return {
      word: 'still running',
      sentence: `${id} is cut off from the network. Its containers still run.`,
    }
  }
  if (physical === 'on' && ready === 'Unknown') {
    return {
      word: 'physically on',
      sentence: `${id} is on, but its Node is NotReady because no heartbeat arrives.`,
    }
  }
  return undefined
}

interface Standing {
  readonly physical: MachineView['physical']
  readonly ready: MachineView['ready']
  readonly reach: Reach
  readonly node: Node | undefined
}

function plainSentence(machine: MachineState, { physical, ready, reach, node }: Standing): string {
  const { id, role } = machine
  if (role === 'client') return 'Sends requests from outside the cluster.'
  if (physical === 'off') return `${id} is off.`
  if (physical === 'booting') return `${id} is booting.`
  if (physical === 'shutting-down') return `${id} is shutting down. Its containers are stopping.`
  if (reach.kind === 'no-master') return `${id} is on, but cut off from the other masters.`
  if (reach.kind === 'some')
    return `${id} is on, but its connection to ${listed(reach.cutTo)} is cut.`
  if (role === 'etcd') return `${id} is on. It runs only etcd, so it has no Node.`
  if (ready === 'missing') {
    return isHostedMaster(machine)
      ? `${id} is on. The provider manages it, so it has no Node.`
      : `${id} is on. Its kubelet hasn't registered a Node yet.`
  }
  if (ready === 'True') {
    if (node?.spec?.unschedulable) {
      return `${id} is on and Ready. It is cordoned, so it gets no new pods.`
    }
    return isUninitialized(node)
      ? `${id} is on and Ready. Its provider hasn't initialized it, so it gets no pods yet.`
      : `${id} is on and Ready.`
  }
  const message = node?.status?.conditions?.find((c) => c.type === 'Ready')?.message
  return `${id} is on, but its Node is NotReady${message ? `: ${message}` : ''}.`
}
