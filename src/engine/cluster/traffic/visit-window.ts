import { recentSeconds, type VisitCounts } from '../../lab/state'
import { type Micros, seconds } from '../../sim/time'

interface Outcome {
  readonly endedAt: Micros
  readonly status: number
  readonly isSuccess: boolean
}

/** Counts the visits that ended in the last `recentSeconds`, whenever they began. */
export class VisitWindow {
  readonly #outcomes: Outcome[] = []

  add(outcome: Outcome): void {
    this.#outcomes.push(outcome)
    while (!isRecent(this.#outcomes[0]!, outcome.endedAt)) this.#outcomes.shift()
  }

  counts(now: Micros): VisitCounts {
    const statuses: { [status: string]: number } = {}
    let [answered, failed] = [0, 0]
    for (const outcome of this.#outcomes) {
      if (!isRecent(outcome, now)) continue
      statuses[outcome.status] = (statuses[outcome.status] ?? 0) + 1
      if (outcome.isSuccess) answered++
      else failed++
    }
    return { answered, failed, statuses }
  }
}

const isRecent = ({ endedAt }: Outcome, now: Micros) => endedAt > now - seconds(recentSeconds)
