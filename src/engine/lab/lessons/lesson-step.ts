// A lesson's step as the engine sees it: checks to evaluate, and their results.
import type { Micros } from '../../sim/time'

/** The checks of one step, as CEL expressions in the order of the lesson's file. */
export interface StepChecks {
  /** The step's position in its lesson, from 0. */
  readonly step: number
  readonly goals: readonly string[]
  readonly mistakes: readonly string[]
  readonly choices: readonly string[]
  /** Checks that are only reported, for the names in `Show`. Undefined unless the bot plays. */
  readonly shown?: readonly string[]
  /** An exam's tasks, which are judged after `finishExam`. The lists above are then empty. */
  readonly tasks?: readonly Pick<StepChecks, 'goals' | 'mistakes'>[]
}

export interface CheckStatus {
  readonly holds: boolean
  /** Why the check couldn't be evaluated, which makes it false. Undefined if it could. */
  readonly error?: string
}

export interface GoalResult extends CheckStatus {
  readonly heldAtStart: boolean
}

/** The results of one task's checks at the end of an exam. */
export interface TaskResult {
  readonly goals: readonly GoalResult[]
  readonly mistakes: readonly CheckStatus[]
}

/** The results of a step's checks. They stop changing when the step is done or the next one begins. */
export interface StepStatus {
  readonly step: number
  readonly beganAt: Micros
  /** Each goal's result at the latest whole second, or at `beganAt` before the first. */
  readonly goals: readonly CheckStatus[]
  /** A mistake `holds` once its check has been true for five seconds, and until it is false again. */
  readonly mistakes: readonly CheckStatus[]
  /** The positions of the mistakes that have held at any time in this step. */
  readonly mistakesMade: readonly number[]
  /** When all goals had held for five seconds. Undefined if the step isn't done. */
  readonly doneAt?: Micros
  /** Each choice's result at `doneAt`. Undefined if the step isn't done. */
  readonly choices?: readonly CheckStatus[]
  /** The results of `shown` at `doneAt`, and whether each has ever held. Undefined until then. */
  readonly shown?: readonly (CheckStatus & { readonly hasHeld: boolean })[]
  /** When the user finished the exam. Undefined until then, and outside an exam. */
  readonly endedAt?: Micros
  /** An exam's results. Undefined until it has been judged, at `doneAt`. */
  readonly tasks?: readonly TaskResult[]
}
