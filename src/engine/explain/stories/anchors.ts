// Finds the step at which a story starts or ends.
import { refusalOf, writeOf } from '../../client/causes'
import type { StoryRequest } from '../../lab/explanations/story'
import type { CauseRecord, CauseStep, StepObject } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { readyCount } from './status-clauses'
import { describeStep } from './step-clauses'

/** Returns the anchor's step. Undefined if it hasn't happened, or has been forgotten. */
export function findAnchor(
  record: CauseRecord,
  { question, anchor }: StoryRequest,
): CauseStep | undefined {
  if (anchor.type === 'step') return record.step(anchor.id)
  if (anchor.type === 'input') return findInput(record, anchor.since)
  const find = (test: (step: CauseStep) => boolean) =>
    findLast(record, (step) => concerns(step, anchor.object) && test(step))
  if (anchor.type === 'objectState') return find(changesState)
  if (question === 'why') return find(({ verb }) => verb === 'create')
  // A machine that the user never wrote to can still be the target of a lab command.
  const isInput = (step: CauseStep) => step.actor === 'user' && !refusalOf(step)
  return find((step) => isInput(step) && writeOf(step) !== undefined) ?? find(isInput)
}

function findLast(record: CauseRecord, test: (step: CauseStep) => boolean): CauseStep | undefined {
  for (let id = record.lastId; id >= record.firstId; id--) {
    const step = record.step(id) as CauseStep
    if (test(step)) return step
  }
  return undefined
}

/** Returns the user's first input at or after `since`. A request that a typed command sends doesn't count as one. */
function findInput(record: CauseRecord, since: Micros): CauseStep | undefined {
  let first: CauseStep | undefined
  const earlier = findLast(record, (step) => {
    if (step.time < since) return true
    const isRequest = writeOf(step) !== undefined || refusalOf(step) !== undefined
    const isInput = step.actor === 'user' && (step.because.length === 0 || !isRequest)
    if (isInput) first = step
    return false
  })
  // If the record has dropped steps, and has none from before `since`, it may have dropped the real first input too.
  return earlier || record.firstId === 1 ? first : undefined
}

/** Whether a step concerns an object. An empty namespace also matches the namespace `default`. */
function concerns({ object }: CauseStep, { kind, namespace, name }: StepObject): boolean {
  if (object?.name !== name || object.kind !== kind) return false
  return object.namespace === '' || object.namespace === (namespace || 'default')
}

/** Whether a step changed how its object is doing. */
function changesState(step: CauseStep): boolean {
  if (refusalOf(step)) return false
  const { before, after } = writeOf(step) ?? {}
  if (before && after && readyCount(before) !== readyCount(after)) return true
  if (step.object?.kind === 'HorizontalPodAutoscaler' && step.decision) return true
  return step.verb === 'create' || describeStep(step).weight !== 'routine'
}
