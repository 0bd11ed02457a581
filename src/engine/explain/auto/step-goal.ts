import type { StepStatus } from '../../lab/lessons/lesson-step'
import { type Micros, minutes, seconds } from '../../sim/time'

/** How far Auto skips toward a goal after the learner's change. It is enough for a lost node's pods to be evicted. */
const afterChangeMax = minutes(7)
/** How far Auto skips after any command, which may have changed what the API doesn't show, such as a pod's files. */
const afterCommandMax = seconds(100)

interface Facts {
  readonly step: StepStatus
  /** The time of the learner's latest input, which may only have read something. */
  readonly actedAt: Micros
  /** The time of the latest input that changed the cluster. */
  readonly changedAt: Micros
  readonly isCommandRunning: boolean
  readonly awaitsLearner: boolean
  /** Whether the learner's change has its result, and no timer, Job or autoscaler will change anything more. */
  readonly isQuiet: boolean
}

/** Returns how far Auto skips by itself toward a lesson step's goals. Undefined if the learner must act first. */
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
