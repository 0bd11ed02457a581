// Marks the lines for which the editor offers an edit. The YAML worker marks the place where its
// parser gave up, which is often a correct line, so a repair hides the worker's marks in its document.
import * as monaco from 'monaco-editor/editor'
import { type LineOffer, rangeOfEdit } from '../text/text-editor'

type Model = monaco.editor.ITextModel
type Marker = monaco.editor.IMarkerData

const OWNER = 'checks'

const marksOf = new WeakMap<Model, { checks: readonly Marker[]; offers: readonly LineOffer[] }>()

/** Replaces the YAML worker's marks, or the offers. */
export function markChecks(
  model: Model,
  change: { readonly checks: readonly Marker[] } | { readonly offers: readonly LineOffer[] },
): void {
  const { checks, offers } = { checks: [], offers: [], ...marksOf.get(model), ...change }
  marksOf.set(model, { checks, offers })
  const isReplaced = ({ startLineNumber: line }: Marker) =>
    offers.some(({ isRepair, lines, edits }) =>
      isRepair ? lines.first <= line && line <= lines.last : edits[0]?.line === line,
    )
  const own = offers.map(({ isRepair, edits: [edit] }): Marker => {
    const { startLine, startColumn, endColumn } = rangeOfEdit(edit!, model.getValue())
    return {
      startLineNumber: startLine,
      endLineNumber: startLine,
      startColumn,
      endColumn,
      message: edit!.sentence.replaceAll('`', ''),
      severity: isRepair ? monaco.MarkerSeverity.Error : monaco.MarkerSeverity.Warning,
    }
  })
  monaco.editor.setModelMarkers(model, OWNER, [...own, ...checks.filter((one) => !isReplaced(one))])
}
