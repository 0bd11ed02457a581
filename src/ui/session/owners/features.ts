// What features offer to each other. They can't import each other, so they get it from their page.
import type { KubeObject } from '#engine/api/object'
import type { LeftOutFile } from '#engine/import-export/app/left-out'
import type { Problem } from '#teaching/lessons/format/lesson'
import type { Edits } from '#teaching/what-if/fixes/changes'
import type { Folder } from '#teaching/workshops/format/files'
import type { Subject } from '../subject'

/** `app/create-page.ts` supplies these. */
export interface Features {
  readonly editor?: Editor
  loadAuthorTools?(): Promise<LessonAuthorTools>
  /** Plays an example in front of the user's page, or reports why it can't. */
  readonly playExample?: ((request: ExampleRequest) => Promise<void>) | undefined
  /** Opens a lesson's step, such as `quorum&step=2`, with a way back to the user's cluster. */
  openStepAsAnswer?(link: string): Promise<void>
  /** Opens the text of a run file, or reports why it can't. */
  openRunFile?(name: string, text: string): void
  /** Opens a teacher's own course from its URL or its files, or reports why it can't. */
  openWorkshop?(source: WorkshopSource, options?: WorkshopOptions): Promise<void>
  /** Whether the folder is a version of a workshop that the user has begun. */
  isBegunWorkshop?(folder: Folder): Promise<boolean>
}

/** A built-in example, or the text of any. `step` counts from 0. */
export type ExampleRequest = (
  | { readonly id: string }
  | { readonly source: { readonly id: string; readonly text: string } }
) & { readonly step?: number | undefined; readonly skipsIntro?: boolean }

/**
 * The part of the browser's `File` that the page needs. For a file in a dropped directory, `name`
 * is its relative path.
 */
export interface NamedFile {
  readonly name: string
  readonly size: number
  arrayBuffer(): Promise<ArrayBuffer>
  slice(start: number, end: number): Pick<Blob, 'arrayBuffer'>
}

export type WorkshopSource =
  readonly NamedFile[] | { readonly url: string; readonly isLinked?: boolean }

export interface WorkshopOptions {
  /** Whether the user stays on the current page, even if the URL names another. */
  readonly keepsPage?: boolean
  /** Undefined unless the files may also be an app. */
  readonly openAsApp?: (() => Promise<void>) | undefined
}

interface NamedText {
  readonly name: string
  readonly text: string
}

export interface Editor {
  /** Opens text in a tab of its own. Returns false, and says so, if there is no room for a tab. */
  open(name: string, text: string): boolean
  /**
   * Opens text for a waiting program. Returns the function to call when the program stops waiting.
   */
  openCommandEdit(text: CommandEditText): () => void

  /** The tabs that appear as files on the user's computer. */
  files(): readonly (NamedText & { readonly chart?: string; readonly app?: string })[]
  /** Those of `files` that hold the user's own content: no empty tabs or unchanged examples. */
  userFiles(): readonly NamedText[]
  /** Identifies each tab with its current text. */
  tabVersions(): readonly string[]
  /** Reads the open workshop's tabs that another window has stored since this one loaded. */
  refreshWorkshopTabs(): void
  /** Renames the tabs from before a workshop that have the name of one of its files. */
  freeTabNames(): Promise<void>
  /** The files that were left out of the last opened app. */
  leftOutFiles(): readonly LeftOutFile[]
  writeFile(name: string, text: string): void
  /** Like `writeFile`, for a tab that the user has edited meanwhile. */
  mergeFile(name: string, merged: MergedFile): void
  /** Renames the tab of a file that a command has moved. Without `newName`, it closes the tab. */
  moveFile(name: string, newName: string | undefined): void
  /** Adds a text to the closed tabs, in place of the one with the key `replaced`. Returns its key. */
  keepClosed(name: string, text: string, replaced?: string): string
  deleteClosed(key: string): void
  /** Writes the edited tabs that have a `chart` or an `app` to their files. Undefined if there are none. */
  writeChartTabs(): Promise<unknown> | undefined

