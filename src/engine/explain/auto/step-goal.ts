import type { StepStatus } from '../../lab/lessons/lesson-step'
import { type Micros, minutes, seconds } from '../../sim/time'

/** How far Auto skips toward a goal after the learner's change: past a lost node's eviction. */
const afterChangeMax = minutes(7)
/** A later command may change something that the API doesn't see, such as a container's files. */
const afterCommandMax = seconds(100)

interface Facts {
  readonly step: StepStatus
  /** The time of the learner's latest input, which may only have read something. */
  readonly actedAt: Micros
  /** The time of the latest input that changed the cluster. */
  readonly changedAt: Micros
  readonly isCommandRunning: boolean
  readonly awaitsLearner: boolean
  /** Whether the change has its result, and no timer, Job or autoscaler is going to add to it. */
  readonly isQuiet: boolean
}

/** Returns the end of an unasked skip toward a step's goals. Undefined if it is the learner's turn. */
export function goalSkipEnd(facts: Facts): Micros | undefined {
  const { step, actedAt, changedAt, isCommandRunning, awaitsLearner, isQuiet } = facts
  if (actedAt <= step.beganAt) return undefined
  if (isCommandRunning) return actedAt + afterChangeMax
  if (awaitsLearner || changedAt <= step.beganAt) return undefined
  return Math.max(
    changedAt + (isQuiet ? afterCommandMax : afterChangeMax),
    actedAt + afterCommandMax,
  )
}
