// An overlay widget whose elements follow their lines through scrolling, folding and edits.
import { isFocusedByPointer } from '../../base/input/modality'
import { widthOf } from '../../base/text-width'
import type { LineSpan, NoteSurface } from '../text/text-editor'
import { monaco } from './monaco'

type Editor = monaco.editor.IStandaloneCodeEditor

/** With less room than this many letters, a note is only a sign. */
const ROOM_LETTERS_MIN = 8
const GAP = 4
const ICON_EM = 1.5

export function createNoteSurface(editor: Editor): NoteSurface {
  const element = document.createElement('div')
  element.className = 'note-surface'
  editor.addOverlayWidget({
    getId: () => 'notes',
    getDomNode: () => element,
    getPosition: () => null,
  })
  /** The lines that the user has edited since `anchor` last got the editor's text, the oldest edit first. */
  let edits: (LineSpan & { readonly shift: number })[] = []
  let isAnchored = false
  let [frame, cursorLine] = [0, 0]
  /** Undefined if the line was edited. */
  const currentLine = ({ dataset }: HTMLElement) =>
    edits.reduce<number | undefined>(
      (line, { first, last, shift }) =>
        !line || line < first ? line : line > last ? line + shift : undefined,
      isAnchored ? Number(dataset.line) : undefined,
    )
  const layOut = () => {
    layOutNotes(editor, element, currentLine)
    layOutSigns(editor, element, currentLine)
  }
  const schedule = () => {
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(layOut)
  }
  editor.onDidScrollChange(
    (event) => (event.scrollTopChanged || event.scrollLeftChanged) && schedule(),
  )
  editor.onDidLayoutChange(schedule)
  editor.onDidChangeHiddenAreas(schedule)
  editor.onDidChangeModel(() => {
    isAnchored = false
    schedule()
  })
  editor.onDidChangeModelContent(({ changes }) => {
    for (const { range, text } of changes) {
      const { startLineNumber: first, endLineNumber: last } = range
      const shift = text.split('\n').length - 1 - (last - first)
      if (shift === 0 && edits.at(-1)?.shift === 0 && edits.at(-1)?.first === last) continue
      if (isAnchored) edits.push({ first, last, shift })
      schedule()
    }
  })
  const setFolded = (action: string, lines: readonly number[], levels: number) =>
    editor.trigger('notes', action, {
      levels,
      direction: 'up',
      selectionLines: lines.map((line) => line - 1),
    })
  const unfold = ({ first }: Pick<LineSpan, 'first'>) =>
    setFolded('editor.unfold', [first], Number.MAX_SAFE_INTEGER)
  element.addEventListener('focusin', ({ target }) => {
    const item = (target as Element).closest<HTMLElement>('li, .sign-row')
    const first = item && currentLine(item)
    if (first && item.hasAttribute('data-covered')) unfold({ first })
    // Scrolling between a press and its release would lose the click.
    if (first && !isFocusedByPointer()) editor.revealLineInCenterIfOutsideViewport(first)
  })
  editor.onDidBlurEditorText(schedule)
  editor.onDidChangeCursorPosition(({ source, position: { lineNumber } }) => {
    const isOnTitle = element.querySelector(`[data-folded][data-line="${lineNumber}"]`)
    if (source === 'mouse' && isOnTitle) unfold({ first: lineNumber })
    if (lineNumber !== cursorLine) schedule()
    cursorLine = lineNumber
  })
  // Monaco would take the focus, and move its cursor.
  for (const type of ['pointerdown', 'mousedown', 'touchstart', 'touchend'])
    element.addEventListener(type, (event) => event.stopPropagation())
  return {
    element,
    anchor(text) {
      if (editor.getValue() === text.replace(/^\uFEFF|\r(?=\n)/g, ''))
        [edits, isAnchored] = [[], true]
      layOut()
    },
    fold(lines) {
      setFolded('editor.fold', lines, 1)
      editor.setScrollPosition({ scrollTop: 0, scrollLeft: 0 })
    },
    unfold,
    visibleLines: () =>
      editor
        .getVisibleRanges()
        .map(({ startLineNumber: first, endLineNumber: last }) => ({ first, last })),
    onViewChange(listener) {
      const subscriptions = [
        editor.onDidScrollChange(listener),
        editor.onDidLayoutChange(listener),
        editor.onDidChangeHiddenAreas(listener),
      ]
      return () => {
        for (const subscription of subscriptions) subscription.dispose()
      }
    },
    onPoint(listener) {
      const moves = editor.onMouseMove(({ target }) => listener(target.position?.lineNumber ?? 0))
      const leaves = editor.onMouseLeave(() => listener(0))
      return () => {
        moves.dispose()
        leaves.dispose()
      }
    },
  }
}

