// Expands each `diff NAME` block into the whole file that it leaves.
import type { FileChange, Lesson, LessonFile, Problem, Start, Step, Text } from './lesson'
import { filesOf } from './moves'

type Changed = { readonly text: string; readonly change: FileChange }

const hunkSeparator = /^@@.*$/

/**
 * Applies a patch whose lines begin with `-`, `+` or a space. `@@` skips any number of lines, and
 * each part is searched from the end of the one before it. Returns a problem, by the patch's line, if
 * a part isn't found.
 */
export function applyChange(before: string, patch: string): Changed | Problem {
  const old = before.replace(/\n$/, '').split('\n')
  const lines: string[] = []
  const [removed, added]: [number[], number[]] = [[], []]
  let cursor = 0
  for (const hunk of hunksOf(patch)) {
    const stray = hunk.find(({ text }) => /^[^ +-]/.test(text))
    if (stray) return { line: stray.line, message: 'Begin this line with "-", "+" or a space.' }
    const wanted = hunk.filter(({ text }) => !text.startsWith('+'))
    const isAt = (start: number) =>
      wanted.every(({ text }, offset) => old[start + offset]?.trimEnd() === text.slice(1).trimEnd())
    const start =
      wanted.length === 0 ? old.length : old.findIndex((_, at) => at >= cursor && isAt(at))
    if (start < 0) {
      const message = "The file has no such lines. Copy them exactly, after a '-' or a space."
      return { line: wanted[0]?.line ?? 0, message }
    }
    lines.push(...old.slice(cursor, start))
    cursor = start
    for (const { text } of hunk) {
      if (text.startsWith('+')) added.push(lines.push(text.slice(1)))
      else if (text.startsWith('-')) removed.push(++cursor)
      else lines.push(old[cursor++] ?? '')
    }
  }
  const text = `${[...lines, ...old.slice(cursor)].join('\n')}\n`
  return { text, change: { before, removed, added } }
}

/** Lines count from 0. */
function hunksOf(patch: string): readonly (readonly { text: string; line: number }[])[] {
  const hunks: { text: string; line: number }[][] = [[]]
  for (const [line, text] of patch.replace(/\n$/, '').split('\n').entries()) {
    if (hunkSeparator.test(text)) hunks.push([])
    else hunks.at(-1)?.push({ text, line })
  }
  return hunks.filter((hunk) => hunk.length > 0)
}

/** `patches` has the lines of the `diff` blocks. They may stand directly in `Do` or a `Solution`. */
export function withChangedFiles(
  lesson: Lesson,
  patches: Set<number>,
  problems: Problem[],
): Lesson {
  if (patches.size === 0) return lesson
  const note = (files: Map<string, string>, moves: Start['moves'] = []) => {
    for (const move of moves) if (move.type === 'file') files.set(move.name, move.text)
  }
  const expandFile = (file: LessonFile, files: Map<string, string>): LessonFile => {
    const before = files.get(file.name)
    const message = `There is no earlier file ${file.name} to change.`
    const result = before === undefined ? { line: 0, message } : applyChange(before, file.text)
    if ('change' in result) return { ...file, ...result }
    problems.push({ ...result, line: file.line + result.line })
    return file
  }
  const expand = (text: Text, files: Map<string, string>): Text =>
    text.map((block) => {
      const isPatch = block.type === 'file' && patches.delete(block.line)
      const expanded = isPatch ? expandFile(block, files) : block
      note(files, filesOf([expanded]))
      return expanded
    })
  let files = new Map<string, string>()
  note(files, lesson.start.moves)
  const steps = lesson.steps.map((step): Step => {
    note(files, [...(step.start?.moves ?? []), ...filesOf(step.intro)])
    const instructions = expand(step.instructions, files)
    // Each solution begins with the files of `Do`, and the next step with those of the first.
    const versions = step.solutions.map(() => new Map(files))
    const solutions = step.solutions.map((text, index) => expand(text, versions[index] ?? files))
    files = versions[0] ?? files
    return { ...step, instructions, solutions }
  })
  for (const line of patches)
    problems.push({ line, message: 'Move this change directly into a Do or a Solution section.' })
  return { ...lesson, steps }
}
