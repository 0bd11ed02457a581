// What the user mostly does in a step, which decides the layout.
import type { Inline, Lesson, LessonFile, Text } from '#teaching/lessons/format/lesson'
import { filesOf, isGesture, movesOf, stepFiles } from '#teaching/lessons/format/moves'

/** A longer file is shown only in its tab, because it would push the instructions out of view. */
export const LISTED_LINES_MAX = 8

export const lineCountOf = (text: string): number => text.trimEnd().split('\n').length

export interface StepWork {
  /** The file that the user has to read or write in the editor. Undefined if there is none. */
  readonly file?: string | undefined
  /** Whether the user has to think of commands, so that a terminal needs more rows. */
  readonly needsTyping: boolean
  /** Whether the step can't be solved by clicks, so that the terminal opens with it. */
  readonly needsTerminal: boolean
}

/** The texts of a step's code spans and scripts. */
function codeIn(text: Text): readonly string[] {
  const spans = (inlines: readonly Inline[]): readonly string[] =>
    inlines.flatMap((part) => {
      if ('children' in part) return spans(part.children)
      return part.type === 'code' ? part.text : []
    })
  return text.flatMap((block) => {
    if (block.type === 'paragraph') return spans(block.children)
    if (block.type === 'details') return codeIn(block.content)
    if (block.type === 'list') return block.items.flatMap(codeIn)
    return block.type === 'script' ? block.text : []
  })
}

const wordsIn = (text: Text) => codeIn(text).flatMap((code) => code.split(/[\s=]+/))

/** While `isQuestionOpen`, the files of the instructions are still hidden. */
export function workOf(lesson: Lesson, position: number, isQuestionOpen: boolean): StepWork {
  const step = lesson.steps[position]!
  const instructions = isQuestionOpen ? [] : step.instructions
  const shown = [...step.intro, ...(step.prediction?.question ?? []), ...instructions]
  const hasRunButton = movesOf(instructions).some(({ type }) => type === 'script')
  const isOwnWork = !isQuestionOpen && step.goals.length > 0 && !hasRunButton
  const words = wordsIn(shown)

  const toEdit = isOwnWork ? filesOf(instructions) : []
  const toRead = filesOf(shown).filter(({ text }) => lineCountOf(text) > LISTED_LINES_MAX)
  const earlier = lesson.steps.slice(0, position).flatMap(stepFiles)
  // A question may be about a file that only the hidden instructions name.
  const laterWords = wordsIn(step.instructions)
  const isNamed = ({ name }: LessonFile) => words.includes(name) || laterWords.includes(name)
  const named = stepFiles(step).length > 0 ? [] : earlier.filter(isNamed)
  // The machines and a close-up need the stage's whole width, so a file to read waits in its tab.
  const isPicture = step.show?.view === 'machines' || step.show?.open !== undefined
  const file = [...toEdit, ...(isPicture && !isOwnWork ? [] : [...toRead, ...named])][0]?.name

  const isSolvedOnStage = movesOf(step.solutions[0] ?? []).some(isGesture)
  const needsTyping = isOwnWork && file === undefined && !isSolvedOnStage
  const namesCommand = words.some((word) => /^(kubectl|helm|ssh|kubeadm|etcdctl)$/.test(word))
  const isOwnTask = lesson.isChallenge || step.title.startsWith('Your turn')
  return { file, needsTyping, needsTerminal: needsTyping && (isOwnTask || namesCommand) }
}