  /** Puts a lesson's file in a tab. Returns false if there is no room for another tab. */
  provideFile(name: string, text: string, cursor?: { readonly line: number }): boolean
  withdrawFile(name: string, text: string): void
  showFile(name: string): void
  /** Puts a lesson's tabs first, and selects the tab `active`. False if there is no such tab. */
  putFirst(names: readonly string[], active?: string): boolean
  closeStarter(): void
  restoreStarter(): void
  /** Records the open tabs before a lesson's step replaces the user's cluster. */
  takeSnapshot(): Promise<TabsSnapshot>
  /** Brings those tabs back. What the user has written in others is kept as closed tabs. */
  restoreSnapshot(snapshot: TabsSnapshot): Promise<void>

  /** Writes a workload's calls or behavior into its manifest, or else shows the text to add. */
  editAnnotation(edit: CallEdit | BehaviorEdit): Promise<void>
  /** Edits the manifests of objects, or else returns the text to add by hand. */
  editObjects(edits: readonly ObjectEdit[]): Promise<ManifestEdit | ManualEdit>
  /** Applies the active tab. */
  apply(): void
  /** Finds a field in the editor's files. Undefined if none has it. */
  findOrigin(origin: CallOrigin): Promise<FoundField | undefined>
}

/** The open tabs in their stored format, which only the editor reads, and the id of the active one. */
export interface TabsSnapshot {
  readonly tabs: readonly unknown[]
  readonly active: unknown
}

export interface MergedFile {
  readonly fileText: string
  /** The file with the user's edits. Undefined if they conflict with the command's. */
  readonly text: string | undefined
}

export interface FoundField {
  /** The object as the file has it. */
  readonly object: KubeObject
  readonly file: string
  readonly line: number
  /** The field's line, and the first lines of its value. */
  readonly text: string
  /** Opens the editor at the field. */
  show(): unknown
}

/** Text that a program in a terminal has opened in the editor, and waits for the user to save. */
export interface CommandEditText extends NamedText {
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

export interface CallEdit {
  /** The ID of the workload. */
  readonly from: string
  readonly to: { readonly id: string; readonly namespace?: string; readonly name: string }
  readonly change: 'add' | 'optional' | 'required' | 'remove'
}

export interface BehaviorEdit {
  /** The ID of the workload. */
  readonly from: string
  /** The keys to change. An empty value removes its key. */
  readonly values: { readonly [key: string]: string }
}

export interface ObjectEdit {
  /** The object's ID in the app's graph. */
  readonly id: string
  readonly live: KubeObject
  edit(object: KubeObject): Edits
}

export interface ManifestEdit {
  readonly files: readonly string[]
  /** One name for each tab or app that must be applied. */
  readonly units: readonly string[]
  /** Resolves to false, after a notice, if a file has changed since. */
  undo(): Promise<boolean>
}

export interface ManualEdit {
  readonly advice: string
  readonly text: string
}

/** The field of a manifest in which a call was found. */
export interface CallOrigin {
  /** The ID of the caller, or of one of its ConfigMaps. */
  readonly id: string
  readonly path: readonly (string | number)[]
  /** The field's line in the editor. Undefined if the active tab doesn't have the field. */
  readonly line?: number | undefined
}

export interface LessonAuthorTools {
  /** Plays a lesson with the bot. Rejects if `signal` aborts. */
  test(
    text: string,
    signal: AbortSignal,
    onProgress: (playsDone: number, playsTotal: number) => void,
  ): Promise<readonly Problem[]>
  /** Opens a lesson at its first step, unless the parser finds problems. */
  open(text: string): readonly Problem[]
}

export interface StageCommands {
  /** Zooms the stage so that everything is visible. */
  fit(): void
  zoomIn(): void
  zoomOut(): void
  /** Pans the stage until the subject is visible. Does nothing if the subject is not on the stage. */
  reveal(subject: Subject): void
  toggleMinimap(): void
  /** Toggles whether the stage pans to each new selection. */
  toggleFollow(): void
}
