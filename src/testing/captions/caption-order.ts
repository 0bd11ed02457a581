import type { Caption } from '#engine/lab/explanations/caption'
import type { CauseRecord, StepId } from '#engine/sim/causes'

/** Returns a step and all of its recorded causes, direct or not. */
function ancestorsOf(record: CauseRecord, id: StepId): ReadonlySet<StepId> {
  const ancestors = new Set([id])
  for (const ancestor of ancestors) {
    for (const cause of record.step(ancestor)?.because ?? []) ancestors.add(cause)
  }
  return ancestors
}

/** Describes each caption that is listed before the caption of one of its causes. */
export function effectsBeforeCauses(record: CauseRecord, captions: readonly Caption[]): string[] {
  return captions.flatMap((effect, index) => {
    const ancestors = ancestorsOf(record, effect.step)
    return captions
      .slice(index + 1)
      .filter(({ step }) => step !== effect.step && ancestors.has(step))
      .map((cause) => `“${effect.text}” precedes its cause “${cause.text}”`)
  })
}
