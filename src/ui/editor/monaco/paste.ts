import type { PasteContext } from '#manifest/parse/pasted'
import { monaco } from './monaco'

type Editor = monaco.editor.IStandaloneCodeEditor

export function textAround(editor: Editor): PasteContext | undefined {
  const model = editor.getModel()!
  const [selection, ...others] = editor.getSelections() ?? []
  if (!selection || others.length > 0) return undefined
  const text = model.getValue()
  return {
    before: text.slice(0, model.getOffsetAt(selection.getStartPosition())),
    after: text.slice(model.getOffsetAt(selection.getEndPosition())),
  }
}

/** Inserts the pasted text and then replaces it with the repaired text, as two undo steps. */
export function pasteRepaired(editor: Editor, pasted: string, repaired: string): void {
  const model = editor.getModel()!
  const start = model.getOffsetAt(editor.getSelection()!.getStartPosition())
  const put = (range: monaco.IRange, text: string) => {
    editor.pushUndoStop()
    editor.executeEdits('paste', [{ range, text, forceMoveMarkers: true }])
    editor.pushUndoStop()
    return monaco.Range.fromPositions(model.getPositionAt(start), editor.getPosition()!)
  }
  put(put(editor.getSelection()!, pasted), repaired)
  editor.revealPosition(editor.getPosition()!)
}
