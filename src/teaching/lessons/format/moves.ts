// Collects the files and scripts that a step's sections play.
import type { LessonFile, Mistake, Move, Script, Step, Text } from './lesson'

/** Returns the files and scripts of a text in order, including those inside list items. */
export function movesOf(text: Text): readonly Move[] {
  return text.flatMap((block) => {
    if (block.type === 'list') return block.items.flatMap(movesOf)
    if (block.type === 'details') return movesOf(block.content)
    return block.type === 'script' || block.type === 'file' ? [block] : []
  })
}

export function filesOf(text: Text): readonly LessonFile[] {
  return movesOf(text).filter((move) => move.type === 'file')
}

/** Returns the commands for what the learner does on the stage. */
export function gesturesOf({ instructions }: Step): readonly Script[] {
  return movesOf(instructions).filter(isGesture)
}

export const isGesture = (move: Move): move is Script & { readonly isGesture: true } =>
  move.type === 'script' && move.isGesture === true

const introFiles = ({ intro, prediction }: Step): readonly LessonFile[] =>
  filesOf([...intro, ...(prediction?.question ?? [])])

/** Returns the files that a step gives the learner: those of its intro, `Predict` and `Do`. */
export function stepFiles(step: Step): readonly LessonFile[] {
  return [...introFiles(step), ...filesOf(step.instructions)]
}

/** Returns the step's files and the moves of that `Solution`, or else of its first, or of `Do`. */
export function solutionMoves(step: Step, index = 0): readonly Move[] {
  const solution = step.solutions[index] ?? step.solutions[0]
  return solution
    ? [...stepFiles(step), ...movesOf(solution)]
    : [...introFiles(step), ...movesOf(step.instructions)]
}

export function mistakeMoves(step: Step, mistake: Mistake): readonly Move[] {
  return [...stepFiles(step), ...mistake.moves]
}

export function withoutMoves(text: Text): Text {
  return text.filter(({ type }) => type !== 'script' && type !== 'file')
}