function layOutSigns(
  editor: Editor,
  root: HTMLElement,
  lineOf: (item: HTMLElement) => number | undefined,
): void {
  const lineCount = editor.getModel()?.getLineCount() ?? 0
  const { height } = editor.getLayoutInfo()
  const lineHeight = editor.getOption(monaco.editor.EditorOption.lineHeight)
  for (const row of root.querySelectorAll<HTMLElement>('.sign-row')) {
    const line = lineOf(row) ?? 0
    row.hidden = line === 0 || line > lineCount
    if (row.hidden) continue
    const top = editor.getTopForLineNumber(line)
    const shownTop = Math.min(height, Math.max(-lineHeight, top - editor.getScrollTop()))
    row.style.transform = `translateY(${shownTop}px)`
    row.toggleAttribute('data-covered', line > 1 && editor.getTopForLineNumber(line - 1) === top)
  }
}

/** Reads only Monaco's model of the view, so that the browser lays nothing out. */
function layOutNotes(
  editor: Editor,
  root: HTMLElement,
  lineOf: (item: HTMLElement) => number | undefined,
): void {
  const model = editor.getModel()
  if (!model) return
  const { contentLeft, contentWidth, verticalScrollbarWidth, height } = editor.getLayoutInfo()
  const font = editor.getOption(monaco.editor.EditorOption.fontInfo)
  const letter = font.typicalHalfwidthCharacterWidth
  // A title makes way for the text at the cursor.
  const cursorLine = editor.hasTextFocus() && editor.getPosition()?.lineNumber
  root.style.height = `${height}px`
  root.style.setProperty('--line-height', `${font.lineHeight}px`)
  root.style.setProperty('--text-left', `${contentLeft}px`)
  const topOf = (line: number) => editor.getTopForLineNumber(line) - editor.getScrollTop()
  const items = [...root.querySelectorAll<HTMLElement>('.fold-title, li')]
  const lines = new Set(items.map(lineOf))
  const textWidthOf = (line: number) => model.getLineLength(line) * letter - editor.getScrollLeft()
  const roomAfter = (used: number) =>
    contentWidth - verticalScrollbarWidth - Math.max(0, used) - GAP
  /** The widths of the folded objects' titles, and the lines that have a note, by their tops. */
  const [titles, taken] = [new Map<number, number>(), new Set<number>()]
  const rank = ({ dataset }: HTMLElement) => Number(dataset.rank ?? -1)
  for (const item of items.sort((a, b) => rank(a) - rank(b))) {
    const line = lineOf(item) ?? 0
    item.hidden = line === 0 || line > model.getLineCount()
    if (item.hidden) continue
    const top = topOf(line)
    const isInView = top >= -font.lineHeight && top <= height
    // Notes out of view wait at the edges, where they need no new style as the text scrolls.
    item.style.transform = `translateY(${Math.min(height, Math.max(-font.lineHeight, top))}px)`
    item.toggleAttribute('data-out-of-view', !isInView)
    let shown = line
    while (isInView && shown > 1 && topOf(shown - 1) === top) shown -= 1
    if (rank(item) < 0) {
      const isFolded = shown === line && line !== cursorLine && topOf(line + 1) === top
      if (item.toggleAttribute('data-folded', isFolded))
        titles.set(top, widthOf(item.textContent, 400) * font.fontSize)
      continue
    }
    item.toggleAttribute('data-covered', taken.has(top))
    taken.add(top)
    if (!isInView) continue
    let room = roomAfter(titles.get(top) ?? textWidthOf(shown))
    // A note that doesn't fit wraps onto the line below or above, if that has room and no note.
    const needed = (widthOf(item.firstChild?.textContent ?? '', 550) + ICON_EM) * font.fontSize
    const step = [1, -1].find((one) => {
      const isFree = topOf(line + one) === top + one * font.lineHeight && !lines.has(line + one)
      return (
        needed > room &&
        !titles.has(top) &&
        isFree &&
        roomAfter(textWidthOf(line + one)) >= Math.min(room, 0.7 * needed)
      )
    })
    if (step) room = Math.min(room, roomAfter(textWidthOf(line + step)))
    if (step) lines.add(line + step)
    const isSign = item.toggleAttribute('data-sign', room < ROOM_LETTERS_MIN * letter)
    item.dataset.wraps = !step || isSign ? '' : step > 0 ? 'down' : 'up'
    item.toggleAttribute('data-above', top > height / 2)
    item.style.setProperty('--room', `${room}px`)
    item.style.setProperty('--detail-room', `${Math.max(top, height - top - font.lineHeight)}px`)
  }
}
