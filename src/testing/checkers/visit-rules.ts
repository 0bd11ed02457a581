import type { ActionReport } from '../../lab/explanations/result'
import type { HistoryInspection } from '../../lab/inspections/history'
import type { Micros } from '../../sim/time'
import type { Scenario } from '../scenario/scenario'
import type { InvariantReporter } from './reporter'

/** Checks that the Visitors' total, the timeline and an incident's result count the same failures. */
export class VisitRules {
  readonly #reporter: InvariantReporter
  readonly #c: Scenario
  /** When each failed visit ended. */
  readonly #failures: Micros[] = []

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
   * An incident begins with one of the actions, whose times are `actionTimes`, or with the result's
   * own step, such as the restart of a slow master's API server.
   */
  checkResult(report: ActionReport, actionTimes: readonly Micros[]): void {
    const { text, detail, failedVisits, actedAt } = report
    if (failedVisits === undefined) return
    this.#reporter.sometimes('a result counted the failed visits')
    const starts = [...actionTimes, actedAt]
    const counts = starts.map((time) => this.#failures.filter((at) => at > time).length)
    const isTrue = counts.includes(failedVisits)
    this.#reporter.assert(
      isTrue,
      'DG9',
      `"${text} ${detail}" counts ${failedVisits}, but the actions left ${counts}`,
    )
  }
}
