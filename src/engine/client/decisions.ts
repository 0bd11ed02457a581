// How a component states why it writes. A sync is level-triggered, so the event that queued it may
// be unrelated to what it does. These functions find the cause in the objects' histories instead,
// which also works for a new leader that never received the event.
import type { KubeObject } from '../api/object'
import {
  type CauseRecord,
  type CauseStep,
  type EventCause,
  mergeCauses,
  type StepObject,
  unknownCause,
} from '../sim/causes'
import type { ProcessEnv } from '../sim/process'
import type { Task } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import { type Write, writeOf } from './causes'
import type { DecisionRule } from './rules'

/** Returns `because` with a decision. `Decision.saw` describes the form of `saw`. */
export function explain(saw: string, because: EventCause, count?: number): EventCause {
  return { steps: because.steps, decision: count === undefined ? { saw } : { saw, count } }
}

/** Adds the rule that an explained decision follows. */
export function withRule(cause: EventCause, rule: DecisionRule | undefined): EventCause {
  return rule && cause.decision ? { ...cause, decision: { ...cause.decision, rule } } : cause
}

/** Runs a task with the given cause. The calling task then continues with its own cause. */
export function* withCause<T>(record: CauseRecord, cause: EventCause, task: Task<T>): Task<T> {
  const outer = record.current
  record.current = cause
  const result = yield* task
  record.current = outer
  return result
}

/** Returns a step as a cause, or the unknown cause if there is no step. */
export function causeOf(step: CauseStep | undefined): EventCause {
  return step ? { steps: [step.id] } : unknownCause
}

/** Returns the cause whose decisive step happened later. */
export function laterCause(a: EventCause, b: EventCause): EventCause {
  return (b.steps[0] ?? 0) > (a.steps[0] ?? 0) ? b : a
}

/** Returns the decisive cause, followed by the events that queued the running sync. */
export function withTrigger(record: CauseRecord, decisive: EventCause): EventCause {
  return decisive.steps.length > 0 ? mergeCauses(decisive, record.current) : decisive
}

/** Returns the step of a write that `find` knows under `key`. Undefined if it is not recorded. */
function findStep(record: CauseRecord, key: string | number): CauseStep | undefined {
  return record.step(record.find(key).steps[0] ?? 0)
}

/**
 * Returns the write that brought an object into its present state: the latest one before which
 * `differs` was true, or else the object's creation.
 */
export function changeCause<T extends KubeObject>(
  record: CauseRecord,
  object: KubeObject,
  differs: (before: T) => boolean,
): EventCause {
  let step = findStep(record, Number(object.metadata.resourceVersion))
  while (step) {
    const { before, previousRevision } = writeOf(step) as Write
    if (!before || differs(before as T)) break
    step = findStep(record, previousRevision)
  }
  return causeOf(step)
}

/** A write that gave an object a new `generation`. `before` is undefined for its creation. */
export interface SpecChange<T> {
  readonly step: CauseStep
  readonly before: T | undefined
  readonly after: T
}

/** Yields the recorded changes of an object's spec up to this version, newest first. */
export function* specChanges<T extends KubeObject>(
  record: CauseRecord,
  object: T,
): Generator<SpecChange<T>> {
  const { uid } = object.metadata
  for (let generation = object.metadata.generation ?? 1; generation > 0; generation--) {
    const step = findStep(record, generation > 1 ? `${uid}/${generation}` : `${uid}`)
    if (!step) return
    const { before, after } = writeOf(step) as Write
    yield { step, before: before as T | undefined, after: after as T }
  }
}

/** Like `changeCause`, but skips the writes that left the spec unchanged. */
export function specChangeCause<T extends KubeObject>(
  record: CauseRecord,
  object: T,
  differs: (before: T, after: T) => boolean,
): EventCause {
  for (const { step, before, after } of specChanges(record, object)) {
    if (!before || differs(before, after)) return causeOf(step)
  }
  return unknownCause
}

export interface Timeout {
  readonly actor: string
  readonly object: StepObject
  /** What the actor waited for, as a clause in the past tense. */
  readonly text: string
  readonly detail?: unknown
}

/** Records that a named timer expired, and returns that step. `because` is what started the timer. */
export function recordTimeout(
  { causes, self }: ProcessEnv,
  timeout: Timeout,
  because: EventCause,
): EventCause {
  const action = { ...timeout, verb: 'timeout', machine: self.machine }
  return causes.within({ steps: because.steps }, () => causes.add(action))
}

/** Formats a duration in whole seconds: `50 s`. */
export const formatSeconds = (duration: Micros): string => `${Math.round(duration / seconds(1))} s`

export const formatPods = (count: number): string => (count === 1 ? '1 pod' : `${count} pods`)
