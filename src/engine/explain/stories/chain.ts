// Walks the cause record backward, from a step to its first cause.

import type { Story } from '../../lab/explanations/story'
import type { CauseRecord, CauseStep } from '../../sim/causes'

export interface CauseChain {
  /** The steps from the first known cause to the last step. */
  readonly steps: readonly CauseStep[]
  readonly origin: Story['origin']
}

/** Classifies how a chain begins: with the boot, a schedule, the user's input, or a forgotten or unknown cause. */
function originOf(first: CauseStep): Story['origin'] {
  if (first.verb === 'boot') return 'start'
  if (first.verb === 'schedule') return 'schedule'
  if (first.actor === 'user') return 'input'
  return first.because.length > 0 ? 'forgotten' : 'unknown'
}

/** Returns the chain that leads to `last`, oldest step first. It follows only the main cause of each step. */
export function chainTo(record: CauseRecord, last: CauseStep): CauseChain {
  const steps = [last]
  const causeOf = (step: CauseStep) => record.step(step.because[0] ?? 0)
  for (let step = causeOf(last); step; step = causeOf(step)) steps.push(step)
  steps.reverse()
  return { steps, origin: originOf(steps[0] as CauseStep) }
}
