// CI runs a smaller part of the slow tests for each landing, and all of them each night. On a
// developer's computer, all of them run. A landing leaves out each test with `@nightly` in its title.

export const isLanding = Boolean(process.env.CI) && !process.env.KUBARIUM_NIGHTLY

/** Returns all cases, or for a landing the first and then every `interval`th. */
export const sampleOf = <T>(cases: readonly T[], interval: number): readonly T[] =>
  isLanding ? cases.filter((_, index) => index % interval === 0) : cases
