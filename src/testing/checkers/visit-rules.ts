import type { ActionReport } from '#engine/lab/explanations/result'
import type { HistoryInspection } from '#engine/lab/inspections/history'
import type { Micros } from '#engine/sim/time'
import type { Scenario } from '../scenario/scenario'
import type { InvariantReporter } from './reporter'

/** Checks that the Visitors' total, the timeline and an incident's result count the same failures. */
export class VisitRules {
  readonly #reporter: InvariantReporter
  readonly #c: Scenario
  /** When each failed visit ended. */
  readonly #failures: Micros[] = []
  /** When an incident may have begun. */
  readonly #starts = new Set<Micros>()

  constructor(reporter: InvariantReporter, c: Scenario) {
    this.#reporter = reporter
    this.#c = c
    c.cluster.visitListeners.add(({ responses }) => {
      if (responses.some(({ status }) => status === 0 || status >= 500)) this.#failures.push(c.now)
    })
  }

  checkTotals({ visits }: HistoryInspection): void {
    const own = this.#failures.length
    const totals = {
      'the timeline': visits.reduce((sum, { failed }) => sum + failed, 0),
      Visitors: this.#c.state.traffic?.[0]?.failed,
    }
    for (const [name, total] of Object.entries(totals))
      this.#reporter.assert(total === own, 'DG9', `${name} has ${total} failed visits, not ${own}`)
  }

  /**
   * Call it before each action, with the result that the action is going to replace. An incident
   * begins with an action, or with a result's own step, such as a timeout in a slow network.
   */
  noteAction(replaced: ActionReport | undefined): void {
    if (replaced) this.#starts.add(replaced.actedAt)
    this.#starts.add(this.#c.now)
  }

  checkResult({ text, detail, failedVisits, actedAt }: ActionReport): void {
    if (failedVisits === undefined) return
    this.#reporter.sometimes('a result counted the failed visits')
    const starts = [...this.#starts, actedAt]
    const counts = starts.map((time) => this.#failures.filter((at) => at > time).length)
    const isTrue = counts.includes(failedVisits)
    this.#reporter.assert(
      isTrue,
      'DG9',
      `"${text} ${detail}" counts ${failedVisits}, but the actions left ${counts}`,
    )
  }
}
