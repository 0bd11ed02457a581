import type { Pod } from '#engine/api/generated/core-v1'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import type { MachineState } from '#engine/lab/state'
import type { Mismatch } from '../kind'
import { podView } from './state'

interface PodFacts {
  readonly pod: Pod
  /** Whether the pod no longer exists in the API. */
  readonly gone: boolean
  readonly nodeReady?: string
  /** The machine of the node that the pod is bound to. */
  readonly machine?: MachineState
  readonly inspection?: PodInspection
}

/**
 * Returns the mismatch between a pod's status in the API and its actual containers, such as a
 * Running pod on a powered-off machine. Undefined if they agree.
 */
export function podMismatch(facts: PodFacts): Mismatch | undefined {
  const { pod, gone, nodeReady, machine, inspection } = facts
  const { name } = pod.metadata
  const actualMachine = inspection?.machine
  const runs = actualMachine !== undefined && machine?.power !== 'off'
  if (gone) {
    if (!runs) return undefined
    return {
      reported: `${name} doesn't exist.`,
      actual: `Its containers still run on ${actualMachine}.`,
    }
  }
  const node = pod.spec?.nodeName
  if (!node) return undefined
  const { state, word } = podView(pod, { nodeReady })
  const isReportedRunning = state === 'ready' || state === 'running'
  const reported = `${name} is ${word} on ${node}.`
  if (isReportedRunning && machine && machine.power === 'off') {
    return { reported, actual: `${node} is off, so ${name} isn't running.` }
  }
  if (isReportedRunning && inspection && actualMachine === undefined && machine?.power === 'on') {
    return { reported, actual: `${name} has no containers on any machine.` }
  }
  if (state === 'unknown' && runs) {
    return {
      reported: `The state of ${name} is unknown, because ${node} sends no heartbeat.`,
      actual: `${name} still runs on ${actualMachine}.`,
    }
  }
  if (state === 'terminating' && nodeReady !== 'True' && runs) {
    return {
      reported: `${name} is being deleted.`,
      actual: `${name} still runs on ${actualMachine}, which can't be reached.`,
    }
  }
  return undefined
}
