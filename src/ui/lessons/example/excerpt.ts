// Reads the files of an example's step into rows, each with its parents in the YAML.
import { findLine } from '#engine/lab/lessons/shown-line'
import type { ShownLine } from '#engine/lab/lessons/stage-direction'
import type { FileChange, Lesson, LessonFile } from '#teaching/lessons/format/lesson'
import { filesOf } from '#teaching/lessons/format/moves'
import { originOf } from '#teaching/lessons/play/start'

interface FileLine {
  readonly file: string
  /** From 1. Undefined for a line that the step has removed. */
  readonly number: number | undefined
  readonly text: string
  /** A `heading` stands for the first lines of an object. `marked` is what the step is about. */
  readonly type: 'heading' | 'plain' | 'marked' | 'added' | 'removed'
}

export interface ExcerptRow extends FileLine {
  /** The heading of the row's object. Undefined for a heading. */
  readonly heading?: ExcerptRow
  /** The outermost comes first. A removed line has those that it had before the step. */
  readonly parents: readonly Parent[]
}

/** A key or a list's item. The row `- ports:` begins both. */
export interface Parent {
  readonly row: ExcerptRow
  readonly column: number
  /** The position in its list, from 0. Undefined for a key. */
  readonly index?: number
}

interface Moment {
  readonly step: number
  /** Whether the step's button has been pressed. */
  readonly hasRun: boolean
}

/** Returns the files of a step's cluster, each with the change that the step makes to it. */
export function filesAt(lesson: Lesson, { step, hasRun }: Moment): readonly LessonFile[] {
  const { start, firstStep } = originOf(lesson, step)
  const earlier = lesson.steps.slice(firstStep, step).flatMap((one) => filesOf(one.instructions))
  const files = new Map<string, LessonFile>()
  for (const move of [...start.moves, ...earlier])
    if (move.type === 'file') files.set(move.name, { ...move, change: undefined })
  for (const file of filesOf(lesson.steps[step]?.instructions ?? [])) {
    const { change } = file
    files.set(file.name, change && !hasRun ? { ...file, text: change.before } : file)
  }
  return [...files.values()]
}

/** Returns all rows of the files that the step marks or changes, or else of its latest file. */
export function rowsOf(
  files: readonly LessonFile[],
  shown: readonly ShownLine[],
  hasRun: boolean,
): readonly ExcerptRow[] {
  const isShown = ({ name, change }: LessonFile) =>
    change ?? shown.some(({ file }) => file === name)
  const chosen = files.some(isShown) ? files.filter(isShown) : files.slice(-1)
  return chosen.flatMap(({ name, text, change }) => {
    const marked = shown.flatMap(
      ({ file, search }) => (file === name && findLine(text, search)) || [],
    )
    const lines = text.replace(/\n$/, '').split('\n')
    const changed = change && (hasRun ? change.added : change.removed)
    const rows = lines.map((text, index): FileLine => {
      const number = index + 1
      const isChanged = changed?.includes(number)
      const type =
        isChanged && hasRun ? 'added' : isChanged || marked.includes(number) ? 'marked' : 'plain'
      return { file: name, number, text, type }
    })
    return objectsOf(change && hasRun ? withRemoved(rows, change) : rows).flatMap(objectRows)
  })
}

/** Puts each removed line back, before the lines that replace it. */
function withRemoved(
  rows: readonly FileLine[],
  { before, removed }: FileChange,
): readonly FileLine[] {
  const old = before.split('\n')
  const merged: FileLine[] = []
  let oldNumber = 1
  const addRemoved = (file: string) => {
    for (; removed.includes(oldNumber); oldNumber++)
      merged.push({ file, number: undefined, text: old[oldNumber - 1] ?? '', type: 'removed' })
  }
  for (const row of rows) {
    addRemoved(row.file)
    if (row.type !== 'added') oldNumber += 1
    merged.push(row)
  }
  addRemoved(rows[0]?.file ?? '')
  return merged
}

function objectsOf(lines: readonly FileLine[]): readonly (readonly FileLine[])[] {
  const objects: FileLine[][] = [[]]
  for (const line of lines) {
    if (/^---(\s|$)/.test(line.text)) objects.push([])
    else if (line.text.trim() !== '') objects.at(-1)?.push(line)
  }
  return objects.filter((object) => object.length > 0)
}

/** Replaces an object's `apiVersion`, `kind` and name with one heading, unless they are marked. */
function objectRows(lines: readonly FileLine[]): readonly ExcerptRow[] {
  // A line that replaces another comes after it.
  const kind = lines.findLast(({ text }) => text.startsWith('kind: '))
  const metadata = lines.slice(lines.findIndex(({ text }) => text === 'metadata:') + 1)
  const end = metadata.findIndex((line) => indentOf(line) === 0)
  const fields = end < 0 ? metadata : metadata.slice(0, end)
  const name = kind && fields.findLast(({ text }) => text.startsWith('  name: '))
  const values = [kind, name].flatMap((line) => line?.text.replace(/^.*?: /, '') ?? [])
  const first = lines.find(({ type }) => type !== 'removed') ?? lines[0]!
  const text = values.join(' ') || first.file
  const heading: ExcerptRow = { ...first, text, type: 'heading', parents: [] }
  const isInHeading = (line: FileLine) =>
    line.type === 'plain' &&
    (line === kind ||
      line === name ||
      line.text.startsWith('apiVersion: ') ||
      (line.text === 'metadata:' && fields.length === 1 && name?.type === 'plain'))
  const others = lines.filter((line) => !isInHeading(line))
  return [heading, ...withParents(others, heading)]
}

function withParents(lines: readonly FileLine[], heading: ExcerptRow): readonly ExcerptRow[] {
  // The keys and items that are open at a line, before and after the step's change.
  let before: readonly Parent[] = []
  let after: readonly Parent[] = []
  return lines.map((line) => {
    const open = line.type === 'removed' ? before : after
    const row: ExcerptRow = { ...line, heading, parents: parentsAmong(open, line) }
    if (line.text.trimStart().startsWith('#')) return row
    const begun = begunBy(row, open)
    if (line.type !== 'added') before = [...parentsAmong(before, line), ...begun]
    if (line.type !== 'removed') after = [...row.parents, ...begun]
    return row
  })
}

function parentsAmong(open: readonly Parent[], line: FileLine): readonly Parent[] {
  const indent = indentOf(line)
  // A list's dashes may be level with its key.
  return open.filter(
    ({ column, index }) =>
      column < indent || (column === indent && index === undefined && isItem(line)),
  )
}

function begunBy(row: ExcerptRow, open: readonly Parent[]): readonly Parent[] {
  const column = indentOf(row)
  if (!isItem(row)) return [{ row, column }]
  const previous = open.findLast((parent) => parent.column === column)?.index ?? -1
  return [
    { row, column, index: previous + 1 },
    { row, column: row.text.search(/[^\s-]|$/) },
  ]
}

const isItem = ({ text }: FileLine): boolean => /^ *-( |$)/.test(text)

export const indentOf = ({ text }: { readonly text: string }): number => text.search(/\S|$/)

export const isPoint = ({ type }: ExcerptRow): boolean => type !== 'plain' && type !== 'heading'

/** Whether a row belongs to the field of a marked one. */
export const isInMarked = ({ parents }: ExcerptRow): boolean =>
  parents.some(({ row, index }) => row.type === 'marked' && index === undefined)
