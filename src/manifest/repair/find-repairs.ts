// Tries small edits on a document, and keeps those after which it is valid.
import { groupBy } from '#engine/std/group-by'
import type { SchemaData } from '../parse/kubernetes-schema'
import { DISORDER, disorderOf, isItem, type OutlineLine, outlineOf } from '../parse/outline'
import { type Edit, editsAround } from './edits'
import { FAULT_TYPES, inspect, type SyntaxFault, type YamlInspection } from './inspect'

/** The work left for trying edits on one text. Each attempt costs its document's length plus `TRY_CHARACTERS`. */
export interface TryBudget {
  characters: number
}

const TRY_CHARACTERS = 300
/** How many errors are tried in turn, so that one that no edit fixes, such as a misspelled field, hides no others. */
const FAULTS_MAX = 3
const MEANINGS_MAX = 2
/** Once an edit makes the document valid, the search for a better edit parses at most this many more characters. */
const ALTERNATIVE_CHARACTERS_MAX = 200_000

export interface RepairAttempt {
  readonly edit: Edit
  /** The inspection of the edited document. If a later syntax error remains, it covers only the lines before that. */
  readonly result: YamlInspection
  /** The sort key of the attempt, compared element by element. Lower is better. */
  readonly rank: readonly number[]
}

interface Search {
  readonly lines: readonly string[]
  readonly original: YamlInspection
  readonly schema: SchemaData
  readonly budget: TryBudget
}

/** Returns fixes for an error, likeliest first, one for each distinct resulting object. Empty if no edit helps. */
export function findRepairs(search: Search): readonly RepairAttempt[] {
  const order = ({ type }: SyntaxFault) => FAULT_TYPES.indexOf(type)
  const faults = search.original.faults.toSorted((a, b) => order(a) - order(b) || a.line - b.line)
  for (const fault of faults.slice(0, FAULTS_MAX)) {
    const trials = tryEdits(search, fault).toSorted(compareRanks)
    const best = trials.filter(({ rank }) => rank[0] === trials[0]!.rank[0])
    const meanings = [...groupBy(best, meaningOf).values()].map(([first]) => first!)
    if (meanings[0]) return meanings.slice(0, MEANINGS_MAX)
  }
  return []
}

const compareRanks = (a: RepairAttempt, b: RepairAttempt) =>
  a.rank.map((figure, index) => figure - b.rank[index]!).find(Boolean) ?? 0

const sum = (figures: readonly number[]) => figures.reduce((total, one) => total + one, 0)

const meaningOf = ({ result }: RepairAttempt) =>
  JSON.stringify(result.fields.map(({ path, scalar }) => [path, scalar?.value]))

/** Tries edits for an error. Parsing is slow, so it starts with the best-indented results and skips the worst. */
function tryEdits(search: Search, fault: SyntaxFault): readonly RepairAttempt[] {
  const { lines, budget } = search
  const cost = sum(lines.map(({ length }) => length)) + TRY_CHARACTERS
  if (budget.characters < cost) {
    budget.characters = 0
    return []
  }
  const outline = lines.map(outlineOf)
  const outlineAfter = ({ first, lines }: Edit) =>
    outline.slice(0, first).concat(lines.map(outlineOf), outline.slice(first + lines.length))
  const disorderMax = disorderOf(outline) + DISORDER.emptyKey
  const candidates = editsAround(lines, fault)
    .map((edit) => ({ edit, disorder: disorderOf(outlineAfter(edit)) }))
    // Only re-indenting edits are dropped, because `disorder` misreads lines with tabs, special spaces or dashes.
    .filter(({ edit, disorder }) => disorder <= disorderMax || edit.change.type !== 'move')
    .sort((a, b) => a.disorder - b.disorder || a.edit.lines.length - b.edit.lines.length)
  const trials: RepairAttempt[] = []
  let [validDisorder, reserve] = [Number.POSITIVE_INFINITY, 0]
  for (const { edit, disorder } of candidates) {
    if (disorder > validDisorder || budget.characters <= reserve) break
    budget.characters -= cost
    const result = tryEdit(search, edit, fault)
    if (!result) continue
    if (result.faults.length === 0) {
      validDisorder = disorder
      reserve ||= Math.max(0, budget.characters - ALTERNATIVE_CHARACTERS_MAX)
    }
    const syntax = result.faults.find(({ type }) => type === 'syntax')
    const rank = [
      syntax ? Number.MAX_SAFE_INTEGER - syntax.line : result.faults.length,
      disorder,
      edit.lines.filter((line, index) => line !== lines[edit.first + index]).length,
      ...irregularityOf(outlineAfter(edit)),
      -result.fields.filter(({ isDeclared }) => isDeclared).length,
    ]
    trials.push({ edit, result, rank })
  }
  return trials
}

