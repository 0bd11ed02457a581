// Lets Tab visit the values of an addition. Monaco's snippets can't, because they are one piece of text.
import type { AddedLines } from '../text/text-editor'
import { monaco } from './monaco'

type Editor = monaco.editor.IStandaloneCodeEditor

const OPTIONS = {
  className: 'added-blank',
  stickiness: monaco.editor.TrackedRangeStickiness.AlwaysGrowsWhenTypingAtEdges,
}

interface TabStopVisit {
  /** Selects an addition's first value. */
  start(added: AddedLines): void
  end(): void
}

const isTouch = () => matchMedia('(pointer: coarse)').matches

/** A click on a value selects it. Escape, or moving to other text, ends the visit. */
export function visitTabStops(editor: Editor): TabStopVisit {
  let tabStops: readonly monaco.editor.IEditorDecorationsCollection[] = []
  let current = 0
  const end = () => {
    const ended = tabStops
    tabStops = []
    for (const tabStop of ended) tabStop.clear()
    // Otherwise the next key would type in several places.
    const selection = editor.getSelection()
    if (ended.length > 0 && selection) editor.setSelection(selection)
  }
  const select = (index: number) => {
    const ranges = tabStops[index]?.getRanges() ?? []
    current = index
    editor.setSelections(ranges.map((range) => monaco.Selection.fromRange(range, 0)))
    editor.revealLineInCenterIfOutsideViewport(ranges[0]!.startLineNumber)
    // Monaco would scroll to the value's end, and cut off the start of every line.
    editor.render()
    editor.setScrollLeft(0)
  }
  editor.onKeyDown((event) => {
    const { keyCode, shiftKey, ctrlKey, metaKey } = event
    const isSuggesting = editor.getDomNode()?.querySelector('.suggest-widget.visible')
    const isTab = keyCode === monaco.KeyCode.Tab
    // Enter would replace the selected value by a line break.
    const isEnter = keyCode === monaco.KeyCode.Enter && !ctrlKey && !metaKey && !isSuggesting
    const isEscape = keyCode === monaco.KeyCode.Escape && !isSuggesting
    if (tabStops.length === 0 || !(isTab || isEnter || isEscape)) return
    if (!isEscape) {
      event.preventDefault()
      event.stopPropagation()
    }
    editor.trigger('blanks', 'hideSuggestWidget', undefined)
    const next = Math.max(0, current + (shiftKey ? -1 : 1))
    // A phone's keyboard has no Tab.
    if ((isTab || (isEnter && isTouch())) && next < tabStops.length) return select(next)
    editor.setPosition(editor.getPosition()!)
    end()
  })
  editor.onDidChangeCursorPosition(({ position, source }) => {
    if (source === 'api') return
    const index = tabStops.findIndex((tabStop) =>
      tabStop.getRanges().some((range) => range.containsPosition(position)),
    )
    if (index === current) return
    if (index >= 0 && source === 'mouse') queueMicrotask(() => select(index))
    else end()
  })
  editor.onDidChangeModel(end)
  const start = (added: AddedLines) => {
    end()
    tabStops = added.tabStops
      .filter((ranges) => ranges.length > 0)
      .map((ranges) =>
        editor.createDecorationsCollection(
          ranges.map(({ startLine, startColumn, endLine, endColumn }) => ({
            range: new monaco.Range(startLine, startColumn, endLine, endColumn),
            options: OPTIONS,
          })),
        ),
      )
    if (tabStops.length > 0) select(0)
    else editor.setPosition({ lineNumber: added.lines[0]?.first ?? 1, column: 1 })
    // On a touch screen, the keyboard would cover the new lines.
    if (added.needsInput || !isTouch()) editor.focus()
  }
  return { start, end }
}
