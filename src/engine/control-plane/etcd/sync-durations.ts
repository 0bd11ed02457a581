import type { ProcessEnv } from '../../sim/process'
import { type Micros, millis, seconds } from '../../sim/time'
import { formatGoDuration } from '../../std/go-duration'
import { log } from './log'

const warnSyncDuration: Micros = seconds(1)
const bucketCount = 14
const metric = 'etcd_disk_wal_fsync_duration_seconds'

/** Logs the WAL's slow syncs, and counts all in a histogram, as `sync` in etcd's `wal.WAL` does. */
export class SyncDurations {
  readonly #env: ProcessEnv
  readonly #buckets = Array.from({ length: bucketCount }, (_, i) => ({
    max: millis(2 ** i),
    count: 0,
  }))
  #count = 0
  #sum: Micros = 0

  constructor(env: ProcessEnv) {
    this.#env = env
  }

  observe(duration: Micros): void {
    this.#count++
    this.#sum += duration
    for (const bucket of this.#buckets) if (duration <= bucket.max) bucket.count++
    if (duration <= warnSyncDuration) return
    const took = formatGoDuration(duration * 1_000)
    log(this.#env, 'warn', { msg: 'slow fdatasync', took, 'expected-duration': '1s' })
  }

  /** Returns the histogram in Prometheus's text format. */
  format(): string {
    const samples = [
      ...this.#buckets.map(({ max, count }) => `bucket{le="${max / seconds(1)}"} ${count}`),
      `bucket{le="+Inf"} ${this.#count}`,
      `sum ${this.#sum / seconds(1)}`,
      `count ${this.#count}`,
    ]
    return `# TYPE ${metric} histogram\n${samples.map((line) => `${metric}_${line}\n`).join('')}`
  }
}
