// Chooses the rows of an excerpt, its folding and its type, for the room that the panel has.
import { type ExcerptRow, isInMarked, isPoint, type Parent } from './excerpt'
import {
  type ExcerptLine,
  foldedParents,
  heightOf,
  isFoldable,
  linesOf,
  withJoinedPaths,
} from './excerpt-lines'

/** In pixels, without the padding and the numbers' column. */
export interface ExcerptRoom {
  readonly width: number
  readonly height: number
}

interface Style {
  /** Which parents go into a path: the keys above all marked lines of an object, or all. */
  readonly folding: 'none' | 'shared' | 'all'
  readonly fontSize: number
  readonly lineHeight: number
}

export interface FittedExcerpt extends Style {
  readonly lines: readonly ExcerptLine[]
  /** False if even the marked lines and their parents have to scroll. */
  readonly fits: boolean
}

/** From the most readable to the most compact. */
const STYLES: readonly Style[] = [
  { folding: 'none', fontSize: 12, lineHeight: 17 },
  { folding: 'shared', fontSize: 12, lineHeight: 17 },
  { folding: 'all', fontSize: 12, lineHeight: 15 },
  { folding: 'all', fontSize: 11, lineHeight: 14 },
  { folding: 'all', fontSize: 10, lineHeight: 12 },
]
/** A letter of the monospace font is 0.6 em wide. The rest allows for rounding. */
const LETTER_EM = 0.61
/** How many lines around a marked one are worth showing. */
const CONTEXT_LINES = 4

interface Draft extends FittedExcerpt {
  readonly shown: ReadonlySet<ExcerptRow>
  /** How many lines of YAML are too long for the room. */
  readonly wrapped: number
}

/**
 * Always shows the marked lines with their parents and headings. Takes the most readable style in
 * which the most lines of their fields fit, and the fewest are wrapped. Context gets what is left.
 */
export function fitExcerpt(rows: readonly ExcerptRow[], room: ExcerptRoom): FittedExcerpt {
  const draft = (style: Style, shown: ReadonlySet<ExcerptRow>) =>
    draftOf(rows, shown, { style, room })
  const extend = (start: Draft, more: readonly ExcerptRow[]) => {
    let best = start
    for (const row of more) {
      const shown = withRow(best.shown, row)
      if (shown === best.shown) continue
      const next = draft(start, shown)
      if (!next.fits) break
      best = next
    }
    return best
  }
  if (!rows.some(isPoint)) return extend(draft(STYLES[0]!, new Set()), rows)
  const { nearFields, others } = contextOf(rows)
  const missing = ({ shown }: Draft) => nearFields.filter((row) => !shown.has(row)).length
  let best: Draft | undefined
  for (const style of STYLES) {
    const next = extend(draft(style, essentialRows(rows, style)), nearFields)
    if (
      !best?.fits ||
      (next.fits && (missing(next) - missing(best) || next.wrapped - best.wrapped) < 0)
    )
      best = next
    if (best.fits && missing(best) + best.wrapped === 0) break
  }
  return extend(best!, [...nearFields, ...others])
}

function draftOf(
  rows: readonly ExcerptRow[],
  shown: ReadonlySet<ExcerptRow>,
  { style, room }: { readonly style: Style; readonly room: ExcerptRoom },
): Draft {
  const lettersMax = Math.floor(room.width / (style.fontSize * LETTER_EM))
  const lines = withJoinedPaths(linesOf(rows, shown), lettersMax)
  const height = lines.reduce((sum, line) => sum + heightOf(line, lettersMax), 0)
  const wrapped = lines.filter(({ text }) => text.length > lettersMax).length
  return { ...style, lines, shown, wrapped, fits: height * style.lineHeight <= room.height }
}

/** Returns the marked rows, their headings, and those of their parents that aren't folded. */
function essentialRows(rows: readonly ExcerptRow[], { folding }: Style): ReadonlySet<ExcerptRow> {
  const points = rows.filter(isPoint)
  const shown = new Set(points.flatMap((point) => [point, point.heading!]))
  const isShared = (parent: Parent) =>
    parent.index === undefined &&
    points.every(
      ({ heading, parents }) => heading !== parent.row.heading || parents.includes(parent),
    )
  const isFolded = (parent: Parent) =>
    isFoldable(parent) && (folding === 'all' || (folding === 'shared' && isShared(parent)))
  for (const parent of points.flatMap(({ parents }) => parents))
    if (!isFolded(parent)) shown.add(parent.row)
  // A path can't stand below a line of its own parent.
  for (const { parents } of points) {
    const first = parents.findIndex(({ row }) => shown.has(row))
    if (first >= 0) for (const { row } of parents.slice(first)) shown.add(row)
  }
  return shown
}

/** Adds a row with its parents. Returns `shown` itself if the row is there, or would change a path. */
function withRow(shown: ReadonlySet<ExcerptRow>, row: ExcerptRow): ReadonlySet<ExcerptRow> {
  if (shown.has(row)) return shown
  const paths = [...shown].flatMap((one) =>
    one.heading && one.heading === row.heading ? [foldedParents(one, shown)] : [],
  )
  const folded = new Set(paths.flat())
  const depth = row.parents.findLastIndex((parent) => folded.has(parent)) + 1
  const added = [row, ...row.parents.slice(depth).map((parent) => parent.row)]
  const hasPath = paths.length === 0 || paths.some((path) => path.at(-1) === row.parents[depth - 1])
  if (!hasPath || [...folded].some((parent) => added.includes(parent.row))) return shown
  return new Set([...shown, ...added, row.heading ?? row])
}

/** Returns the rows that are worth showing beside the marked ones, the nearest first. */
function contextOf(rows: readonly ExcerptRow[]) {
  const points = rows.flatMap((row, index) => (isPoint(row) ? { row, index } : []))
  const nearest = rows
    .map((row, at) => {
      const own = points.filter((point) => point.row.heading === row.heading)
      return { row, distance: Math.min(...own.map(({ index }) => Math.abs(index - at))) }
    })
    .sort((a, b) => a.distance - b.distance)
  const near = nearest.flatMap(({ row, distance }) => (distance <= CONTEXT_LINES ? row : []))
  const fields = rows.filter(isInMarked)
  return { nearFields: near.filter(isInMarked), others: [...fields, ...near] }
}
