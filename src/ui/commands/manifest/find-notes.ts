import { notSimulated } from './not-simulated'
import type { Manifest, TextRange } from './parse-manifest'

/** A note on a manifest field that is valid but may not do what the user expects. */
export interface Note {
  readonly document: number
  /** The field's path, with list indexes: `spec.containers[0].securityContext.procMount`. */
  readonly field: string
  readonly fact: 'is stored, not simulated' | 'has curly quotes'
  readonly sentence: string
  readonly range: TextRange
}

const NOTES_MAX = 500

type Path = readonly (string | number)[]

/**
 * Finds the fields of a manifest that are in `notSimulated` or have curly quotes, in line order.
 */
export function findNotes(manifest: Manifest, hasProvider = false): readonly Note[] {
  const notes: Note[] = []
  for (const { index, value } of manifest.documents) {
    const note = (path: Path, content: Pick<Note, 'fact' | 'sentence'>) => {
      const range = manifest.locate(index, path)
      if (!range || notes.length >= NOTES_MAX) return
      notes.push({ document: index, field: fieldText(path), ...content, range })
    }
    const kind = String(value.kind)
    for (const { kinds, path, when, sentence, isForProvider } of notSimulated) {
      if (!kinds.includes(kind) || (isForProvider && hasProvider)) continue
      for (const found of matchPattern(value, path.split('.'))) {
        if (when && !when(found.value)) continue
        note(found.path, { fact: 'is stored, not simulated', sentence })
      }
    }
    for (const path of findCurlyQuoted(value)) {
      note(path, { fact: 'has curly quotes', sentence: CURLY_QUOTES })
    }
  }
  return notes.sort((a, b) => a.range.startLine - b.range.startLine)
}

export const CURLY_QUOTES = "They're part of the text here. Use straight quotes."

/**
 * The paths of the strings that are wrapped in curly quotes, as word processors produce. YAML
 * treats these quotes as part of the value.
 */
function findCurlyQuoted(value: unknown, path: Path = []): readonly Path[] {
  if (typeof value === 'string') return /^[“”„‘’‚].*[“”‘’]$/s.test(value) ? [path] : []
  if (typeof value !== 'object' || value === null) return []
  const steps = Array.isArray(value) ? [...value.entries()] : Object.entries(value)
  return steps.flatMap(([step, part]) => findCurlyQuoted(part, [...path, step]))
}

interface FieldMatch {
  readonly path: Path
  readonly value: unknown
}

/** Finds every field that matches a path pattern. `name[]` matches all items of a list. */
function matchPattern(
  value: unknown,
  steps: readonly string[],
  path: Path = [],
): readonly FieldMatch[] {
  const [step, ...rest] = steps
  if (step === undefined) return [{ path, value }]
  if (typeof value !== 'object' || value === null) return []
  const name = step.replace('[]', '')
  if (!Object.hasOwn(value, name)) return []
  const next = (value as { readonly [field: string]: unknown })[name]
  if (next === undefined || next === null) return []
  if (!step.endsWith('[]')) return matchPattern(next, rest, [...path, name])
  if (!Array.isArray(next)) return []
  return next.flatMap((item: unknown, index) => matchPattern(item, rest, [...path, name, index]))
}

function fieldText(path: Path): string {
  return path
    .map((step, index) => (typeof step === 'number' ? `[${step}]` : index > 0 ? `.${step}` : step))
    .join('')
}
