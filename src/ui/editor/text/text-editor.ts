import type { TextRange } from '#manifest/parse/parse-manifest'
import type { PasteContext } from '#manifest/parse/pasted'
import type { LineEdit } from '#manifest/protocol'
import type { MatchSurface } from '../matching-fields/surface'
import type { Cursor, Tab } from '../tabs/tab-storage'

/** A message attached to a range of the editor's text. */
export interface TextMark {
  readonly range: TextRange
  readonly message: string
}

export const rangeOfLine = (line: number): TextRange => ({
  startLine: line,
  startColumn: 1,
  endLine: line,
  endColumn: Number.MAX_SAFE_INTEGER,
})

/** The first line of an edit, without its indentation. */
export function rangeOfEdit({ line }: LineEdit, text: string): TextRange {
  const content = text.split('\n', line)[line - 1] ?? ''
  const startColumn = content.search(/[^ ]|$/) + 1
  return { ...rangeOfLine(line), startColumn, endColumn: content.length + 1 }
}

/** The repair of a slip, or a suggested value. */
export interface LineOffer {
  readonly isRepair: boolean
  /** The lines of its document. */
  readonly lines: LineSpan
  /** Its alternatives, the likeliest first. */
  readonly edits: readonly LineEdit[]
}

/** A 1-based, inclusive range of lines. */
export interface LineSpan {
  readonly first: number
  readonly last: number
}

/** What the app's graph, or a controller's problem, marks in the text. */
export interface LineMarks {
  readonly looseEnds: readonly {
    readonly line: number
    readonly message: string
  }[]
  /** The line from which the current auto-pause follows, or that a lesson shows. Undefined if there is none. */
  readonly lit?: number | undefined
  /** The lines of the selected card. Undefined if it has none. */
  readonly selected?: LineSpan | undefined
}

/** What an addition has written. Its lines and ranges refer to `text`. */
export interface AddedLines {
  readonly tab: string
  readonly text: string
  readonly lines: readonly LineSpan[]
  readonly notes: readonly { readonly line: number; readonly text: string }[]
  /** The values that Tab visits. The ranges of one value change together. */
  readonly tabStops: readonly (readonly TextRange[])[]
  /** Whether the first value is a placeholder, which the user has to replace. */
  readonly needsInput: boolean
}

/** The layer above Monaco's text, for notes and the titles of folded objects. */
export interface NoteSurface {
  readonly element: HTMLElement
  /** Puts the element's items on their `data-line`, which refers to `text`. The user may have typed since. */
  anchor(text: string): void
  /** Folds the blocks that begin on these lines. */
  fold(lines: readonly number[]): void
  unfold(lines: LineSpan): void
  /** Reports the line under the pointer, or 0. Returns the function that stops this. */
  onPoint(listener: (line: number) => void): () => void
  /** Returns the lines in view. A folded block divides them. */
  visibleLines(): readonly LineSpan[]
  /** Reports that other lines may be in view. Returns the function that stops this. */
  onViewChange(listener: () => void): () => void
}

/** The plain editor's state, with which Monaco continues. */
export interface EditorState {
  readonly tab: string
  /** The tab's text before its edits in the plain editor, which one undo in Monaco restores. */
  readonly firstText: string
  readonly text: string
  /** The offsets of the selection's fixed end and of the cursor. */
  readonly selection: readonly [anchor: number, cursor: number]
  readonly scroll: { readonly scrollTop: number; readonly scrollLeft: number }
  readonly hasFocus: boolean
  /** The errors to mark, by tab. */
  readonly errors: ReadonlyMap<string, readonly TextMark[]>
}

/**
 * The panel's interface to Monaco or to the plain textarea. It shows one tab at a time; Monaco
 * keeps each tab's undo history until the page closes.
 */
export interface TextEditor {
  /** Whether this is the textarea, which has no highlighting, completion or markers. */
  readonly plain: boolean
  /** Undefined for the textarea. */
  readonly surface?: NoteSurface
  /** Undefined for the textarea. */
  readonly matches?: MatchSurface
  /** Switches to a tab, or updates the shown one. Monaco can undo a change of its text. */
  show(tab: Tab): void
  text(): string
  cursor(): Cursor
  /** Returns the selected lines. Undefined unless the selection spans several lines. */
  selection(): LineSpan | undefined
  /**
   * Replaces the editor's text. In Monaco, unchanged text stays in place and one undo restores the
   * old text. `written` are the lines that are known to be new.
   */
  replace(text: string, written?: readonly LineSpan[]): void
  /**
   * Returns the text before and after the selection. Undefined if there are multiple selections.
   */
  textAroundSelection(): PasteContext | undefined
  /**
   * Replaces the selection with the pasted text and then with its repaired form, so that one undo
   * restores the original paste.
   */
  paste(text: string, repaired: string): void
  /** Marks API server and parser errors in a tab. Editing a line clears its errors. */
  markErrors(tab: string, marks: readonly TextMark[]): void
  /** Whether the shown tab still marks an error, because the user hasn't edited its line. */
  marksError(range: TextRange): boolean
  /** Underlines fields that have a note, such as those that are stored but not simulated. */
  markNotes(tab: string, marks: readonly TextMark[]): void
  /** Marks the lines of the active tab that have an offer. Undefined for the textarea. */
  markOffers?(offers: readonly LineOffer[]): void
  /** Replaces the graph's marks in the active tab. */
  markLines(marks: LineMarks): void
  /** Scrolls to lines, without moving the cursor or the focus. */
  reveal(lines: LineSpan): void
  /** Moves the cursor to a marked range, adjusted for the edits made since it was marked. */
  goTo(range: TextRange): void
  focus(): void
  /** Enlarges the text for presenter mode. 1 is the normal size. */
  setTypeScale(scale: number): void
  /** Whether the active tab is validated against the schema as the user types. */
  isChecked(): boolean
  /** Whether an IME composition or a pointer's drag is in progress. Undefined for Monaco. */
  isInGesture?(): boolean
  /** Undefined for Monaco. */
  setReadOnly?(isReadOnly: boolean): void
  /** Undefined for Monaco. */
  handOver?(): EditorState
  /** Undefined for the textarea. */
  takeOver?(handover: EditorState): void
  dispose(): void
}

export interface TextEditorOptions {
  readonly container: HTMLElement
  /** The element for Vim's mode and command line. */
  readonly statusBar: HTMLElement
  readonly tab: Tab
  onChange(tab: string, text: string): void
  onSelect(): void
  onApply(): void
  onFormat(): void
}
