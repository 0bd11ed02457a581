import type { Node, Pod } from '../../api/generated/core-v1'
import { findCondition } from '../../api/machinery/conditions'
import { pluralize } from '../../lab/explanations/words'
import type { Context } from './context'
import {
  machineSubjects,
  type Narrator,
  namesOrCount,
  type ObjectChange,
  subjectOf,
} from './narrator'

/** What is low on a Node that has each pressure condition. */
const shortages = { MemoryPressure: 'memory', DiskPressure: 'disk space', PIDPressure: 'PIDs' }

/** Narrates the pressure conditions of Nodes, and pod resizes that don't fit. `LostPodNarrator` reports evictions. */
export class PressureNarrator implements Narrator {
  readonly #context: Context

  constructor(context: Context) {
    this.#context = context
  }

  onWrite({ kind, before, after }: ObjectChange): void {
    if (!before || !after) return
    if (kind === 'Node') this.#narrateNode(before as Node, after as Node)
    if (kind === 'Pod') this.#narrateResize(before as Pod, after as Pod)
  }

  #narrateNode(before: Node, after: Node): void {
    for (const [type, shortage] of Object.entries(shortages)) {
      const [old, status] = [before, after].map((node) => findCondition(node, type)?.status)
      const begins = status === 'True' && old !== 'True'
      if (!begins && !(status === 'False' && old === 'True')) continue
      this.#context.group(`${type} ${status}`, after.metadata.name, (names) => {
        const [nodes, count] = [namesOrCount(names, 'node'), names.length]
        const subjects = machineSubjects(names)
        if (!begins) {
          const text = `${nodes} no longer ${pluralize(count, 'has')} ${type}, so new pods can start there.`
          return { tone: 'good', reason: 'No pressure', mark: 'recovery', text, subjects }
        }
        const text = `${nodes} ${pluralize(count, 'is')} low on ${shortage}, so the scheduler avoids ${count === 1 ? 'it' : 'them'} (${type}).`
        return { tone: 'warn', reason: type, mark: 'failure', text, subjects }
      })
    }
  }

  #narrateResize(before: Pod, after: Pod): void {
    const [old, reason] = [before, after].map(
      (pod) => findCondition(pod, 'PodResizePending')?.reason,
    )
    if (reason === old || after.metadata.deletionTimestamp) return
    const [name, node] = [after.metadata.name, after.spec.nodeName]
    const about = { subjects: [subjectOf(after)], namespace: after.metadata.namespace }
    if (reason === undefined) {
      const text = `The resources of pod ${name} fit on ${node} now, so its kubelet accepted them.`
      this.#context.add({ ...about, tone: 'good', reason: 'Resized', text })
      return
    }
    const text =
      reason === 'Deferred'
        ? `${node} has too little room left, so the resize of pod ${name} is deferred.`
        : `The resize of pod ${name} isn't possible on ${node}, so the pod keeps its old resources.`
    this.#context.add({ ...about, tone: 'warn', reason: `Resize ${reason.toLowerCase()}`, text })
  }
}
