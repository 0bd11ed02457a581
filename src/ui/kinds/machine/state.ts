import type { Node } from '#engine/api/generated/core-v1'
import { readyCondition } from '#engine/api/machinery/conditions'
import type { MachineState, Power } from '#engine/lab/state'
import { formatList } from '../../base/words'
import { pressureOf } from '../load/pressure'
import { machineLabel } from './names'
import { type Barrier, barriersOf } from './node-marks'
import { type Reach, reachOf, slowLinkOf } from './reach'

/** Describes how a Node's status in the API differs from its machine's actual state. */
export interface Disagreement {
  /** Precedes `word` where there is room. */
  readonly qualifier?: string
  readonly word: string
  readonly sentence: string
}

export const resetWord = 'reset'
const NO_NODE_YET = 'No Node yet'
/**
 * The tolerance for Node registration: the initial conditions may be slightly newer than the Node's
 * `creationTimestamp`.
 */
const registrationMs = 5_000

export interface MachineView {
  /** The machine's name, shortened for its card. */
  readonly label: string
  /** The machine's actual state, regardless of what the API reports. */
  readonly physical: Power | 'cut-off'
  /** The status of the Node's Ready condition, or `missing` if there is no Node. */
  readonly ready: 'True' | 'False' | 'Unknown' | 'missing'
  /** The Node's status: `Ready`, `NotReady`, `Ready, cordoned`, `No Node yet`, `no Node` or `hosted`. */
  readonly readyWord: string
  readonly barriers: readonly Barrier[]
  readonly sentence: string
  /** Whether the machine is on and its Node has never been Ready. */
  readonly isJoining: boolean
  readonly disagreement?: Disagreement
  readonly reach: Reach
  /** Whether the machine is on one side of a network split, which the stage shows as a line. */
  readonly isInSplit?: boolean
  /**
   * The latency added to each of the machine's messages, in microseconds. Undefined unless its
   * network is slow.
   */
  readonly slowMicros?: number
}

/** The version that a Node's kubelet last reported. Undefined if it has reported none. */
export const kubeletVersionOf = (node: Node | undefined): string | undefined =>
  node?.status?.nodeInfo?.kubeletVersion

export function readyStatusOf(node: Node | undefined): MachineView['ready'] {
  if (!node) return 'missing'
  const status = readyCondition(node)?.status
  return status === 'True' || status === 'False' ? status : 'Unknown'
}

/**
 * Returns whether a Node still has the cloud provider's `uninitialized` taint. It then gets no
 * pods, although `kubectl get nodes` shows it as Ready.
 */
export const isUninitialized = (node: Node | undefined): boolean =>
  node?.spec?.taints?.some(({ key }) => key === 'node.cloudprovider.kubernetes.io/uninitialized') ??
  false

/**
 * Returns whether a Node has never been Ready: its Ready condition is still the False that the
 * kubelet set at registration.
 */
export function isNotReadyYet(node: Node): boolean {
  const ready = readyCondition(node)
  const since = Date.parse(ready?.lastTransitionTime ?? '')
  const created = Date.parse(node.metadata.creationTimestamp ?? '')
  return ready?.status === 'False' && since - created <= registrationMs
}

export function machineView(
  machine: MachineState,
  node: Node | undefined,
  machines: readonly MachineState[],
): MachineView {
  const label = machineLabel(machine.id, machines)
  if (machine.power === 'unknown') return { label, ...reportedView(machine.id, node) }
  const ready = readyStatusOf(node)
  const reach = reachOf(machine, machines)
  const isCutOff = machine.power === 'on' && reach.kind === 'nobody'
  const physical = isCutOff ? 'cut-off' : machine.power
  const isCordoned = node?.spec?.unschedulable === true
  const absent = isHostedMaster(machine)
    ? 'hosted'
    : machine.role === 'etcd' || machine.isReset
      ? 'no Node'
      : NO_NODE_YET
  const base = ready === 'missing' ? absent : ready === 'True' ? 'Ready' : 'NotReady'
  const isOnlyMaster =
    machine.role === 'master' &&
    !machines.some((one) => one.role === 'master' && one.id !== machine.id)
  const disagreement =
    resetOf(machine, ready) ?? disagreementOf(machine.id, { physical, ready }, isOnlyMaster)
  const isNode = machine.role === 'master' || machine.role === 'worker'
  const isAwaited = node
    ? isNotReadyYet(node) && !machine.isReset
    : isNode && absent === NO_NODE_YET
  return {
    label,
    physical,
    ready,
    barriers: barriersOf(node),
    readyWord: isCordoned ? `${base}, cordoned` : base,
    sentence: disagreement?.sentence ?? plainSentence(machine, { physical, ready, reach, node }),
    isJoining: physical === 'on' && isAwaited,
    disagreement,
    reach,
    slowMicros: slowLinkOf(machine, machines)?.extraLatencyMicros,
  }
}

