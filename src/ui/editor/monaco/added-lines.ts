// Tints the lines that Add has written until they are applied. Their notes stay until the next edit after that.
import type { Page } from '../../session/owners/page'
import { appliesStore, lastApplyOf } from '../../session/work/last-apply'
import { addedLinesStore } from '../add/added-state'
import type { AddedLines, LineSpan } from '../text/text-editor'
import { monaco } from './monaco'
import { visitTabStops } from './tab-stops'

type Editor = monaco.editor.IStandaloneCodeEditor
type Model = monaco.editor.ITextModel

/** A decoration that follows new lines through edits. */
interface Tracked {
  readonly id: string
  /** The model's alternative version after the addition. An undo to an earlier one removes it. */
  readonly version: number
  /** Undefined for a tint. */
  readonly note?: string | undefined
  /** Whether it is the second tint, which sets the latest addition apart. */
  readonly isLatest: boolean
  readonly isApplied?: true
}

const trackedOf = new WeakMap<Model, readonly Tracked[]>()
const stickiness = monaco.editor.TrackedRangeStickiness.NeverGrowsWhenTypingAtEdges
const TINT = { isWholeLine: true, className: 'added-line', linesDecorationsClassName: 'added-bar' }
const LATEST_TINT = { isWholeLine: true, className: 'added-latest' }

export function followAdditions(page: Page, editor: Editor, shownTab: () => string): void {
  const drawNotes = noteDrawer(editor)
  const visit = visitTabStops(editor)
  const keepOnly = (isKept: (tracked: Tracked, model: Model) => boolean) => {
    const model = editor.getModel()
    const all = (model && trackedOf.get(model)) ?? []
    const gone = all.filter((tracked) => !isKept(tracked, model!))
    if (model && gone.length > 0) {
      const kept = all.filter((one) => !gone.includes(one))
      // Removing a decoration delivers Monaco's queued events, which may call this function again.
      trackedOf.set(model, kept)
      editor.removeDecorations(gone.map(({ id }) => id))
    }
    drawNotes()
  }
  const take = () => {
    const { added } = addedLinesStore(page).getState()
    const model = editor.getModel()
    if (!added || !model || added.tab !== shownTab()) return
    addedLinesStore(page).setState({ added: undefined })
    if (model.getValue() !== added.text.replaceAll('\r\n', '\n')) return
    keepOnly(({ isLatest }) => !isLatest)
    track(model, added)
    drawNotes()
    visit.start(added)
    reveal(editor, added)
  }
  editor.onDidChangeModelContent(({ changes }) =>
    keepOnly(({ id, version, isApplied }, model) => {
      const range = model.getDecorationRange(id)
      if (isApplied || !range || model.getAlternativeVersionId() < version) return false
      return !range.isEmpty() && !isOverwritten(model, range, changes)
    }),
  )
  editor.onDidChangeModel(drawNotes)
  editor.onDidLayoutChange(drawNotes)
  const lastApply = lastApplyOf(page.shown)
  const endTints = () => {
    visit.end()
    const model = editor.getModel()
    if (!model || lastApply.get()?.errors !== '') return
    const applied = trackedOf.get(model)?.map((one): Tracked => ({ ...one, isApplied: true }))
    trackedOf.set(model, applied ?? [])
    keepOnly(({ note }) => note !== undefined)
  }
  const subscriptions = [
    addedLinesStore(page).subscribe(take),
    lastApply.subscribe(endTints),
    // A second success equals the first, so `lastApply` doesn't report it.
    appliesStore(page.run).subscribe(endTints),
  ]
  editor.onDidDispose(() => {
    for (const unsubscribe of subscriptions) unsubscribe()
  })
  drawNotes()
  // An addition may have come before Monaco, which is about to take the plain editor's text.
  requestAnimationFrame(take)
}

/** When several lines are replaced, as by a paste, Monaco leaves their decorations on the new text. */
function isOverwritten(
  model: Model,
  decorated: monaco.Range,
  changes: readonly monaco.editor.IModelContentChange[],
): boolean {
  const start = model.getOffsetAt(decorated.getStartPosition())
  const end = model.getOffsetAt(decorated.getEndPosition())
  let shift = 0
  // Monaco lists the changes from the text's end to its start, with their old offsets.
  return changes.toReversed().some(({ range, rangeOffset, rangeLength, text }) => {
    const from = rangeOffset + shift
    shift += text.length - rangeLength
    return range.endLineNumber > range.startLineNumber && from <= start && end <= from + text.length
  })
}

