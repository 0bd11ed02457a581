interface Tally {
  passed: number
  total: number
}

/** The minimum percentage for each metric, or one minimum for all. */
export type Floors = number | { readonly [metric: string]: number }

/** Counts how many responses matched the recording, per metric (such as `create object`). */
export class GoldenScore {
  readonly failures: string[] = []
  readonly #tallies = new Map<string, Tally>()

  /** Records one comparison. `describeMismatch` is called only if the comparison failed. */
  count(metric: string, isSame: boolean, describeMismatch: () => string): void {
    const tally = this.#tallies.get(metric) ?? { passed: 0, total: 0 }
    this.#tallies.set(metric, tally)
    tally.total += 1
    if (isSame) tally.passed += 1
    else this.failures.push(`${metric}: ${describeMismatch()}`)
  }

  /** The percentage of matches for each metric, rounded down so that 100 means that all matched. */
  get percents(): { readonly [metric: string]: number } {
    const entries = [...this.#tallies].map(([metric, { passed, total }]) => [
      metric,
      Math.floor((passed * 1000) / total) / 10,
    ])
    return Object.fromEntries(entries)
  }

  lines(): string[] {
    const { percents } = this
    return [...this.#tallies].map(
      ([metric, { passed, total }]) =>
        `${metric.padEnd(24)} ${`${passed}/${total}`.padStart(10)} ${percents[metric]} %`,
    )
  }

  /**
   * Returns a message for each metric whose percentage of matches is below its required minimum in
   * `floors`. A metric that has a minimum but no results counts as below it.
   */
  belowFloors(floors: Floors): string[] {
    const { percents } = this
    const floorEntries =
      typeof floors === 'number'
        ? Object.keys(percents).map((metric) => [metric, floors] as const)
        : Object.entries(floors)
    return floorEntries
      .filter(([metric, floor]) => !((percents[metric] ?? -1) >= floor))
      .map(([metric, floor]) => `${metric}: ${percents[metric] ?? 'nothing'} is below ${floor} %`)
  }
}
