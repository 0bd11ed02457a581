// monaco-yaml has its own parser, which follows the YAML specification where kubectl doesn't.
import type * as monaco from 'monaco-editor/editor'
import { streamDocuments } from '#engine/api/machinery/documents'
import { resolvePlainScalar } from '#engine/std/yaml-scalars'
import { isAccepted } from '#manifest/parse/syntax-error'

type Marker = monaco.editor.IMarkerData
type Model = Pick<monaco.editor.ITextModel, 'getValue' | 'getOffsetAt' | 'getValueInRange'>

const HINT: monaco.MarkerSeverity.Hint = 1

const isSyntaxError = ({ source, severity, message }: Marker) =>
  source === 'YAML' && severity !== HINT && !message.startsWith('Map keys must be unique')

/**
 * Drops the marks of each document that kubectl accepts and monaco-yaml can't parse, since its schema
 * check may have misread the fields too.
 */
export function withoutFalseMarks(model: Model, markers: readonly Marker[]): readonly Marker[] {
  const kept = markers.filter((marker) => !hasExpectedType(model, marker))
  const errors = kept.filter(isSyntaxError)
  if (errors.length === 0) return kept
  const documents = [...streamDocuments(model.getValue())]
  const documentOf = ({ startLineNumber: lineNumber, startColumn: column }: Marker) => {
    const offset = model.getOffsetAt({ lineNumber, column })
    return documents.findLast(({ start }) => start <= offset) ?? documents[0]!
  }
  const misread = new Set(errors.map(documentOf).filter(isAccepted))
  return kept.filter((marker) => !misread.has(documentOf(marker)))
}

/** For kubectl, `12:30` is a string, and `0o644` is a number. */
function hasExpectedType(model: Model, marker: Marker): boolean {
  const [, type] = /^Incorrect type\. Expected "(string|integer)"/.exec(marker.message) ?? []
  const text = type ? model.getValueInRange(marker) : ''
  if (!/^[\w:.+-]*\d[\w:.+-]*(?<!:)$/.test(text)) return false
  const value = resolvePlainScalar(text)
  return type === 'string' ? typeof value === 'string' : Number.isInteger(value)
}
