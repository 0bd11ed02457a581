/** Beyond this many different latencies, new ones are rounded to three digits, to bound the memory. */
const exactValuesMax = 10_000

/** Counts how often each value occurs. */
export class Histogram<T> {
  count = 0
  protected readonly counts = new Map<T, number>()

  record(value: T): void {
    this.counts.set(value, (this.counts.get(value) ?? 0) + 1)
    this.count++
  }

  get sorted(): readonly (readonly [value: T, count: number])[] {
    return [...this.counts].sort(([a], [b]) => (a < b ? -1 : 1))
  }
}

/** The distribution of a load test's response times, in the caller's unit. */
export class Latencies extends Histogram<number> {
  override record(time: number): void {
    super.record(this.counts.size < exactValuesMax ? time : Number(time.toPrecision(3)))
  }

  sum(term = (time: number) => time): number {
    return [...this.counts].reduce((sum, [time, count]) => sum + term(time) * count, 0)
  }

  get statistics() {
    const mean = this.sum() / this.count
    const deviation = Math.sqrt(this.sum((time) => (time - mean) * (time - mean)) / this.count)
    return { mean, deviation, min: this.percentile(0), max: this.percentile(100) }
  }

  percentile(percent: number): number {
    let rank = Math.min(Math.floor((this.count * percent) / 100), this.count - 1)
    for (const [time, count] of this.sorted) {
      if (rank < count) return time
      rank -= count
    }
    return 0
  }
}
