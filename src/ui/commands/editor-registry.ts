// Lets other features use the editor without importing it. The app shell registers the
// implementations.
import type { CallEdit } from '../kinds/graph/call-edit'
import type { CallOrigin } from '../kinds/graph/graph'
import type { Session } from '../session/session'

type Opener = (name: string, text: string) => unknown

let opener: Opener | undefined
let runOpener: Opener | undefined

/** Opens text in its own editor tab. */
export function openText(name: string, text: string): void {
  opener?.(name, text)
}

/** Registers the editor's implementation of `openText`. */
export function registerTextOpener(open: Opener): void {
  opener = open
}

/** Whether text is a saved run file. The start of the file is enough. */
export function isRunText(text: string): boolean {
  return /^\s*\{\s*"kubarium"\s*:\s*"run"/.test(text.slice(0, 200))
}

/** Opens a file's text as a saved run, if it is one. Returns whether it was. */
export function openIfRun(name: string, text: string): boolean {
  const isRun = isRunText(text)
  if (isRun) runOpener?.(name, text)
  return isRun
}

export function registerRunOpener(open: Opener): void {
  runOpener = open
}

/** Access to the contents of the editor's tabs, by tab name. */
export interface EditorTexts {
  all(): readonly {
    readonly name: string
    readonly text: string
    readonly chart?: string | undefined
    readonly app?: string | undefined
  }[]
  /** The tabs that hold the user's own content: no empty tabs or unchanged examples. */
  withUserContent(): readonly { readonly name: string; readonly text: string }[]
  write(name: string, text: string): void
  /** Writes the edited tabs that have a `chart` or an `app` to their files. Undefined if there are none. */
  saveChartTabs(session: Session): Promise<unknown> | undefined
}

let registeredTexts: EditorTexts | undefined

/** The editor's tabs. Undefined until the app shell has registered them. */
export const editorTexts = (): EditorTexts | undefined => registeredTexts

export function registerEditorTexts(texts: EditorTexts): void {
  registeredTexts = texts
}

/** Text that a program in a terminal has opened in the editor, and waits for the user to save. */
export interface AwaitedText {
  readonly name: string
  readonly text: string
  /**
   * Whether the file being edited is also a regular editor tab. That tab stays open after the
   * terminal command resumes.
   */
  readonly isFile: boolean
  /** The command that opened the editor: `kubectl edit deployment web`. */
  readonly command: string
  /** The 1-based line on which to place the cursor. */
  readonly line?: number | undefined
  /** The error from the previous attempt to save the text. */
  readonly problem?: string | undefined
  /** Called with the saved text, or with undefined if the user discarded it. */
  onEnd(text: string | undefined): void
}

type EditHandler = (text: AwaitedText) => () => void

let editHandler: EditHandler | undefined

/**
 * Opens text in the editor for a waiting program. Returns the function to call when the program
 * stops waiting.
 */
export function editText(text: AwaitedText): () => void {
  return editHandler?.(text) ?? (() => {})
}

export function registerEditHandler(handler: EditHandler): void {
  editHandler = handler
}

/** The editor's tabs for the files that a lesson provides. */
interface LessonTabs {
  /** Returns false if there is no room for another tab. */
  provideFile(name: string, text: string): boolean
  withdrawFile(name: string, text: string): void
  showFile(name: string): void
  closeStarter(): void
  restoreStarter(): void
}

let registeredLessonTabs: LessonTabs | undefined

/** Undefined until the app shell has registered the editor's implementation. */
export const lessonTabs = (): LessonTabs | undefined => registeredLessonTabs

export function registerLessonTabs(tabs: LessonTabs): void {
  registeredLessonTabs = tabs
}

export interface CallEditor {
  /** Writes a workload's calls into its manifest, or else shows the text to add. */
  editCall(session: Session, edit: CallEdit): Promise<void>
  /** Returns a function that moves the cursor to a field. Undefined if no open file has it. */
  findOrigin(session: Session, origin: CallOrigin): Promise<(() => unknown) | undefined>
}

let callEditorLoader: () => Promise<CallEditor>

export const loadCallEditor = (): Promise<CallEditor> => callEditorLoader()

export function registerCallEditor(load: () => Promise<CallEditor>): void {
  callEditorLoader = load
}
