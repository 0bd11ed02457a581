// Chooses the words of a machine's card: one state beside its name, and one status line for what
// the state leaves out. The card's tooltip and Details have the rest.

import type { Tone } from '../../kinds/kind'
import type { Pressure } from '../../kinds/load/pressure'
import type { Heartbeat } from '../../kinds/machine/heartbeat'
import type { MachineView } from '../../kinds/machine/state'
import { isHostedMaster } from '../../kinds/machine/state'
import { latencyText } from '../../marks/latency-text'
import type { MachineFacts } from '../../marks/machine-hooks'

export interface MachineWords {
  /** Alternative wordings, the longest first. The card shows the first one that fits. */
  readonly texts: readonly string[]
  readonly tone: Tone
  /** The `data-testid` values for the text, such as `pressure`. */
  readonly topics?: readonly string[]
}

/** The facts for a machine's card that its `MachineView` lacks. */
export interface MachineSignals {
  readonly heartbeat: Heartbeat | undefined
  /** The time since the last heartbeat, such as `50 s`. Undefined if it isn't known. */
  readonly silence: string | undefined
  /** False while the API doesn't respond, so that the Node's current status is unknown. */
  readonly isApiAnswering: boolean
  readonly pressure: Pressure | undefined
  /** A fault that Kubernetes doesn't see, such as `slow disk`. */
  readonly hiddenFault: string | undefined
  /** The text about a lost quorum, an election or a new leader on this machine. Undefined if there is none. */
  readonly leadership: MachineWords | undefined
  /** The machine's side of a network partition. Undefined if the position of its card already shows that. */
  readonly side: string | undefined
  readonly isXrayOn: boolean
}

const words = (tone: Tone, ...texts: readonly string[]): MachineWords => ({ tone, texts })

/** Returns the state of the machine itself. Undefined if it runs and is connected. */
export function physicalState({
  physical,
  reach,
  slowMicros,
  isInSplit,
}: MachineView): MachineWords | undefined {
  if (physical === 'off') return words('red', 'Off')
  if (physical === 'booting') return words('blue', 'Booting')
  if (physical === 'shutting-down') return words('amber', 'Shutting down', 'Stopping')
  const links = isInSplit || physical === 'unknown' ? 'all' : reach.kind
  if (physical === 'cut-off' || links === 'nobody' || links === 'no-master')
    return words('red', 'Cut off')
  if (links === 'some') return words('amber', 'Link cut')
  return slowMicros === undefined
    ? undefined
    : words('amber', `Slow: ${latencyText(slowMicros)}`, 'Slow')
}

/** Returns `NotReady`, `Cordoned` or `Tainted` for a machine's Node. Undefined if it is Ready and accepts any pod. */
export function nodeState({
  ready,
  isJoining,
  barriers: [barrier],
}: MachineView): MachineWords | undefined {
  if (ready === 'False' || ready === 'Unknown') return words(isJoining ? 'blue' : 'red', 'NotReady')
  return barrier && words('amber', barrier.type === 'cordoned' ? 'Cordoned' : 'Tainted')
}

/** Returns the state shown beside a machine's name, such as `Off` or `Ready`. Undefined for a healthy master. */
export function machineState(
  { machine, view }: MachineFacts,
  signals: MachineSignals,
): MachineWords | undefined {
  const { heartbeat, leadership, hiddenFault, isXrayOn } = signals
  const physical = physicalState(view)
  if (physical) return physical
  if (machine.isReset) return words('amber', 'Reset')
  if (isXrayOn && view.disagreement) return words('green', 'On')
  const trouble = (view.ready === 'True' ? leadership : undefined) ?? nodeState(view) ?? leadership
  if (trouble) return trouble
  const isWorker = machine.role === 'worker' || machine.runsWorkloads
  if (hiddenFault && !isWorker) return words('amber', hiddenFault)
  if (view.ready === 'missing') {
    if (view.isJoining) return words('grey', view.readyWord, 'No Node')
    return isHostedMaster(machine) ? words('grey', view.readyWord) : undefined
  }
  if (heartbeat === 'failing' && isWorker)
    return { ...words('amber', "Can't report"), topics: ['heartbeat-label'] }
  return isWorker || view.physical === 'unknown' ? words('green', 'Ready') : undefined
}

export function machineStatus(
  facts: MachineFacts,
  signals: MachineSignals,
): MachineWords | undefined {
  const { machine, view } = facts
  const { heartbeat, pressure, hiddenFault, leadership, side } = signals
  const isWorker = machine.role === 'worker' || machine.runsWorkloads
  const isGone = view.physical === 'off' || view.physical === 'cut-off'
  const isSilent = isGone || !!view.disagreement || (isWorker && heartbeat === 'stopped')
  const silence = isSilent ? silenceStatus(facts, signals) : undefined
  // A lost quorum or an expiring Lease has priority. Next is a Node status that contradicts the machine's real state.
  const former = isGone ? leadership : undefined
  if (former && (former.tone !== 'grey' || !view.disagreement)) return former
  if (silence) return silence
  if (side) return words('grey', `Reaches ${side}`, side)
  if (hiddenFault && isWorker) return words('amber', hiddenFault)
  if (pressure)
    return {
      ...words('amber', `${pressure.resource}Pressure`, pressure.resource),
      topics: ['pressure'],
    }
  const [barrier, ...others] = view.barriers
  if (!barrier) return undefined
  const more = others[0] ? ` +${others.length}` : ''
  const tone = barrier.type === 'NoExecute' ? 'red' : 'amber'
  const isOnlyCordoned = barrier.type === 'cordoned' && view.ready === 'True' && !more
  const texts = [
    ...(isOnlyCordoned ? ['Ready, but gets no new pods'] : []),
    ...barrier.texts.map((text) => text + more),
  ]
  return { texts, tone, topics: ['barrier'] }
}

/** Returns how long a machine has sent no heartbeat, and whether the API still reports its Node as Ready. */
function silenceStatus(
  { machine, view }: MachineFacts,
  signals: MachineSignals,
): MachineWords | undefined {
  const { heartbeat, silence, isApiAnswering } = signals
  if (view.ready === 'missing') return undefined
  const isStopped = heartbeat === 'stopped' && (machine.role === 'worker' || machine.runsWorkloads)
  const topics = [
    ...(isStopped ? ['heartbeat-label'] : []),
    ...(view.disagreement ? ['disagreement'] : []),
  ]
  const since = `No heartbeat${silence ? ` for ${silence}` : ''}`
  if (!isApiAnswering) return isStopped ? { ...words('red', 'No heartbeat'), topics } : undefined
  const belief = view.ready === 'True' ? 'Ready' : 'NotReady'
  const says = `API ${view.ready === 'True' ? 'still says' : 'says'} ${belief}`
  const both = [`${since} · ${says}`, `${since} · API: ${belief}`, `No heartbeat · API: ${belief}`]
  const texts = [...(isStopped ? both : []), says, `API says ${belief}`, `API: ${belief}`]
  return { texts, tone: 'red', topics }
}
