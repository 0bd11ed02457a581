// Decides when a step is done and when a mistake is shown, from its checks' results over time.
import { type Micros, seconds } from '../../sim/time'
import type { CheckStatus, StepStatus } from '../lessons/lesson-step'

/** How long all goals must hold before a step is done, and a mistake's check before it is shown. */
export const holdDuration: Micros = seconds(5)

/** The current results of a step's checks. The choices are evaluated only when the step is done. */
interface StepResults {
  readonly goals: readonly CheckStatus[]
  readonly mistakes: readonly CheckStatus[]
  choices(): readonly CheckStatus[]
  /** Each is evaluated until it has held, and once more when the step is done. */
  readonly shown?: readonly (() => CheckStatus)[]
}

const areSame = (a: readonly CheckStatus[], b: readonly CheckStatus[]): boolean =>
  a.length === b.length &&
  a.every(({ holds, error }, i) => holds === b[i]?.holds && error === b[i]?.error)

export class StepProgress {
  /** Keeps its identity while nothing in it changes. */
  status: StepStatus
  /** Since when all goals have held. Undefined if one doesn't. */
  #goalsSince: Micros | undefined
  #mistakesSince: readonly (Micros | undefined)[] = []
  #hasHeld: readonly boolean[] = []

  constructor(step: number, beganAt: Micros) {
    this.status = { step, beganAt, goals: [], mistakes: [], mistakesMade: [] }
  }

  update(now: Micros, results: StepResults): void {
    const { status } = this
    const { goals } = results
    const isLongAgo = (since: Micros | undefined) =>
      since !== undefined && now - since >= holdDuration
    this.#goalsSince = goals.every(({ holds }) => holds) ? (this.#goalsSince ?? now) : undefined
    this.#mistakesSince = results.mistakes.map(({ holds }, i) =>
      holds ? (this.#mistakesSince[i] ?? now) : undefined,
    )
    const mistakes = results.mistakes.map((result, i) => ({
      ...result,
      holds: isLongAgo(this.#mistakesSince[i]),
    }))
    this.#hasHeld = results.shown?.map((check, i) => this.#hasHeld[i] || check().holds) ?? []
    const isDone = goals.length === 0 || isLongAgo(this.#goalsSince)
    if (!isDone && areSame(goals, status.goals) && areSame(mistakes, status.mistakes)) return
    const mistakesMade = mistakes.flatMap(({ holds }, i) =>
      holds || status.mistakesMade.includes(i) ? i : [],
    )
    const shown =
      isDone && results.shown?.map((check, i) => ({ ...check(), hasHeld: this.#hasHeld[i]! }))
    const end = isDone ? { doneAt: now, choices: results.choices(), ...(shown && { shown }) } : {}
    this.status = { ...status, goals, mistakes, mistakesMade, ...end }
  }
}