function track(model: Model, { lines, notes }: AddedLines): void {
  const rangeOf = ({ first, last }: LineSpan) =>
    new monaco.Range(
      first,
      model.getLineFirstNonWhitespaceColumn(first),
      last,
      model.getLineMaxColumn(last),
    )
  const decorations = [
    ...notes.map(({ line }) => ({
      range: rangeOf({ first: line, last: line }),
      options: { stickiness },
    })),
    ...lines.map((span) => ({ range: rangeOf(span), options: { ...TINT, stickiness } })),
    ...lines.map((span) => ({ range: rangeOf(span), options: { ...LATEST_TINT, stickiness } })),
  ]
  const version = model.getAlternativeVersionId()
  const ids = model.deltaDecorations([], decorations)
  const firstLatest = ids.length - lines.length
  const tracked = ids.map((id, at) => ({
    id,
    version,
    note: notes[at]?.text,
    isLatest: at >= firstLatest,
  }))
  trackedOf.set(model, [...(trackedOf.get(model) ?? []), ...tracked])
}

/** Returns the function that draws each note above its line, where no line's end can cover it. */
function noteDrawer(editor: Editor): () => void {
  let zones: string[] = []
  let drawn = ''
  return () => {
    const model = editor.getModel()
    const all = (model && trackedOf.get(model)) ?? []
    const latest = all.find(({ isLatest }) => isLatest)?.version
    const notes = all.flatMap(({ id, note, version }) => {
      const line = model?.getDecorationRange(id)?.startLineNumber
      if (!note || !line) return []
      const indent = model.getLineFirstNonWhitespaceColumn(line) - 1
      return { note, line, indent, isLatest: version === latest }
    })
    const { contentWidth, verticalScrollbarWidth } = editor.getLayoutInfo()
    const width = contentWidth - verticalScrollbarWidth
    const key = notes.length > 0 ? JSON.stringify([model?.id, width, notes]) : ''
    if (key === drawn) return
    drawn = key
    const { spaceWidth } = editor.getOption(monaco.editor.EditorOption.fontInfo)
    editor.changeViewZones((accessor) => {
      for (const zone of zones) accessor.removeZone(zone)
      zones = notes.map(({ note, line, indent, isLatest }) => {
        const domNode = document.createElement('div')
        domNode.className = isLatest ? 'added-note added-latest' : 'added-note'
        domNode.translate = true
        const text = domNode.appendChild(document.createElement('span'))
        text.textContent = note
        text.style.width = `${width}px`
        text.style.setProperty('--indent', `${indent * spaceWidth}px`)
        return accessor.addZone({ afterLineNumber: line - 1, domNode })
      })
    })
  }
}

/** Shows all new lines if they fit, and otherwise the block with the selected value. */
function reveal(editor: Editor, { lines, tabStops }: AddedLines): void {
  const [first, last] = [lines[0]?.first ?? 1, lines.at(-1)?.last ?? 1]
  editor.trigger('add', 'editor.unfold', {
    levels: Number.MAX_SAFE_INTEGER,
    direction: 'up',
    selectionLines: lines.map((span) => span.first - 1),
  })
  const lineHeight = editor.getOption(monaco.editor.EditorOption.lineHeight)
  const { height } = editor.getLayoutInfo()
  const topOf = (line: number) => editor.getTopForLineNumber(line, true) - lineHeight
  const bottomOf = (line: number) => editor.getBottomForLineNumber(line) + lineHeight
  const selected = tabStops[0]?.[0]?.startLine ?? first
  const block = lines.findLast((span) => span.first <= selected)?.first ?? first
  const start =
    [first, block].find((line) => bottomOf(selected) - topOf(line) <= height) ?? selected
  const scrollTop = Math.min(topOf(start), Math.max(editor.getScrollTop(), bottomOf(last) - height))
  editor.setScrollPosition({ scrollTop, scrollLeft: 0 })
}
