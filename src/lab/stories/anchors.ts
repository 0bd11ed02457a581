// Finds the step at which a story starts or ends.
import { writeOf } from '../../client/causes'
import type { CauseRecord, Step, StepObject } from '../../sim/causes'
import type { StoryRequest } from '../story'

/** Returns the latest step that passes `test`. Undefined if the record has none. */
function findLast(record: CauseRecord, test: (step: Step) => boolean): Step | undefined {
  for (let id = record.lastId; id >= record.firstId; id--) {
    const step = record.step(id) as Step
    if (test(step)) return step
  }
  return undefined
}

/** Whether a step concerns an object. An empty namespace matches `default` too. */
function concerns({ object }: Step, { kind, namespace, name }: StepObject): boolean {
  if (object?.name !== name || object.kind !== kind) return false
  return object.namespace === '' || object.namespace === (namespace || 'default')
}

/** Returns the anchor's step. Undefined if it hasn't happened, or has been forgotten. */
export function findAnchor(
  record: CauseRecord,
  { question, anchor }: StoryRequest,
): Step | undefined {
  if (anchor.type === 'step') return record.step(anchor.id)
  if (anchor.type === 'input') {
    let first: Step | undefined
    findLast(record, (step) => {
      if (step.time >= anchor.since && step.actor === 'user') first = step
      return step.time < anchor.since
    })
    return first
  }
  return findLast(record, (step) => {
    const write = concerns(step, anchor.object) ? writeOf(step) : undefined
    if (!write || anchor.type === 'objectState') return write !== undefined
    return question === 'follow' ? step.actor === 'user' : !write.before
  })
}
