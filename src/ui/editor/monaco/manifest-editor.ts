import { isFocusedByPointer } from '../../base/input/modality'
import type { Page } from '../../session/owners/page'
import type { Theme } from '../../session/view/theme'
import { editorLinkOf } from '../../session/work/editor-link'
import type { Tab } from '../tabs/tab-storage'
import { tabsStore } from '../tabs/tabs'
import type { EditorState, TextEditor, TextEditorOptions } from '../text/text-editor'
import { followVimSetting } from '../vim/vim-setting'
import { followAdditions } from './added-lines'
import { keepTypedValue } from './keep-typed-value'
import {
  currentRange,
  dropErrors,
  lineDecorations,
  markErrors,
  markNotes,
  trackedError,
} from './marks'
import { createMatchSurface } from './match-surface'
import { existingModel, modelOf, replaceText } from './models'
import { languageFor, monaco, TEMPLATE } from './monaco'
import { createNoteSurface } from './note-surface'
import { markChecks } from './offer-marks'
import { pasteRepaired, textAround } from './paste'
import { monacoThemeName } from './themes'

export const APPEARANCE: monaco.editor.IStandaloneEditorConstructionOptions = {
  automaticLayout: true,
  // With Chromium's EditContext, Monaco exposes no text to screen readers. Its textarea does.
  editContext: false,
  fontFamily: '"JetBrains Mono Variable", monospace',
  lineNumbersMinChars: 4,
  minimap: { enabled: false },
  scrollBeyondLastLine: false,
  renderWhitespace: 'none',
  overviewRulerBorder: false,
  hideCursorInOverviewRuler: true,
  // In Firefox, a scrollbar that changes the content's height shifts the lines against their numbers.
  scrollbar: { ignoreHorizontalScrollbarInContentHeight: true },
  padding: { top: 10, bottom: 14 },
  fixedOverflowWidgets: true,
  quickSuggestions: { other: true, comments: false, strings: true },
  // A field with required fields is inserted as a snippet, in which Monaco would suggest nothing.
  suggest: { showWords: false, snippetsPreventQuickSuggestions: false },
  // If the suggestion is already fully typed, Enter starts a new line instead of accepting it.
  acceptSuggestionOnEnter: 'smart',
  hover: { above: false },
  wordBasedSuggestions: 'off',
  largeFileOptimizations: true,
  maxTokenizationLineLength: 5000,
  foldingHighlight: false,
  stickyScroll: { enabled: false },
}

/** Returns the options that depend on the type scale. Large type takes the room of the line numbers. */
export function typeOptions(scale: number): monaco.editor.IEditorOptions {
  if (scale === 1) {
    return {
      fontSize: 13,
      lineHeight: 20,
      lineNumbers: 'on',
      showFoldingControls: 'mouseover',
      lineDecorationsWidth: 4,
    }
  }
  const [fontSize, lineHeight] = [12 * scale, Math.round(16 * scale)]
  return {
    fontSize,
    lineHeight,
    lineNumbers: 'off',
    showFoldingControls: 'never',
    lineDecorationsWidth: fontSize,
  }
}

type Editor = monaco.editor.IStandaloneCodeEditor