/** An error within this many lines of an edit may be caused by the edit, or show that the edit was the wrong one. */
const MARGIN_LINES = 1

/** Inspects the edited document. Undefined if the error remains, or if there is another at its line or at the edit. */
function tryEdit(search: Search, edit: Edit, fault: SyntaxFault): YamlInspection | undefined {
  const { lines, original, schema } = search
  const [first, last] = [edit.first, edit.first + edit.lines.length - 1]
  const edited = lines.slice(0, first).concat(edit.lines, lines.slice(last + 1))
  let result = inspect(edited.join('\n'), schema)
  const [next] = result.faults
  if (next?.type === 'syntax') {
    const end = next.line - MARGIN_LINES
    if (fault.type !== 'syntax' || end <= Math.max(last, fault.line) + MARGIN_LINES)
      return undefined
    const start = inspect(edited.slice(0, end).join('\n'), schema)
    const faults = start.faults.filter(({ type }) => type !== 'missing')
    if (faults.some(({ type }) => type === 'syntax' || type === 'structure')) return undefined
    result = { ...start, faults: [...faults, next] }
  }
  // If the original lacked `apiVersion` or `kind`, no schema checked it, so its error count can't be compared.
  const isFewer = !original.isManifest || result.faults.length < original.faults.length
  const isRelated = ({ type, line }: SyntaxFault) => {
    const margin = type === 'structure' || type === 'repeated' ? MARGIN_LINES : 0
    const isStanding = line === fault.line && (margin > 0 || type === fault.type)
    return isStanding || (first - margin <= line && line <= last + margin)
  }
  const foldsLine = result.fields.some(
    ({ line, lastLine, scalar }) =>
      line < lastLine &&
      first <= lastLine &&
      (scalar?.type === 'PLAIN' ? line <= last : line < first),
  )
  const hidesTypo =
    fault.type === 'misspelled' &&
    !result.fields.findLast(({ line }) => line === fault.line)?.isDeclared
  const isRepair = result.isManifest && isFewer && !foldsLine && !hidesTypo
  return isRepair && !result.faults.some(isRelated) ? result : undefined
}

const USUAL_STEP = 2

/**
 * Returns two measures of uneven indentation: how many maps and lists are indented unlike most other maps or lists, and
 * how far all are from two spaces. The second decides in a document with too few blocks to have a majority.
 */
function irregularityOf(outline: readonly (OutlineLine | undefined)[]): readonly number[] {
  const lines = outline.filter((line) => line !== undefined)
  const steps = lines.flatMap((line, index) => {
    const parent = lines[index - 1]
    if (parent?.opens !== 'block') return []
    return { isList: isItem(line), columns: line.indent - parent.keyColumn }
  })
  const sorts = [...groupBy(steps, ({ isList }) => isList).values()]
  const counts = sorts.map((sort) => [...groupBy(sort, ({ columns }) => columns).values()])
  const regular = counts.map((groups) => Math.max(...groups.map(({ length }) => length)))
  const distances = steps.map(({ columns }) => Math.abs(columns - USUAL_STEP) + (columns % 2) * 2)
  return [steps.length - sum(regular), sum(distances)]
}
