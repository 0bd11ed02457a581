// Decides when an exam is judged, and collects the results of its tasks.
import { type Micros, minutes, seconds } from '../../sim/time'
import type { CheckStatus, GoalResult, StepStatus } from '../lessons/lesson-step'
import { holdDuration } from './step-progress'

/** The shortest wait after the end, in which probes and traffic show the last command's effect. */
const settleTimeMin: Micros = seconds(30)
/** The wait after which a cluster is judged even if it hasn't settled. */
const settleTimeMax: Micros = minutes(2)

interface CompiledTask {
  readonly goals: readonly (() => CheckStatus)[]
  readonly mistakes: readonly (() => CheckStatus)[]
}

export class ExamProgress {
  /** Keeps its identity while nothing in it changes. */
  status: StepStatus
  readonly #tasks: readonly CompiledTask[]
  /** By task. A goal `holds` until it fails once in the judging. Undefined before the first update. */
  #goals: readonly (readonly GoalResult[])[] | undefined
  /** Undefined until the exam has ended and the cluster has settled. */
  #judgingSince: Micros | undefined

  constructor(step: number, beganAt: Micros, tasks: readonly CompiledTask[]) {
    this.status = { step, beganAt, goals: [], mistakes: [], mistakesMade: [] }
    this.#tasks = tasks
  }

  /** Only the first call has an effect. */
  finish(now: Micros): void {
    if (this.status.endedAt === undefined) this.status = { ...this.status, endedAt: now }
  }

  /** Called at the exam's start and then every second. No check is evaluated while the user works. */
  update(now: Micros, isSettled: boolean): void {
    this.#goals ??= this.#tasks.map(({ goals }) =>
      goals.map((check) => ({ holds: true, heldAtStart: check().holds })),
    )
    const { endedAt = now } = this.status
    if (now - endedAt >= (isSettled ? settleTimeMin : settleTimeMax)) this.#judgingSince ??= now
    if (this.#judgingSince === undefined) return
    this.#goals = this.#goals.map((goals, task) =>
      goals.map((goal, i) => (goal.holds ? { ...goal, ...this.#tasks[task]!.goals[i]!() } : goal)),
    )
    if (now - this.#judgingSince < holdDuration) return
    const tasks = this.#goals.map((goals, task) => ({
      goals,
      mistakes: this.#tasks[task]!.mistakes.map((check) => check()),
    }))
    this.status = { ...this.status, doneAt: now, tasks }
  }
}
