// Finds a manifest's typing mistakes and their fixes, and suggests corrections for values such as `512MB`.
import { streamDocuments } from '#engine/api/machinery/documents'
import { looksTooDeep } from '../parse/depth'
import type { SchemaData } from '../parse/kubernetes-schema'
import { defaultLimits } from '../parse/parse-manifest'
import { isAccepted } from '../parse/syntax-error'
import type { LineEdit, ReviewedDocument } from '../protocol'
import { describeRepair } from './describe-repair'
import { findRepairs, type RepairAttempt, type TryBudget } from './find-repairs'
import { inspect, type SyntaxFault } from './inspect'
import { suggestValues } from './suggest-values'

/** How many characters the repair attempts for one text may parse: about 1,000 attempts in a document of 30 lines. */
const TRIED_CHARACTERS_MAX = 1_000_000

/** The findings of a document, with lines that count from 0 at its start. */
type Findings = Omit<ReviewedDocument, 'lines'>

const NO_FINDINGS: Findings = {
  isBroken: false,
  repairs: [],
  explainsRefusal: false,
  suggestions: [],
}

/** Returns a function that reviews a text. It reads a document again only after that has changed. */
export function textReviewer(schema: SchemaData): (text: string) => readonly ReviewedDocument[] {
  /** The findings by their document's text. It holds the documents of the latest text. */
  let findingsCache = new Map<string, Findings>()
  return (text) => {
    const { textLengthMax, depthMax, documentsMax } = defaultLimits
    if (text.length > textLengthMax || looksTooDeep(text, depthMax)) return []
    const budget = { characters: TRIED_CHARACTERS_MAX }
    const known = findingsCache
    findingsCache = new Map()
    const documents = splitDocuments(text)
    if (documents.length > documentsMax) return []
    return documents.flatMap(({ start, lines }): ReviewedDocument[] => {
      const key = lines.join('\n')
      const hasAllTries = budget.characters === TRIED_CHARACTERS_MAX
      const findings = known.get(key) ?? reviewDocument(lines, schema, budget)
      if (known.has(key) || hasAllTries || budget.characters > 0) findingsCache.set(key, findings)
      const { isBroken, repairs, suggestions } = findings
      if (!isBroken && repairs.length + suggestions.length === 0) return []
      const inText = (edit: LineEdit) => ({ ...edit, line: start + edit.line + 1 })
      const span = { first: start + 1, last: start + lines.length }
      return [
        {
          ...findings,
          lines: span,
          repairs: repairs.map(inText),
          suggestions: suggestions.map(inText),
        },
      ]
    })
  }
}

/** A document's lines exclude the `---` before it. */
function splitDocuments(text: string): readonly { start: number; lines: string[] }[] {
  const documents = [{ start: 0, lines: [] as string[] }]
  const all = text.replace(/^\uFEFF/, '').split(/\r?\n/)
  for (const [index, line] of all.entries()) {
    if (/^---\s*(#.*)?$/.test(line)) documents.push({ start: index + 1, lines: [] })
    else documents.at(-1)!.lines.push(line)
  }
  return documents.filter(({ lines }) => lines.some((line) => /^\s*[^\s#]/.test(line)))
}

function reviewDocument(lines: readonly string[], schema: SchemaData, budget: TryBudget): Findings {
  const text = lines.join('\n')
  const original = inspect(text, schema)
  const isUnparsed = original.faults[0]?.type === 'syntax'
  if (isUnparsed && [...streamDocuments(text)].every(isAccepted)) return NO_FINDINGS
  const trials = findRepairs({ lines, original, schema, budget })
  const toEdit = (trial: RepairAttempt): LineEdit => {
    const { edit, result } = trial
    // Any key is valid in a map such as `labels`, so moving a key there is only a guess at what the user meant.
    const isDeclared = result.fields.some(
      ({ line, isDeclared }) => line === edit.first && isDeclared,
    )
    const isCertain = trials.length === 1 && (isDeclared || isUnparsed)
    return { line: edit.first, lines: edit.lines, ...describeRepair(trial, isCertain) }
  }
  const [best] = trials
  // A repeated key or a wrong value doesn't count as broken: kubectl accepts the first, and other fields stay clear.
  const hasFault = (...types: SyntaxFault['type'][]) =>
    original.faults.some(({ type }) => types.includes(type))
  const isMisread =
    hasFault('structure', 'misspelled', 'missing') || best?.edit.change.type === 'separator'
  const isBroken = isUnparsed || (best !== undefined && isMisread)
  return {
    isBroken,
    repairs: trials.map(toEdit),
    explainsRefusal: best?.result.faults.length === 0 && (isBroken || hasFault('value')),
    suggestions: isBroken ? [] : suggestValues(original.fields, lines),
  }
}
