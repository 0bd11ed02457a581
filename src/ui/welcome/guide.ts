// Decides what the guide of a first visit asks for. It has three parts, in any order.
import { inputReasons } from '#engine/lab/explanations/caption'
import type { MachineState } from '#engine/lab/state'
import { formatCount } from '../base/words'
import type { ActivityItem } from '../kinds/activity/item'
import { DEMO_KEY } from './demo-objects'

export type GuidePart = 'worker' | 'masters' | 'replicas'

export interface GuideFacts {
  readonly machines: readonly Pick<MachineState, 'id' | 'role' | 'power'>[]
  /** The node of each of the demo's pods that the API reports as Ready. */
  readonly readyOn: readonly string[]
  readonly replicas: number
  readonly containers: number
  /** `returning` means that enough masters are starting. */
  readonly quorum: 'held' | 'returning' | 'lost'
  /** Whether all of the demo's pods run, and its Service works. */
  readonly isAppRunning: boolean
  /** Whether the app runs, no visit fails, and the API responds. */
  readonly isGreen: boolean
  /** Whether the user's latest action has no result yet. */
  readonly isActionOpen: boolean
}

export interface GuideProgress {
  readonly done: readonly string[]
  /** The parts whose change the user has made, and whose outcome is still open. */
  readonly begun: readonly GuidePart[]
}

export interface GuideStep {
  readonly id: GuidePart | 'quorum' | 'power' | 'end'
  readonly text: string
  readonly detail: string
  /** What the bubble says, and the machine at whose power button it points. Without one, it points at "+". */
  readonly bubble?: { readonly text: string; readonly machine?: string | undefined }
}

const FIRST_REPLICAS = 3

const idsOf = ({ machines }: GuideFacts, role: string, power: string) =>
  machines.filter((one) => one.role === role && one.power === power).map(({ id }) => id)

/** Whether a caption reports an action that no part of the guide asks for. Traffic is no action. */
export function isOwnAction(
  { source, reason, subjects: [subject] }: ActivityItem,
  machines: GuideFacts['machines'],
): boolean {
  if (source !== 'you' || reason === inputReasons.traffic) return false
  if (reason === inputReasons.scale) return subject?.key !== DEMO_KEY
  const role = machines.find(({ id }) => id === subject?.key)?.role
  const isPower = reason === inputReasons.powerOff || reason === inputReasons.powerOn
  return !isPower || (role !== 'worker' && role !== 'master')
}

/** Returns the progress after these facts. A part ends when the app is whole again. */
export function advance({ done, begun }: GuideProgress, facts: GuideFacts): GuideProgress {
  const hasLostPod = idsOf(facts, 'worker', 'off').some((id) => facts.readyOn.includes(id))
  const now: readonly (GuidePart | false)[] = [
    hasLostPod && 'worker',
    facts.quorum !== 'held' && 'masters',
    facts.replicas !== FIRST_REPLICAS && 'replicas',
  ]
  const open = [...new Set([...begun, ...now])].filter(
    (part): part is GuidePart => !!part && !done.includes(part),
  )
  const isWhole = facts.isGreen && !hasLostPod && facts.quorum === 'held'
  return isWhole ? { done: [...done, ...open], begun: [] } : { done, begun: open }
}

/** Undefined while the cluster's own story is to be watched. */
export function guideStep(
  { done, begun }: GuideProgress,
  facts: GuideFacts,
): GuideStep | undefined {
  if (facts.isActionOpen) return undefined
  if (begun.includes('masters') && facts.quorum !== 'held') return quorumStep(facts)
  if (begun.length > 0 || !facts.isGreen) return undefined
  if (!done.includes('worker') && facts.readyOn.length > 0) {
    const workers = facts.readyOn.toSorted()
    return {
      id: 'worker',
      text: `A simulated Kubernetes cluster runs ${formatCount(workers.length, 'pod')}, each with ${formatCount(facts.containers, 'container')}.`,
      detail: 'What happens if a worker loses power?',
      bubble: { text: 'Power off', machine: workers[workers.length >> 1] },
    }
  }
  if (!done.includes('masters')) return mastersStep(facts)
  if (!done.includes('replicas')) {
    // The narrator puts a machine that is off before any news.
    const machine = [...idsOf(facts, 'master', 'off'), ...idsOf(facts, 'worker', 'off')][0]
    const bubble = { text: 'Power on', machine }
    const text = 'A machine that gets its power back joins the cluster again.'
    if (machine) return { id: 'power', text, detail: `Power on ${machine}.`, bubble }
    return {
      id: 'replicas',
      text: 'The Deployment states how many pods you want.',
      detail: 'Press +, or change replicas in the manifest and apply it.',
      bubble: { text: 'Add a pod' },
    }
  }
  return {
    id: 'end',
    text: 'You state what you want, and Kubernetes keeps it that way.',
    detail: 'Take a lesson, or paste your own manifest.',
  }
}

function mastersStep(facts: GuideFacts): GuideStep {
  const [on, off] = [idsOf(facts, 'master', 'on'), idsOf(facts, 'master', 'off')]
  if (off.length > 0) {
    return {
      id: 'masters',
      text: 'The cluster still has a majority of its masters.',
      detail: 'What if one more loses power?',
      bubble: { text: 'One more', machine: on[0] },
    }
  }
  // Without a dead worker, the user may have brought the pod back.
  const isReplaced = idsOf(facts, 'worker', 'off').length > 0
  return {
    id: 'masters',
    text: isReplaced
      ? 'The ReplicaSet controller replaced the lost pod.'
      : 'The masters manage the cluster.',
    detail: `${isReplaced ? 'It runs on a master. ' : ''}What if two lose power?`,
    bubble: { text: 'Power off two', machine: on.at(-1) },
  }
}

/** Undefined once enough masters are starting. */
function quorumStep(facts: GuideFacts): GuideStep | undefined {
  if (facts.quorum === 'returning') return undefined
  return {
    id: 'quorum',
    text: "Without a majority of the masters, the cluster can't change.",
    detail: `${facts.isAppRunning ? 'The app still runs. ' : ''}Power a master on again.`,
    bubble: { text: 'Power on', machine: idsOf(facts, 'master', 'off').at(-1) },
  }
}
