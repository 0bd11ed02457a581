import type { TextRange } from '#manifest/parse/parse-manifest'
import { indentAfter } from '../monaco/on-enter'
import type { Tab } from '../tabs/tab-storage'
import type { TextEditor, TextEditorOptions, TextMark } from './text-editor'
import { textKind } from './text-kind'

/**
 * Creates the textarea that edits a tab until Monaco has loaded, or if it fails to. Editing and all
 * actions work, but the browser's undo history is lost on a tab switch.
 */
export function createPlainEditor({
  container,
  tab,
  onChange,
  onSelect,
}: Pick<TextEditorOptions, 'container' | 'tab' | 'onChange' | 'onSelect'>): TextEditor {
  let shown: Tab = tab
  let firstText = tab.text
  const errors = new Map<string, readonly TextMark[]>()
  const area = createTextArea()
  container.append(area)
  const publishEdit = () => {
    errors.delete(shown.id)
    onChange(shown.id, area.value)
  }
  area.addEventListener('input', publishEdit)
  indentOnEnter(area, () => textKind({ ...shown, text: area.value }) === 'manifest')
  for (const type of ['select', 'keyup', 'click']) area.addEventListener(type, onSelect)
  const lineAt = (offset: number) => area.value.slice(0, offset).split('\n').length
  const reveal = (line: number) => {
    const top = (area.scrollHeight * (line - 0.5)) / lineAt(area.value.length)
    if (top < area.scrollTop || top > area.scrollTop + area.clientHeight)
      area.scrollTop = top - area.clientHeight / 2
  }
  const show = (next: Tab) => {
    const isShown = next.id === shown.id && area.value !== ''
    shown = next
    if (isShown) return setTextKeepingCursor(area, next.text)
    firstText = next.text
    area.value = next.text
    const offset = offsetOf(area.value, next.cursor.line, next.cursor.column)
    area.setSelectionRange(offset, offset)
    area.scrollTop = next.cursor.scrollTop
    reveal(next.cursor.line)
  }
  show(tab)
  return {
    plain: true,
    show,
    text: () => area.value,
    cursor() {
      const before = area.value.slice(0, area.selectionStart)
      const column = area.selectionStart - before.lastIndexOf('\n')
      return { line: lineAt(area.selectionStart), column, scrollTop: area.scrollTop }
    },
    selection() {
      const first = lineAt(area.selectionStart)
      const last = lineAt(Math.max(area.selectionStart, area.selectionEnd - 1))
      return last > first ? { first, last } : undefined
    },
    replace(text) {
      area.value = text
      publishEdit()
    },
    textAroundSelection: () => ({
      before: area.value.slice(0, area.selectionStart),
      after: area.value.slice(area.selectionEnd),
    }),
    paste: (text, repaired) => pasteRepaired(area, text, repaired),
    markErrors: (id, marks) => void errors.set(id, marks),
    marksError: () => false,
    markNotes() {},
    markLines() {},
    reveal: ({ first }) => reveal(first),
    setTypeScale() {},
    goTo({ startLine, startColumn, endLine, endColumn }: TextRange) {
      const start = offsetOf(area.value, startLine, startColumn)
      area.focus()
      area.setSelectionRange(start, offsetOf(area.value, endLine, endColumn))
      reveal(startLine)
    },
    focus: () => area.focus(),
    isChecked: () => false,
    isInGesture: watchGestures(area),
    setReadOnly: (isReadOnly) => void area.toggleAttribute('readonly', isReadOnly),
    handOver: () => ({ tab: shown.id, firstText, errors, ...stateOf(area) }),
    dispose: () => area.remove(),
  }
}

function setTextKeepingCursor(area: HTMLTextAreaElement, text: string): void {
  const { selectionStart, selectionEnd, scrollTop } = area
  if (area.value === text) return
  area.value = text
  area.setSelectionRange(selectionStart, selectionEnd)
  area.scrollTop = scrollTop
}

function stateOf(area: HTMLTextAreaElement) {
  const { value: text, selectionStart: start, selectionEnd: end, scrollTop, scrollLeft } = area
  const selection =
    area.selectionDirection === 'backward' ? ([end, start] as const) : ([start, end] as const)
  const hasFocus = document.activeElement === area
  return { text, selection, scroll: { scrollTop, scrollLeft }, hasFocus }
}

function watchGestures(area: HTMLTextAreaElement): () => boolean {
  let isComposing = false
  for (const type of ['compositionstart', 'compositionend'])
    area.addEventListener(type, () => (isComposing = type === 'compositionstart'))
  return () => isComposing || area.matches(':active')
}

function pasteRepaired(area: HTMLTextAreaElement, text: string, repaired: string): void {
  area.focus()
  const start = area.selectionStart
  // `execCommand` is the only way to insert text that the textarea's native undo records.
  document.execCommand('insertText', false, text)
  area.setSelectionRange(start, start + text.length)
  document.execCommand('insertText', false, repaired)
}

function createTextArea(): HTMLTextAreaElement {
  const area = document.createElement('textarea')
  area.className = 'plain-editor'
  area.setAttribute('aria-label', 'Manifest in YAML')
  area.spellcheck = false
  area.wrap = 'off'
  return area
}

/** Indents new lines as Monaco does, because users also type here while it loads. */
function indentOnEnter(area: HTMLTextAreaElement, isYaml: () => boolean): void {
  area.addEventListener('keydown', (event) => {
    const { key, ctrlKey, metaKey, isComposing } = event
    if (key !== 'Enter' || ctrlKey || metaKey || isComposing || !isYaml()) return
    const before = area.value.slice(0, area.selectionStart)
    const indent = indentAfter(before.slice(before.lastIndexOf('\n') + 1))
    if (indent && document.execCommand('insertText', false, `\n${indent}`)) event.preventDefault()
  })
}

/** Converts a 1-based line and column to a string offset. */
function offsetOf(text: string, line: number, column: number): number {
  let start = 0
  for (let at = 1; at < line; at += 1) {
    const next = text.indexOf('\n', start)
    if (next < 0) break
    start = next + 1
  }
  return Math.min(text.length, start + column - 1)
}
