import { isEarned, type VerifiedStep } from '#teaching/lessons/results/verify-run'

type Steps = readonly Pick<VerifiedStep, 'step' | 'doneAt' | 'isPlayed'>[]

/** The first step that the student solved, or else worked on. If the page played them all, it is the last. */
const ownStepOf = (steps: Steps): number =>
  (steps.find(isEarned) ?? steps.find(({ isPlayed }) => !isPlayed) ?? steps.at(-1))?.step ?? 0

/** Sorts a result's runs by step, and gives the button of each a label of its own. */
export function labelRuns<Run extends { readonly steps: Steps }>(
  runs: readonly Run[],
): readonly (Run & { readonly label: string })[] {
  const sorted = runs.toSorted((a, b) => ownStepOf(a.steps) - ownStepOf(b.steps))
  return sorted.map((run) => {
    const step = ownStepOf(run.steps)
    const alike = sorted.filter(({ steps }) => ownStepOf(steps) === step)
    const suffix = alike.length > 1 ? `, run ${alike.indexOf(run) + 1}` : ''
    return { ...run, label: runs.length > 1 ? `Open step ${step + 1}${suffix}` : 'Open' }
  })
}
