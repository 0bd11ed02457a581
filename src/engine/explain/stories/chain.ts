// Walks the cause record backward, from a step to its first cause.

import type { Story } from '../../lab/explanations/story'
import type { CauseRecord, CauseStep } from '../../sim/causes'

export interface CauseChain {
  /** The steps from the first known cause to the last step. */
  readonly steps: readonly CauseStep[]
  readonly origin: Story['origin']
}

/** Returns what the first step of a chain goes back to. */
function originOf(first: CauseStep): Story['origin'] {
  if (first.verb === 'boot') return 'start'
  if (first.verb === 'schedule') return 'schedule'
  if (first.actor === 'user') return 'input'
  return first.because.length > 0 ? 'forgotten' : 'unknown'
}

/** Returns the decisive causes of `last`, followed by `last` itself. */
export function chainTo(record: CauseRecord, last: CauseStep): CauseChain {
  const steps = [last]
  const causeOf = (step: CauseStep) => record.step(step.because[0] ?? 0)
  for (let step = causeOf(last); step; step = causeOf(step)) steps.push(step)
  steps.reverse()
  return { steps, origin: originOf(steps[0] as CauseStep) }
}
