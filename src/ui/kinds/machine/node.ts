import type { Node } from '#engine/api/generated/core-v1'
import { readyCondition } from '#engine/api/machinery/conditions'
import type { Kind } from '../kind'
import { cpuCapacityText, memoryCapacityText } from './capacity'
import { isUninitialized, readyStatusOf } from './state'

/** Returns what a Node reports about its machine, as labels with their values. */
export function nodeFacts({ metadata, status }: Node): readonly (readonly [string, string])[] {
  const { kubeletVersion, containerRuntimeVersion, osImage, architecture } = status?.nodeInfo ?? {}
  const { cpu, memory } = status?.capacity ?? {}
  const facts = [
    ['Instance type', metadata.labels?.['node.kubernetes.io/instance-type']],
    ['CPU', cpu && cpuCapacityText(cpu)],
    ['Memory', memory && memoryCapacityText(memory)],
    ['Kubelet version', kubeletVersion],
    ['Runtime', containerRuntimeVersion],
    ['OS', osImage],
    ['Architecture', architecture],
  ] as const
  return facts.flatMap(([label, value]) => (value ? [[label, value] as const] : []))
}

/**
 * The Kind for Nodes, which uses only API state. `machineView` combines a Node with its machine's
 * actual state.
 */
export const node = {
  status(object) {
    const isReady = readyStatusOf(object) === 'True'
    const word = isReady ? 'Ready' : 'NotReady'
    const message = readyCondition(object)?.message
    if (!isReady) return { tone: 'red', word, sentence: message ?? 'Its kubelet has not reported.' }
    if (object.spec?.unschedulable) {
      return {
        tone: 'amber',
        word: `${word}, cordoned`,
        sentence: 'Ready, but it takes no new pods.',
      }
    }
    return isUninitialized(object)
      ? {
          tone: 'amber',
          word,
          sentence: 'Ready, but it gets no pods until its provider has initialized it.',
        }
      : { tone: 'green', word, sentence: 'Ready to run pods.' }
  },
  selects:
    ({ metadata }) =>
    (pod) =>
      pod.spec?.nodeName === metadata.name,
  conditions: {
    Ready: {
      yes: 'Its kubelet sends heartbeats and can run pods.',
      no: "Its kubelet reports that it can't run pods.",
      unknown: 'Its kubelet stopped sending heartbeats.',
    },
    MemoryPressure: { yes: 'Memory is low.', no: 'Memory is sufficient.', inverse: true },
    DiskPressure: { yes: 'Disk space is low.', no: 'Disk space is sufficient.', inverse: true },
    PIDPressure: { yes: 'Process IDs are low.', no: 'Process IDs are sufficient.', inverse: true },
    NetworkUnavailable: {
      yes: "Its pod network isn't set up.",
      no: 'Its pod network is set up.',
      inverse: true,
    },
  },
} satisfies Kind<Node>