/** Describes a real cluster's machine by its Node alone. `node` is undefined if it isn't visible. */
function reportedView(id: string, node: Node | undefined): Omit<MachineView, 'label'> {
  const ready = readyStatusOf(node)
  const base = ready === 'missing' ? 'Status unknown' : ready === 'True' ? 'Ready' : 'NotReady'
  return {
    physical: 'unknown',
    ready,
    barriers: barriersOf(node),
    readyWord: node?.spec?.unschedulable ? `${base}, cordoned` : base,
    sentence: reportedSentence(id, node),
    isJoining: node !== undefined && isNotReadyYet(node),
    reach: { kind: 'all' },
  }
}

function reportedSentence(id: string, node: Node | undefined): string {
  if (!node) return `${id} is known only from its pods' nodeName, because its Node isn't visible.`
  const condition = readyCondition(node)
  if (!condition) return `${id} has reported no status.`
  if (condition.status === 'False') {
    return `${id} is NotReady${condition.message ? `: ${condition.message.replace(/\.$/, '')}` : ''}.`
  }
  if (condition.status !== 'True') {
    return `${id} is NotReady because no heartbeat arrives. The API doesn't show whether the machine, its network or its kubelet failed.`
  }
  const pressure = pressureOf(node)
  if (pressure) return `${id} is Ready, but has ${pressure.resource}Pressure. ${pressure.text}`
  if (node.spec?.unschedulable) return `${id} is Ready. It is cordoned, so it gets no new pods.`
  return isUninitialized(node)
    ? `${id} is Ready. Its provider hasn't initialized it, so it gets no pods yet.`
    : `${id} is Ready.`
}

/** Whether the page knows of no fault of a machine, apart from what its Node reports. */
export function isFaultless({ physical, disagreement }: MachineView): boolean {
  return (physical === 'on' || physical === 'unknown') && !disagreement
}

/**
 * Returns whether a master is hosted by the cloud provider. A hosted master runs no kubelet, so it
 * has no Node.
 */
export function isHostedMaster({ role, power, processes }: MachineState): boolean {
  return (
    role === 'master' && power !== 'unknown' && !processes.some(({ name }) => name === 'kubelet')
  )
}

function resetOf(machine: MachineState, ready: MachineView['ready']): Disagreement | undefined {
  if (!machine.isReset || machine.power !== 'on' || ready === 'missing') return undefined
  return {
    word: resetWord,
    sentence: `${machine.id} was reset and runs no pods. Its Node stays until you delete it.`,
  }
}

function disagreementOf(
  id: string,
  { physical, ready }: Pick<MachineView, 'physical' | 'ready'>,
  isOnlyMaster: boolean,
): Disagreement | undefined {
  const staysReady = `Its Node stays Ready ${isOnlyMaster ? 'because no other master can detect that' : 'until its heartbeat times out'}.`
  if (physical === 'off' && ready === 'True') {
    return {
      qualifier: 'physically',
      word: 'off',
      sentence: `${id} is off. ${staysReady}`,
    }
  }
  if (physical === 'cut-off' && ready === 'True') {
    return {
      word: 'cut off',
      sentence: `${id} is cut off from the network. ${staysReady}`,
    }
  }
  if (physical === 'cut-off') {
    return {
      word: 'cut off',
      sentence: `${id} is cut off from the network. Its containers still run.`,
    }
  }
  if (physical === 'on' && ready === 'Unknown') {
    return {
      word: 'powered on',
      sentence: `${id} is on, but its Node is NotReady because no heartbeat arrives.`,
    }
  }
  return undefined
}

interface SentenceInputs {
  readonly physical: MachineView['physical']
  readonly ready: MachineView['ready']
  readonly reach: Reach
  readonly node: Node | undefined
}

function plainSentence(
  machine: MachineState,
  { physical, ready, reach, node }: SentenceInputs,
): string {
  const { id, role } = machine
  if (role === 'client') return 'Sends requests from outside the cluster.'
  if (physical === 'off') return `${id} is off.`
  if (physical === 'booting') return `${id} is booting.`
  if (physical === 'shutting-down') return `${id} is shutting down. Its containers are stopping.`
  if (reach.kind === 'no-master') return `${id} is on, but cut off from the other masters.`
  if (reach.kind === 'some')
    return `${id} is on, but its connection to ${formatList(reach.cutTo)} is cut.`
  if (role === 'etcd') return `${id} is on. It runs only etcd, so it has no Node.`
  if (machine.isReset)
    return `${id} is on, but was reset or never joined, so it isn't part of the cluster.`
  if (ready === 'missing') {
    return isHostedMaster(machine)
      ? `${id} is on. The provider manages it, so it has no Node.`
      : `${id} is on. Its kubelet hasn't registered a Node yet.`
  }
  if (ready === 'True') {
    const pressure = pressureOf(node)
    if (pressure) return `${id} is Ready, but has ${pressure.resource}Pressure. ${pressure.text}`
    if (node?.spec?.unschedulable) {
      return `${id} is on and Ready. It is cordoned, so it gets no new pods.`
    }
    return isUninitialized(node)
      ? `${id} is on and Ready. Its provider hasn't initialized it, so it gets no pods yet.`
      : `${id} is on and Ready.`
  }
  const message = readyCondition(node)?.message
  return `${id} is on, but its Node is NotReady${message ? `: ${message}` : ''}.`
}
