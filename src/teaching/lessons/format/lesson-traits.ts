// How a lesson and an example differ when they are played. Code asks for the trait that it needs, as
// it asks a session for a capability, so it doesn't have to know which of the two it plays.
import type { Lesson } from './lesson'

const lessonTraits = [
  /** The page compares a prediction with the outcome of the solution, and reports the goals to a teacher. */
  'grading',
  /** The user can do a step's task by hand. Without this trait, only the slide's button runs it. */
  'solvingByHand',
] as const

const exampleTraits = [
  /** It plays in a cluster and a column of its own, in front of the user's work. */
  'ownPage',
  /** Its introduction has a slide before the first step. */
  'introSlide',
  /** A prediction can change until its step runs, and the question stays while the cluster answers it. */
  'openPredictions',
  /** The clock is paused except while a step runs. */
  'pausesBetweenSteps',
  /** Auto also skips the waits of a running command, such as `kubectl drain`. */
  'skipsInCommands',
  /** Slides show only the commands that a user would type, and only the marked parts of their output. */
  'selectedCommands',
  /** Its text states the point of each step, so the narrator is brief. */
  'briefNarrator',
] as const

type LessonTrait = (typeof lessonTraits | typeof exampleTraits)[number]

export function hasTrait({ example }: Pick<Lesson, 'example'>, trait: LessonTrait): boolean {
  const traits: readonly LessonTrait[] = example ? exampleTraits : lessonTraits
  return traits.includes(trait)
}
