import { type SchedulerPlugin, scoreMax } from '../framework'
import type { NodeInfo } from '../node-info'

/**
 * Scores a node's balance with the given requests added: 100 if equal fractions of its CPU and
 * memory are requested, and less as the fractions diverge.
 */
function balance({ requested, allocatable }: NodeInfo, milliCpu: number, bytes: number): number {
  if (allocatable.milliCpu === 0 || allocatable.memoryBytes === 0) return scoreMax
  const cpu = Math.min(1, (requested.milliCpu + milliCpu) / allocatable.milliCpu)
  const memory = Math.min(1, (requested.memoryBytes + bytes) / allocatable.memoryBytes)
  return Math.floor((1 - Math.abs((cpu - memory) / 2)) * scoreMax)
}

/**
 * kube-scheduler's NodeResourcesBalancedAllocation plugin. Scores how the pod would change a node's
 * CPU and memory balance, from 50 to 100; 75 means no change.
 */
export const balancedAllocation: SchedulerPlugin = {
  name: 'NodeResourcesBalancedAllocation',
  weight: 1,
  events: [],
  /** Skips a pod that requests no CPU or memory, because it cannot change the balance. */
  scoreStep({ requests }) {
    const { milliCpu, memoryBytes } = requests
    if (milliCpu === 0 && memoryBytes === 0) return undefined
    const half = scoreMax / 2
    return {
      score(node) {
        const change = balance(node, milliCpu, memoryBytes) - balance(node, 0, 0)
        return half + Math.trunc((half + change) / 2)
      },
    }
  },
}
