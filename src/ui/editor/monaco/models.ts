import type { Tab } from '../tabs/tab-storage'
import { languageFor, monaco } from './monaco'

type Model = monaco.editor.ITextModel

interface TabModel {
  readonly model: Model
  view: monaco.editor.ICodeEditorViewState | null
}

const models = new Map<string, TabModel>()

/**
 * Returns a tab's Monaco model, creating it on first use. Models outlive the editor, which
 * preserves the undo history.
 */
export function modelOf(tab: Tab): TabModel {
  const existing = models.get(tab.id)
  if (existing) {
    // The tab may have been renamed, which can change its language.
    monaco.editor.setModelLanguage(existing.model, languageFor(tab))
    return existing
  }
  const uri = monaco.Uri.parse(`file:///${tab.id}/${encodeURIComponent(tab.name)}`)
  const model = monaco.editor.createModel(tab.text, languageFor(tab), uri)
  model.updateOptions({ tabSize: 2, insertSpaces: true })
  model.setEOL(monaco.editor.EndOfLineSequence.LF)
  const created = { model, view: null }
  models.set(tab.id, created)
  return created
}

export function existingModel(id: string): Model | undefined {
  return models.get(id)?.model
}

export function disposeModelsExcept(ids: readonly string[]): void {
  for (const [id, { model }] of models) {
    if (ids.includes(id)) continue
    models.delete(id)
    model.dispose()
  }
}

/**
 * Replaces a model's text with one edit between the common prefix and suffix, so that the cursor,
 * folds and markers outside the change stay in place.
 */
export function replaceText(editor: monaco.editor.ICodeEditor, model: Model, text: string): void {
  const before = model.getValue()
  const after = text.replaceAll('\r\n', '\n')
  if (before === after) return
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && before[head] === after[head]) head += 1
  let tail = 0
  while (tail < shorter - head && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1
  const range = monaco.Range.fromPositions(
    model.getPositionAt(head),
    model.getPositionAt(before.length - tail),
  )
  editor.pushUndoStop()
  editor.executeEdits('replace', [{ range, text: after.slice(head, after.length - tail) }])
  editor.pushUndoStop()
}
