// A stored prediction is a position among the choices of one revision, which another may reorder.
import type { CheckedItem, Lesson } from '../format/lesson'
import { parseLesson } from '../format/parse-lesson'
import { parseVariant } from '../format/parse-variant'
import { plainText } from '../format/plain-text'
import { revisionOf } from '../format/revision'
import type { StepReport } from '../results/result-file'
import { builtInIdOf, revisionsOf } from '../revisions'

/**
 * Returns the position that each step's predicted choice has in `lesson`. Undefined if there is no
 * prediction, or the choice is gone. In a teacher's own lesson, which has no history, the position
 * stays. Downloads the other revisions that have a prediction, and so may reject like `loadText`.
 */
export function predictedChoices(
  lesson: Lesson,
  reports: { readonly [step: number]: Partial<StepReport> | undefined },
): Promise<readonly (number | undefined)[]> {
  return Promise.all(lesson.steps.map((_, step) => predictedChoice(lesson, step, reports[step])))
}

async function predictedChoice(
  lesson: Lesson,
  step: number,
  { prediction, predictedIn }: Partial<StepReport> = {},
): Promise<number | undefined> {
  if (prediction === undefined) return undefined
  const hash = revisionOf(lesson)
  const id = builtInIdOf(hash)
  if (id === undefined) return prediction
  const revisions = revisionsOf(id)
  const original = predictedIn ?? revisions[0]?.hash ?? hash
  if (original === hash) return prediction
  const text = (await revisions.find((revision) => revision.hash === original)?.loadText()) ?? ''
  const [before = [], after = []] = [parseLesson(text), parseVariant(lesson)].map((parsed) =>
    parsed.ok ? parsed.lesson.steps[step]?.prediction?.choices : undefined,
  )
  return before[prediction] && findCounterpart(before[prediction], after)
}

/** Finds the only choice with the same check, or else the only one with the same sentence. */
function findCounterpart(old: CheckedItem, choices: readonly CheckedItem[]): number | undefined {
  const [match] =
    [
      choices.filter(({ check }) => check === old.check),
      choices.filter(({ sentence }) => plainText(sentence) === plainText(old.sentence)),
    ].find(({ length }) => length === 1) ?? []
  return match && choices.indexOf(match)
}
