// Decides what the guide of a first visit asks for. It has three parts, in any order.
import type { MachineState } from '../../lab/state'
import { formatCount } from '../base/words'

export type Part = 'worker' | 'masters' | 'replicas'

export interface GuideFacts {
  readonly machines: readonly Pick<MachineState, 'id' | 'role' | 'power'>[]
  /** The node of each of the demo's pods that the API reports as Ready. */
  readonly readyOn: readonly string[]
  readonly replicas: number
  /** Whether the API responds, and no pod or visit fails. */
  readonly isGreen: boolean
}

export interface Progress {
  readonly done: readonly string[]
  /** The parts whose change the user has made, and whose outcome is still open. */
  readonly begun: readonly Part[]
}

export interface GuideStep {
  readonly id: Part | 'quorum' | 'end'
  readonly text: string
  readonly detail: string
  /** What the bubble says, and the machine at whose power button it points. Without one, it points at "+". */
  readonly bubble?: { readonly text: string; readonly machine?: string | undefined }
}

const FIRST_REPLICAS = 3

const idsOf = ({ machines }: GuideFacts, role: string, power: string) =>
  machines.filter((one) => one.role === role && one.power === power).map(({ id }) => id)

function hasQuorum(facts: GuideFacts): boolean {
  const masters = facts.machines.filter(({ role }) => role === 'master')
  return idsOf(facts, 'master', 'on').length > masters.length / 2
}

/** Returns the progress after these facts. A part ends when the app is whole again. */
export function advance({ done, begun }: Progress, facts: GuideFacts): Progress {
  const hasLostPod = idsOf(facts, 'worker', 'off').some((id) => facts.readyOn.includes(id))
  const now: readonly (Part | false)[] = [
    hasLostPod && 'worker',
    !hasQuorum(facts) && 'masters',
    facts.replicas !== FIRST_REPLICAS && 'replicas',
  ]
  const open = [...new Set([...begun, ...now])].filter(
    (part): part is Part => !!part && !done.includes(part),
  )
  const isWhole = facts.isGreen && !hasLostPod && hasQuorum(facts)
  return isWhole ? { done: [...done, ...open], begun: [] } : { done, begun: open }
}

/** Undefined while the cluster's own story is to be watched. */
export function guideStep({ done, begun }: Progress, facts: GuideFacts): GuideStep | undefined {
  const [mastersOn, mastersOff] = [idsOf(facts, 'master', 'on'), idsOf(facts, 'master', 'off')]
  if (begun.includes('masters') && mastersOn.length + mastersOff.length > 0 && !hasQuorum(facts)) {
    const isBooting = facts.machines.some(
      ({ role, power }) => role === 'master' && power === 'booting',
    )
    const bubble = {
      text: "The app runs on, but can't heal. Power on again",
      machine: mastersOff[0],
    }
    const text = "Without a majority of the masters, the cluster can't change."
    return isBooting
      ? undefined
      : { id: 'quorum', text, detail: 'Power a master on again.', bubble }
  }
  if (begun.length > 0 || !facts.isGreen) return undefined
  if (!done.includes('worker') && facts.readyOn.length > 0) {
    const workers = facts.readyOn.toSorted()
    return {
      id: 'worker',
      text: `Your app runs in ${formatCount(facts.readyOn.length, 'pod')}.`,
      detail: 'What happens if a worker loses power?',
      bubble: { text: 'Power off this worker', machine: workers[workers.length >> 1] },
    }
  }
  if (!done.includes('masters')) {
    const text = mastersOff[0] ? 'Power off a second master' : 'Next, power off two masters'
    return {
      id: 'masters',
      text: 'The masters manage the cluster.',
      detail: 'What happens if two of them lose power?',
      bubble: { text, machine: mastersOn[0] },
    }
  }
  if (!done.includes('replicas')) {
    return {
      id: 'replicas',
      text: 'The Deployment keeps the number of pods that you ask for.',
      detail: 'Press +, or change replicas in the manifest and press Apply.',
      bubble: { text: 'Last, ask for one more pod' },
    }
  }
  return {
    id: 'end',
    text: 'You state what you want, and Kubernetes keeps it that way.',
    detail: 'Take the first lesson, or paste your own manifest anywhere.',
  }
}
