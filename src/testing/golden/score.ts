interface Tally {
  passed: number
  total: number
}

/** The minimum percentage for each metric, or one minimum for all. */
export type Floors = number | { readonly [figure: string]: number }

/** Counts how many responses matched the recording, per metric (such as `create object`). */
export class Score {
  readonly failures: string[] = []
  readonly #tallies = new Map<string, Tally>()

  /** Records one comparison. `describeMismatch` is called only if the comparison failed. */
  count(figure: string, isSame: boolean, why: () => string): void {
    const tally = this.#tallies.get(figure) ?? { passed: 0, total: 0 }
    this.#tallies.set(figure, tally)
    tally.total += 1
    if (isSame) tally.passed += 1
    else this.failures.push(`${figure}: ${why()}`)
  }

  /** The percentage of matches for each metric, rounded down so that 100 means that all matched. */
  get percents(): { readonly [figure: string]: number } {
    const entries = [...this.#tallies].map(([figure, { passed, total }]) => [
      figure,
      Math.floor((passed * 1000) / total) / 10,
    ])
    return Object.fromEntries(entries)
  }

  lines(): string[] {
    const { percents } = this
    return [...this.#tallies].map(
      ([figure, { passed, total }]) =>
        `${figure.padEnd(24)} ${`${passed}/${total}`.padStart(10)} ${percents[figure]} %`,
    )
  }

  /**
   * Returns a message for each metric that is below its floor. A metric that has a floor but no
   * results counts as below it.
   */
  fallenBelow(floors: Floors): string[] {
    const { percents } = this
    const named =
      typeof floors === 'number'
        ? Object.keys(percents).map((figure) => [figure, floors] as const)
        : Object.entries(floors)
    return named
      .filter(([figure, floor]) => !((percents[figure] ?? -1) >= floor))
      .map(([figure, floor]) => `${figure}: ${percents[figure] ?? 'nothing'} is below ${floor} %`)
  }
}
