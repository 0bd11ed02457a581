// Explains the cluster autoscaler's scaling, for the cause record. Its scans are periodic, so they
// have no cause of their own.
import type { Node, Pod } from '../../../api/generated/core-v1'
import { stepObject, versionCause } from '../../../client/causes'
import {
  explain,
  formatPods,
  formatSeconds,
  laterCause,
  recordTimeout,
} from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import { causesPerStepMax, type EventCause, mergeCauses, unknownCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import type { Micros } from '../../../sim/time'

export class AutoscalerDecisions {
  readonly #env: ProcessEnv
  /** The latest write that freed capacity: a node was added, or a bound pod was removed. */
  #freed = unknownCause
  /** The write after which each node became unneeded, by node name. */
  readonly #unneeded = new Map<string, EventCause>()

  constructor(env: ProcessEnv, pods: Reflector<Pod>, nodes: Reflector<Node>) {
    this.#env = env
    const noteFreed = () => {
      this.#freed = laterCause(this.#freed, env.causes.current)
    }
    pods.addHandler({
      onUpdate: (pod, old) => {
        if (isRunningOnNode(old) && !isRunningOnNode(pod)) noteFreed()
      },
      onDelete: (pod) => {
        if (isRunningOnNode(pod)) noteFreed()
      },
    })
    nodes.addHandler({
      onAdd: noteFreed,
      onDelete: ({ metadata }) => this.#unneeded.delete(metadata.name),
    })
  }

  /** Explains a scale-up by the writes that marked its pods as unschedulable. */
  explainScaleUp({
    helped,
    count,
  }: {
    readonly helped: readonly Pod[]
    readonly count: number
  }): EventCause {
    const because = helped
      .slice(0, causesPerStepMax)
      .map((pod) => versionCause(this.#env.causes, pod))
      .reduce(mergeCauses, unknownCause)
    const nodes = count === 1 ? '1 more node' : `${count} more nodes`
    return explain(`saw ${formatPods(helped.length)} pending that would fit on ${nodes}`, because)
  }

  /** Explains the taint that marks a node as a candidate for removal, or the taint's removal. */
  explainNeed(node: string, isUnneeded: boolean): EventCause {
    if (!isUnneeded) {
      this.#unneeded.delete(node)
      return explain(`found that ${node} could no longer be removed`, unknownCause)
    }
    const because = this.#unneeded.get(node) ?? this.#freed
    this.#unneeded.set(node, because)
    return explain(`found that ${node} was unneeded`, because)
  }

  /** Records that a node has stayed unneeded for `duration`, and returns that step. */
  recordUnneededTime(node: Node, duration: Micros): EventCause {
    const { name } = node.metadata
    const text = `found that ${name} had been unneeded for at least ${formatSeconds(duration)}`
    const timeout = { actor: 'cluster-autoscaler', object: stepObject('Node', node), text }
    return recordTimeout(this.#env, timeout, this.#unneeded.get(name) ?? unknownCause)
  }
}

function isRunningOnNode({ metadata, spec, status }: Pod): boolean {
  const isFinished = status.phase === 'Succeeded' || status.phase === 'Failed'
  return spec.nodeName !== undefined && !isFinished && metadata.deletionTimestamp === undefined
}
