import type { Cluster } from '../../cluster/cluster'
import type { VisitListener } from '../../cluster/traffic/traffic-generator'
import { type Micros, seconds } from '../../sim/time'
import { barSeconds, type Outcome, recoverySeconds, visitsPerSecond } from '../report'

/** Records the visits that begin from now on. They end out of order, because some time out. */
export class VisitLog {
  readonly #cluster: Cluster
  readonly #since: Micros
  readonly #visits: { readonly at: Micros; readonly isSuccess: boolean }[] = []
  /** When the latest failure became known, or else when this log began. */
  #troubleAt: Micros
  #failedCount = 0

  constructor(cluster: Cluster, onEnd: VisitListener) {
    const { sim } = cluster
    this.#cluster = cluster
    this.#since = sim.now
    this.#troubleAt = sim.now
    cluster.visitListeners.add((visit) => {
      const { startedAt, failure } = visit
      const isSuccess = !failure
      if (startedAt < this.#since) return
      this.#visits.push({ at: startedAt - this.#since, isSuccess })
      if (!isSuccess) this.#troubleAt = sim.now
      if (!isSuccess) this.#failedCount++
      onEnd(visit)
    })
  }

  /** Whether no visit has failed for a while. */
  get isCalm(): boolean {
    return this.#cluster.sim.now - this.#troubleAt >= seconds(recoverySeconds)
  }

  summarize(): Pick<Outcome, 'sent' | 'failed' | 'outageSeconds' | 'recovered' | 'failedShares'> {
    const visits = this.#visits.toSorted((a, b) => a.at - b.at)
    const bars: { sent: number; failed: number }[] = []
    let outage = 0
    let lastFailure = Number.NEGATIVE_INFINITY
    for (const { at, isSuccess } of visits) {
      const index = Math.floor(at / seconds(barSeconds))
      const { sent = 0, failed = 0 } = bars[index] ?? {}
      bars[index] = { sent: sent + 1, failed: failed + Number(!isSuccess) }
      if (isSuccess) continue
      const gap = at - lastFailure
      outage += gap < seconds(recoverySeconds) ? gap : seconds(1) / visitsPerSecond
      lastFailure = at
    }
    return {
      sent: visits.length,
      failed: this.#failedCount,
      outageSeconds: Math.ceil(outage / seconds(1)),
      recovered: this.isCalm,
      failedShares: Array.from(bars, (bar) => (bar ? bar.failed / bar.sent : 0)),
    }
  }
}