export function createManifestEditor(page: Page, options: TextEditorOptions): TextEditor {
  const { container, tab, onChange, onSelect, onApply, onFormat } = options
  // Monaco scopes its theme colors to this class, and renders its context menu outside the editor
  // element.
  container.classList.add('monaco-component')
  const editor = monaco.editor.create(container, { ...APPEARANCE, ...typeOptions(1), model: null })
  const { KeyMod, KeyCode } = monaco
  editor.addCommand(KeyMod.CtrlCmd | KeyCode.Enter, onApply)
  editor.addCommand(KeyMod.Shift | KeyMod.Alt | KeyCode.KeyF, onFormat)
  // A touch screen can't hover, but a long press opens the context menu.
  editor.addAction({
    id: 'explain',
    label: 'Show help',
    contextMenuGroupId: 'navigation',
    run: () => editor.trigger('menu', 'editor.action.showHover', undefined),
  })
  editor.addAction({
    id: 'show-picture',
    label: 'Show what this line does',
    keybindings: [KeyMod.Alt | KeyCode.Enter],
    precondition: '!findWidgetVisible',
    contextMenuGroupId: 'navigation',
    run: () => editorLinkOf(page.shown).showPictureAt.get()?.(editor.getPosition()!.lineNumber),
  })
  editor.onDidChangeCursorSelection(onSelect)
  manageTabFocusMode(editor)
  keepCursorInView(editor)
  editor.onDidChangeModel(() => fitLanguage(editor))
  editor.onDidChangeModelLanguage(() => fitLanguage(editor))
  const shown = new ShownTab(page, editor, tab)
  editor.onDidChangeModelContent(({ changes }) => {
    const model = editor.getModel()!
    const text = model.getValue()
    fitLineNumbers(editor)
    const language = languageFor({ ...shown.tab, text })
    if (language !== model.getLanguageId()) monaco.editor.setModelLanguage(model, language)
    dropErrors(
      model,
      changes.map(({ range }) => range),
    )
    onChange(shown.id, text)
  })
  // This comes first, because an addition's tab stops leave Enter to a list that is still open.
  keepTypedValue(editor)
  followAdditions(page, editor, () => shown.id)
  followVimSetting(page, editor, options.statusBar)
  const lineMarks = editor.createDecorationsCollection()
  return {
    plain: false,
    surface: createNoteSurface(editor),
    matches: createMatchSurface(editor),
    show: (next) => shown.switchTo(next),
    ...cursorMethods(editor),
    text: () => editor.getModel()!.getValue(),
    replace(text, written) {
      const before = editor.getPosition()
      replaceText(editor.getModel()!, text, written)
      if (before) editor.setPosition(editor.getModel()!.validatePosition(before))
    },
    textAroundSelection: () => textAround(editor),
    paste: (pasted, repaired) => pasteRepaired(editor, pasted, repaired),
    markErrors(id, marks) {
      const model = existingModel(page, id)
      if (model) markErrors(model, marks)
    },
    marksError: (range) => trackedError(editor.getModel()!, range) !== undefined,
    markNotes(id, marks) {
      const model = existingModel(page, id)
      if (model) markNotes(model, marks)
    },
    markOffers: (offers) => markChecks(editor.getModel()!, { offers }),
    markLines: (marks) => lineMarks.set(lineDecorations(marks)),
    reveal({ first, last }) {
      editor.setScrollLeft(0)
      editor.revealLinesInCenterIfOutsideViewport(first, last)
    },
    focus: () => editor.focus(),
    setTypeScale: (scale) => editor.updateOptions(typeOptions(scale)),
    takeOver: (handover) => takeOver(page, editor, handover),
    isChecked: () => editor.getModel()!.getLanguageId() === 'yaml',
    dispose() {
      shown.saveViewState()
      editor.setModel(null)
      editor.dispose()
    },
  }
}

function takeOver(page: Page, editor: Editor, handover: EditorState): void {
  const model = editor.getModel()!
  replaceText(model, handover.text)
  const [anchor, cursor] = handover.selection.map((offset) => model.getPositionAt(offset))
  editor.setSelection(monaco.Selection.fromPositions(anchor!, cursor))
  if (handover.hasFocus) editor.focus()
  // Monaco can scroll sideways only once it has measured its lines.
  editor.render()
  editor.setScrollPosition(handover.scroll, monaco.editor.ScrollType.Immediate)
  for (const tab of tabsStore(page).getState().tabs) {
    const marks = handover.errors.get(tab.id)
    if (marks?.[0]) markErrors(tab.id === handover.tab ? model : modelOf(page, tab).model, marks)
  }
}

/**
 * Avoids a keyboard trap. Tab indents once the user has clicked or typed in the editor, but moves
 * focus if the user arrived by keyboard or pressed Escape.
 */
function manageTabFocusMode(editor: Editor): void {
  const set = (tabFocusMode: boolean) => editor.updateOptions({ tabFocusMode })
  editor.onDidFocusEditorText(() => set(!isFocusedByPointer()))
  editor.onDidChangeModelContent(() => set(false))
  editor.onKeyDown(({ keyCode }) => {
    if (keyCode === monaco.KeyCode.Escape) set(true)
  })
}

