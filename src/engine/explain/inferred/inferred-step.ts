import { parseTime } from '../../api/machinery/time'
import type { KubeObject } from '../../api/object'
import { stepObject } from '../../client/causes'
import type { StepEvidence } from '../../lab/explanations/story'
import type { StepObject } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import { labelOf } from '../stories/names'
import type { ObservedWrite } from './observations'

/**
 * What a step means for its object. Timestamps have whole seconds, and within a second the steps of
 * a story normally happen in this order.
 */
const stepTypes = [
  /** A client changed the spec. */
  'change',
  'create',
  /** The Deployment controller resized the ReplicaSet. */
  'scaleUp',
  'bind',
  'pull',
  'pulled',
  'start',
  /** Any other Event or condition, if it reports no problem. */
  'report',
  'exit',
  'warning',
  'backOff',
  'ready',
  /** The Node stopped being Ready, or the pod did because of its Node. */
  'notReady',
  /** The Node got a NoExecute taint. */
  'taint',
  'scaleDown',
  /** The object's deletion began, or its kubelet evicted the pod. */
  'delete',
  'stop',
  'remove',
  /** A workload's controller reported the outcome of its pods' work. */
  'succeed',
  'fail',
] as const

export type StepType = (typeof stepTypes)[number]

const reactionTypes: readonly StepType[] = ['create', 'scaleUp', 'scaleDown', 'delete', 'stop']

/** The steps that can show why a pod doesn't work. */
export const problemTypes: readonly StepType[] = ['exit', 'warning', 'backOff', 'notReady']

/** Something that happened to an object of a real cluster, with the traces that it left. */
export interface InferredStep {
  readonly type: StepType
  readonly object: KubeObject
  /** Microseconds since the Unix epoch, rounded down to a second. */
  readonly time: Micros
  /** True if `time` is estimated from the write's arrival, and so may be later than its effects. */
  readonly isArrivalTime?: boolean
  /** The component's name, or `unknownActor` for any client. */
  readonly actor: string
  /** The rest of the sentence, without the final period. */
  readonly text: string
  /** Returns `text` for several objects, such as `3 pods`. Undefined to count them in a further sentence. */
  readonly plural?: ((objects: string) => string) | undefined
  /** Distinguishes steps of one type that must not share a row, such as Events by their reason. */
  readonly variant?: string | undefined
  readonly evidence: readonly StepEvidence[]
  /** Undefined unless the page watched the step's write. */
  readonly write?: ObservedWrite | undefined
  /** The field manager of a client's write. Undefined if it is unknown. */
  readonly manager?: string | undefined
  /** For a resize, the numbers of replicas. `from` is undefined if an old controller omitted it. */
  readonly replicas?: { readonly from: number | undefined; readonly to: number }
}

/** How much two times can differ and still belong to one step, such as an Event's timestamp and a write's arrival. */
export const timeTolerance: Micros = seconds(2)

export function floorToSecond(time: Micros): Micros {
  return time - (time % seconds(1))
}

/** Returns a timestamp as a step's time. Undefined if it is missing or invalid. */
export function timeOf(timestamp: string | null | undefined): Micros | undefined {
  const time = timestamp ? parseTime(timestamp) : undefined
  return time === undefined ? undefined : floorToSecond(time)
}

export function rankOf({ type }: InferredStep): number {
  return stepTypes.indexOf(type)
}

export function compareSteps(a: InferredStep, b: InferredStep): number {
  return a.time - b.time || rankOf(a) - rankOf(b)
}

/** Whether the times allow that `cause` led to `effect`. */
export function canPrecede(cause: InferredStep, effect: InferredStep): boolean {
  // Only the first reaction to a write can happen before the page receives that write.
  const isEarly = cause.isArrivalTime && reactionTypes.includes(effect.type)
  return cause.time <= effect.time + (isEarly ? timeTolerance : 0)
}

export function referenceTo(object: KubeObject): StepObject {
  return stepObject(object.kind ?? '', object)
}

/** Returns an object's kind and name: `pod web…x2x9k`. */
export function labelFor(object: KubeObject): string {
  return labelOf(referenceTo(object))
}
