/** Returns how many rounds a randomized test runs. KUBARIUM_ROUNDS overrides the default. */
export const rounds = (defaultCount: number): number =>
  Number(process.env.KUBARIUM_ROUNDS ?? defaultCount)

/** The number of the first round. `KUBARIUM_FIRST=7` starts with the seventh. */
export const firstRound = Number(process.env.KUBARIUM_FIRST ?? 1)
