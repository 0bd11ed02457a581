import { changesBetween } from '#engine/std/diff'
import type { Page } from '../../session/owners/page'
import { perHome } from '../../session/owners/stores'
import type { Tab } from '../tabs/tab-storage'
import { textsBeforeWrite } from '../tabs/tabs'
import type { LineSpan } from '../text/text-editor'
import { languageFor, monaco } from './monaco'

type Model = monaco.editor.ITextModel

interface TabModel {
  readonly page: Page
  readonly model: Model
  view: monaco.editor.ICodeEditorViewState | null
}

/** By tab id. An example's models are among them, so that the user's own page can dispose of them. */
const modelsOf = perHome(() => new Map<string, TabModel>())

/**
 * Returns a tab's Monaco model, creating it on first use. Models outlive the editor, which
 * preserves the undo history.
 */
export function modelOf(page: Page, tab: Tab): TabModel {
  const existing = modelsOf(page).get(tab.id)
  if (existing) {
    // The tab may have been renamed, which can change its language.
    monaco.editor.setModelLanguage(existing.model, languageFor(tab))
    return existing
  }
  const uri = monaco.Uri.parse(`file:///${tab.id}/${encodeURIComponent(tab.name)}`)
  const firstText = textsBeforeWrite(page).get(tab.id) ?? tab.text
  const model = monaco.editor.createModel(firstText, languageFor(tab), uri)
  model.updateOptions({ tabSize: 2, insertSpaces: true })
  model.setEOL(monaco.editor.EndOfLineSequence.LF)
  replaceText(model, tab.text)
  const created = { page, model, view: null }
  modelsOf(page).set(tab.id, created)
  return created
}

export function existingModel(page: Page, id: string): Model | undefined {
  return modelsOf(page).get(id)?.model
}

/** Disposes of the models of the page's other tabs, and of those of closed pages. */
export function disposeModelsExcept(page: Page, ids: readonly string[]): void {
  for (const [id, { page: owner, model }] of modelsOf(page)) {
    if (owner === page ? ids.includes(id) : !owner.ended.aborted) continue
    modelsOf(page).delete(id)
    model.dispose()
  }
}

/**
 * Replaces a model's text as one step of its undo. Only the characters that differ are edited, so
 * that the cursor, folds and markers elsewhere stay in place. `written` are lines of `text` that are
 * known to be new, although an old line may equal them.
 */
export function replaceText(model: Model, text: string, written: readonly LineSpan[] = []): void {
  const [before, after] = [model.getValue(), text.replaceAll('\r\n', '\n')]
  if (before === after) return
  const [oldLines, newLines] = [before.split(/(?<=\n)/), after.split(/(?<=\n)/)]
  const isWritten = (line: number) =>
    written.some(({ first, last }) => first <= line && line <= last)
  const masked = newLines.map((line, at) => (isWritten(at + 1) ? '\0' : line))
  const edits = changesBetween(oldLines, masked).map(({ first, second }) => {
    const start = model.getOffsetAt({ lineNumber: first[0] + 1, column: 1 })
    const removed = oldLines.slice(...first).join('')
    return narrowEdit(model, start, [removed, newLines.slice(...second).join('')])
  })
  model.pushStackElement()
  model.pushEditOperations(null, edits, () => null)
  model.pushStackElement()
}

/** Returns the edit between the common prefix and suffix of two texts that begin at `start`. */
function narrowEdit(
  model: Model,
  start: number,
  [before, after]: readonly [string, string],
): monaco.editor.IIdentifiedSingleEditOperation {
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && before[head] === after[head]) head += 1
  let tail = 0
  while (tail < shorter - head && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1
  const range = monaco.Range.fromPositions(
    model.getPositionAt(start + head),
    model.getPositionAt(start + before.length - tail),
  )
  return { range, text: after.slice(head, after.length - tail) }
}
