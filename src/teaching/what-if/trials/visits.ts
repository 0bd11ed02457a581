import type { Cluster } from '#engine/cluster/cluster'
import type { EndedVisit } from '#engine/cluster/traffic/traffic-generator'
import {
  type LabCommand,
  slowVisitSeconds,
  visitTimeoutSeconds,
} from '#engine/lab/commands/commands'
import { type Micros, seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import {
  barSeconds,
  recoverySeconds,
  type VisitOutcome,
  type VisitTarget,
  visitsPerSecond,
} from '../report'

export const startVisitors = (visit: VisitTarget, perSecond = visitsPerSecond): LabCommand => ({
  type: 'startTraffic',
  ...visit,
  perSecond,
  timeoutSeconds: visitTimeoutSeconds,
})

/** Adds up the periods with failed visits, in whole seconds. `times` has the beginning of each. */
export function periodSeconds(times: readonly Micros[]): number {
  const total = times
    .toSorted((a, b) => a - b)
    .map((at, index, all) => at - (all[index - 1] ?? -Infinity))
    .map((interval) =>
      interval < seconds(recoverySeconds) ? interval : seconds(1) / visitsPerSecond,
    )
    .reduce((a, b) => a + b, 0)
  return Math.ceil(total / seconds(1))
}

type Result = 'fast' | 'slow' | 'failed'

/** Records the visits that begin from now on. They end out of order, because some time out. */
export class VisitLog {
  readonly #cluster: Cluster
  readonly #visits: { readonly at: Micros; readonly result: Result }[] = []
  /** When the latest failure became known, or else when this log began. */
  #failedAt: Micros
  /** When a visit last had another result than the one before it. */
  #changedAt: Micros

  /** `onEnd` also gets the time from now to the beginning of the visit. */
  constructor(cluster: Cluster, onEnd: (visit: EndedVisit, at: Micros) => void) {
    const { sim } = cluster
    const since = sim.now
    this.#cluster = cluster
    this.#failedAt = since
    this.#changedAt = since
    cluster.visitListeners.add((visit) => {
      const { startedAt, failure } = visit
      if (startedAt < since) return
      const speed = sim.now - startedAt > seconds(slowVisitSeconds) ? 'slow' : 'fast'
      const result = failure ? 'failed' : speed
      if (result !== this.#visits.at(-1)?.result) this.#changedAt = sim.now
      if (failure) this.#failedAt = sim.now
      this.#visits.push({ at: startedAt - since, result })
      onEnd(visit, startedAt - since)
    })
  }

  /** Whether visits have ended, and none has failed for a while. */
  get isCalm(): boolean {
    const quiet = this.#cluster.sim.now - this.#failedAt
    const { result = 'failed' } = this.#visits.at(-1) ?? {}
    return result !== 'failed' && quiet >= seconds(recoverySeconds)
  }

  /** Whether all visits have had the same result for a while. */
  get isSteady(): boolean {
    return this.#cluster.sim.now - this.#changedAt >= seconds(recoverySeconds)
  }

  summarize(): Pick<VisitOutcome, 'sent' | 'failed' | 'slow' | 'outageSeconds' | 'bars'> {
    const all = this.#visits.toSorted((a, b) => a.at - b.at)
    const having = (wanted: Result, visits = all) =>
      visits.filter(({ result }) => result === wanted)
    const bars: VisitOutcome['bars'][number][] = []
    for (const [index, own] of groupBy(all, ({ at }) => Math.floor(at / seconds(barSeconds)))) {
      const shareOf = (result: Result) => having(result, own).length / own.length
      while (bars.length <= index) bars.push({ failed: shareOf('failed'), slow: shareOf('slow') })
    }
    return {
      sent: all.length,
      failed: having('failed').length,
      slow: having('slow').length,
      outageSeconds: periodSeconds(having('failed').map(({ at }) => at)),
      bars,
    }
  }
}
