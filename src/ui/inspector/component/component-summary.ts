import type { MachineState } from '#engine/lab/state'
import type { Tone } from '../../kinds/kind'
import { type ComponentId, componentProcess } from '../../kinds/machine/component-catalog'
import { type ComponentStatus, usesLeaderElection } from '../../kinds/machine/components'

export interface ComponentSummary {
  readonly tone: Tone
  readonly word: string
  readonly sentence: string
}

/** What a node does without each of its components. Another master replaces the other components. */
const WHILE_DOWN: { readonly [id in ComponentId]?: string } = {
  kubelet: "Containers keep running, but aren't restarted, and the node sends no heartbeat.",
  runtime: "Containers keep running, but the kubelet can't start or stop any.",
  'kube-proxy': "Its rules stay in force, but aren't updated.",
}

/** Describes a real cluster's component. `status` is undefined if the API reports nothing about it. */
function reportedSummary(status: ComponentStatus | undefined): ComponentSummary {
  if (!status) {
    return { tone: 'grey', word: 'Unknown', sentence: "The API doesn't report its state." }
  }
  const { state, active, standby, sentence } = status
  if (state === 'unknown') return { tone: 'grey', word: 'Unknown', sentence }
  if (state === 'down') return { tone: 'red', word: 'Down', sentence }
  if (state === 'starting') return { tone: 'amber', word: 'Not ready', sentence }
  if (standby) return { tone: 'blue', word: 'Standby', sentence }
  return { tone: 'green', word: active ? 'Active' : 'Running', sentence }
}

/**
 * Describes a component's state. `status` adds readiness and leader election, and is undefined for
 * the components outside the control plane.
 */
export function componentSummary(
  machine: MachineState,
  component: ComponentId,
  status: ComponentStatus | undefined,
): ComponentSummary {
  if (machine.power === 'unknown') return reportedSummary(status)
  const process = componentProcess(machine, component)
  const name = process?.name ?? (component === 'runtime' ? 'The runtime' : component)
  if (machine.power === 'off')
    return { tone: 'grey', word: 'Down', sentence: `${machine.id} is off.` }
  if (machine.isReset && component !== 'runtime') {
    const sentence = `${machine.id} was reset. ${name} starts again after kubeadm init or join.`
    return { tone: 'grey', word: 'Down', sentence }
  }
  if (!process)
    return {
      tone: 'blue',
      word: 'Not started',
      sentence: `${name} hasn't started on ${machine.id}.`,
    }
  if (process.state !== 'running') {
    const lease = status?.active ? 'It holds the leader lease until that expires.' : undefined
    const sentences = [`${name} isn't running.`, WHILE_DOWN[component] ?? lease]
    return { tone: 'red', word: 'Down', sentence: sentences.join(' ').trim() }
  }
  if (!status || status.state === 'down')
    return { tone: 'green', word: 'Running', sentence: `${name} is running.` }
  const { sentence } = status
  if (status.deposed) return { tone: 'amber', word: 'Former leader', sentence }
  if (status.lapsed) return { tone: 'amber', word: 'Not acting', sentence }
  if (status.state !== 'running') return { tone: 'amber', word: 'Not ready', sentence }
  if (!usesLeaderElection(component)) return { tone: 'green', word: 'Running', sentence }
  if (status.active) return { tone: 'green', word: 'Active', sentence }
  return {
    tone: 'blue',
    word: 'Standby',
    sentence: `${sentence} It does nothing until it gets the leader lease.`,
  }
}
