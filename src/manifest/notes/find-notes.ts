import {
  fieldText,
  fieldTree,
  findFields,
  unsimulatedPodFields,
} from '#engine/api/kinds/pod/unsimulated-fields'
import { CURLY_QUOTES } from '../parse/curly-quotes'
import type { Manifest, TextRange } from '../parse/parse-manifest'
import { notSimulated } from './not-simulated'

/** A note on a manifest field that is valid but may not do what the user expects. */
export interface Note {
  readonly document: number
  /** The field's path, with list indexes: `spec.containers[0].securityContext.procMount`. */
  readonly field: string
  readonly fact: 'is stored, not simulated' | 'has curly quotes' | 'is repeated'
  readonly sentence: string
  readonly range: TextRange
}

const NOTES_MAX = 500

type Path = readonly (string | number)[]

/** Finds the fields of a manifest that aren't simulated, have curly quotes or are repeated, in line order. */
export function findNotes(manifest: Manifest, hasProvider = false): readonly Note[] {
  const notes: Note[] = []
  const values = manifest.documents.map(({ value }) => value)
  for (const { index, value } of manifest.documents) {
    const note = (path: Path, content: Pick<Note, 'fact' | 'sentence'>) => {
      const range = manifest.locate(index, path)
      if (!range || notes.length >= NOTES_MAX) return
      notes.push({ document: index, field: fieldText(path), ...content, range })
    }
    const kind = String(value.kind)
    const rows = kind === 'Service' && hasProvider ? undefined : notSimulated.get(kind)
    const found = rows
      ? findFields(value, fieldTree(rows), values)
      : unsimulatedPodFields(kind, value)
    for (const { path, sentence } of found)
      note(path, { fact: 'is stored, not simulated', sentence })
    for (const path of findCurlyQuoted(value)) {
      note(path, { fact: 'has curly quotes', sentence: CURLY_QUOTES })
    }
    for (const { key, isTopLevel, range } of manifest.repeatedKeys(index).slice(0, NOTES_MAX)) {
      const startsObject = isTopLevel && ['apiVersion', 'kind'].includes(key)
      const sentence = `kubectl uses only the last value.${startsObject ? ' Separate objects with ---.' : ''}`
      notes.push({ document: index, field: key, fact: 'is repeated', sentence, range })
    }
  }
  return notes.sort((a, b) => a.range.startLine - b.range.startLine)
}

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
