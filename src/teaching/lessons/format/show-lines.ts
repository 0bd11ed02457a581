// Gives each `line` of a `Show` list the text that its file has in that step.
import { findLine } from '#engine/lab/lessons/shown-line'
import type { Lesson, LessonFile, Problem, Show, Step } from './lesson'
import { filesOf } from './moves'

const filesIn = (start: Step['start']): readonly LessonFile[] =>
  start?.moves.filter((move) => move.type === 'file') ?? []

/** `files` are in the order in which they are written. The latest version with the line counts. */
function withFiles(show: Show, files: readonly LessonFile[], problems: Problem[]): Show {
  const lines = show.lines?.map((shown) => {
    const { file, search, line } = shown
    const versions = files.filter(({ name }) => name === file)
    const found = versions.findLast(({ text }) => findLine(text, search) !== undefined)
    const reason = versions[0]
      ? `${file} has no line with "${search.join('" and then "')}"`
      : `neither this step nor an earlier one has a file ${file}`
    if (!found) problems.push({ line, message: `Can't show the line: ${reason}.` })
    return { ...shown, fileText: found?.text }
  })
  return lines ? { ...show, lines } : show
}

/** A step's `Show` sees the files up to its `Do`, and its `Why` also those of its solution. */
export function withShownFiles(lesson: Lesson, problems: Problem[]): Lesson {
  const files = [...filesIn(lesson.start)]
  // A text for students can lack the solution that had the line. It then shows nothing.
  let reported = problems
  const steps = lesson.steps.map((step): Step => {
    files.push(...filesIn(step.start), ...filesOf(step.intro), ...filesOf(step.instructions))
    const show = step.show && withFiles(step.show, files, reported)
    files.push(...filesOf(step.solutions[0] ?? []))
    if (step.solutions[0]?.length === 0) reported = []
    if (!step.show?.lines && !step.whyShow?.lines) return step
    const isInherited = step.whyShow?.lines === step.show?.lines
    const whyShow = step.whyShow && withFiles(step.whyShow, files, isInherited ? [] : reported)
    return { ...step, show, whyShow }
  })
  return { ...lesson, steps }
}
