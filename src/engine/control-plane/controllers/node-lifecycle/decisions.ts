// Explains the node lifecycle controller's writes, for the cause record.
import type { Node } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { creationCause, faultCause, type SilenceDetail, stepObject } from '../../../client/causes'
import { changeCause, explain, recordTimeout } from '../../../client/decisions'
import { type CauseRecord, type EventCause, unknownCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import { type Micros, seconds } from '../../../sim/time'
import { conditionTaints, type NodeHealth } from './plan'

/** A kubelet renews its Lease every 10 s, so a longer silence means that it missed a heartbeat. */
const silenceMin: Micros = seconds(15)

/** Links the silence of a node to the fault that caused it. */
export class SilenceCauses {
  /** The nodes that had missed a heartbeat at their last health check. */
  readonly nodes = new Set<string>()
  readonly #env: ProcessEnv
  /** When the controller made its first health check. Undefined before that. */
  #firstCheckAt: Micros | undefined
  /**
   * The fault of each silent node, by node name. The fault may end before the grace period does,
   * with the kubelet's next heartbeat still too late.
   */
  readonly #faults = new Map<string, EventCause>()

  constructor(env: ProcessEnv) {
    this.#env = env
  }

  /** Notes the result of a health check. */
  observe(name: string, { probedAt }: NodeHealth, now: Micros): void {
    this.#firstCheckAt ??= now
    if (now - probedAt < silenceMin) {
      if (this.nodes.size > 0) this.forget(name)
      return
    }
    this.nodes.add(name)
    const fault = faultCause(this.#env.causes, name)
    if (fault.steps.length > 0) this.#faults.set(name, fault)
  }

  forget(name: string): void {
    this.nodes.delete(name)
    this.#faults.delete(name)
  }

  /** Records that a node's grace period has ended, and returns that step. */
  recordTimeout(node: Node, { probedAt }: NodeHealth): EventCause {
    const { name } = node.metadata
    const silenceSeconds = Math.round((this.#env.clock.monotonic() - probedAt) / seconds(1))
    const faultAt = this.#env.causes.step(this.#faults.get(name)?.steps[0] ?? 0)?.time ?? 0
    const isSinceTakeover = probedAt === this.#firstCheckAt && faultAt < probedAt
    const duration = `${silenceSeconds} s`
    const period = isSinceTakeover ? `in the ${duration} since it took over` : `for ${duration}`
    const text = `received no heartbeat from ${name} ${period}`
    const detail: SilenceDetail = { silenceSeconds, isSinceTakeover }
    const fallback = readyCondition(node) ? unknownCause : creationCause(this.#env.causes, node)
    const timeout = { actor: 'node-controller', object: stepObject('Node', node), text, detail }
    return recordTimeout(this.#env, timeout, this.#faults.get(name) ?? fallback)
  }
}

/** Returns the write that gave a node's Ready condition its present status. */
export function readinessCause(record: CauseRecord, node: Node): EventCause {
  const status = readyCondition(node)?.status
  return changeCause<Node>(record, node, (old) => readyCondition(old)?.status !== status)
}

/** Explains a write that follows from a node's Ready condition. */
export function explainReadiness(record: CauseRecord, node: Node): EventCause {
  const status = readyCondition(node)?.status
  const state = status === 'True' ? 'Ready' : status === 'False' ? 'NotReady' : 'unreachable'
  return explain(`saw that ${node.metadata.name} was ${state}`, readinessCause(record, node))
}

/** Explains a change of the NoSchedule taints that mirror a node's conditions and its cordon. */
export function explainConditionTaints(record: CauseRecord, node: Node): EventCause {
  const keysOf = (version: Node) => {
    const { add, remove } = conditionTaints(version, '')
    return [...add, ...remove].map(({ key }) => key)
  }
  const keys = keysOf(node)
  if (keys.some((key) => /\/(not-ready|unreachable)$/.test(key)))
    return explainReadiness(record, node)
  const { name } = node.metadata
  const cordon = node.spec.unschedulable ? 'cordoned' : 'no longer cordoned'
  const saw = keys.some((key) => key.endsWith('/unschedulable'))
    ? `saw that ${name} was ${cordon}`
    : `saw that a condition of ${name} had changed`
  return explain(
    saw,
    changeCause<Node>(record, node, (old) => keysOf(old).join() !== keys.join()),
  )
}