const CONTENT_LABELS: { readonly [language: string]: string } = {
  markdown: 'Lesson in Markdown',
  javascript: 'Script in JavaScript',
}

function fitLanguage(editor: Editor): void {
  const language = editor.getModel()?.getLanguageId() ?? ''
  const content = CONTENT_LABELS[language] ?? 'Manifest in YAML'
  editor.updateOptions({
    wordWrap: ['markdown', 'javascript', TEMPLATE].includes(language) ? 'on' : 'off',
    wrappingIndent: language === 'javascript' ? 'indent' : 'same',
    ariaLabel: `${content}. Press Escape, then Tab, to leave the editor.`,
  })
}

/** Scrolls if the editor shrinks over the cursor's line, as when the terminal opens. */
function keepCursorInView(editor: Editor): void {
  let heightBefore = editor.getLayoutInfo().height
  editor.onDidLayoutChange(({ height }) => {
    const line = editor.getPosition()?.lineNumber ?? 1
    const bottom = editor.getBottomForLineNumber(line) - editor.getScrollTop()
    if (height > 0 && bottom > height && bottom <= heightBefore) editor.revealLineInCenter(line)
    heightBefore = height
  })
}

/** Leaves room for the lines' signs, to the left of their numbers. */
function fitLineNumbers(editor: Editor): void {
  const digits = String(editor.getModel()!.getLineCount()).length
  editor.updateOptions({ lineNumbersMinChars: Math.max(4, digits + 2) })
}

/**
 * Tracks which tab Monaco is showing. Saves and restores each tab's cursor, scroll position and
 * folds.
 */
class ShownTab {
  readonly #page: Page
  readonly #editor: Editor
  #tab: Tab

  constructor(page: Page, editor: Editor, tab: Tab) {
    this.#page = page
    this.#editor = editor
    this.#tab = tab
    this.switchTo(tab)
  }

  get id(): string {
    return this.#tab.id
  }

  get tab(): Tab {
    return this.#tab
  }

  switchTo(next: Tab): void {
    const editor = this.#editor
    const shown = modelOf(this.#page, next)
    // A command may have written the tab's file.
    replaceText(shown.model, next.text)
    this.saveViewState()
    this.#tab = next
    const { model, view } = shown
    editor.setModel(model)
    fitLineNumbers(editor)
    if (view) editor.restoreViewState(view)
    else {
      const { line, column, scrollTop } = next.cursor
      editor.setPosition(model.validatePosition({ lineNumber: line, column }))
      editor.setScrollTop(scrollTop)
      editor.revealPositionInCenterIfOutsideViewport({ lineNumber: line, column })
    }
  }

  saveViewState(): void {
    const model = existingModel(this.#page, this.id)
    if (model && this.#editor.getModel() === model)
      modelOf(this.#page, this.#tab).view = this.#editor.saveViewState()
  }
}

/** Implements the `TextEditor` methods that read or move the cursor and the selection. */
function cursorMethods(editor: Editor): Pick<TextEditor, 'cursor' | 'selection' | 'goTo'> {
  return {
    cursor() {
      const { lineNumber = 1, column = 1 } = editor.getPosition() ?? {}
      return { line: lineNumber, column, scrollTop: editor.getScrollTop() }
    },
    selection() {
      const { startLineNumber, endLineNumber, endColumn } = editor.getSelection()!
      const last = endColumn === 1 ? endLineNumber - 1 : endLineNumber
      return last > startLineNumber ? { first: startLineNumber, last } : undefined
    },
    goTo(range) {
      const { startLineNumber, startColumn } = currentRange(editor.getModel()!, range)
      editor.setPosition({ lineNumber: startLineNumber, column: startColumn })
      editor.revealLineInCenter(startLineNumber)
      editor.focus()
    },
  }
}

export function setEditorTheme(theme: Theme): void {
  monaco.editor.setTheme(monacoThemeName(theme))
}
