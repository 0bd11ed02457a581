import { pullerOf, syncedTabContents } from '../commands/shell/synced-tab-contents'
import { readTabFiles, saveTabs } from '../commands/shell/tab-files'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'
import { pullFiles } from './pull-files'

/** How long after a command's last output the files are checked for changes. */
const debounceMs = 300

/**
 * Syncs the editor's tabs with the files on the user's simulated computer. Tabs are written to
 * files before a command runs, and files that a command writes are copied into tabs.
 */
export class SharedFiles {
  readonly #session: Session
  /** The contents of each file when it was last in sync with its editor tab, by file name. */
  readonly #synced: Map<string, string>
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(session: Session) {
    this.#session = session
    this.#synced = syncedTabContents(session)
    pullerOf(session).pull = () => markExistingFilesSynced(session).then(() => pullFiles(session))
    void markExistingFilesSynced(session)
  }

  pushTabs(): Promise<unknown> | undefined {
    return saveTabs(this.#session)
  }

  /**
   * Call when a command prints output. Schedules a check for changed files once the output has
   * stopped.
   */
  noteOutput(): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void pullerOf(this.#session).pull?.(), debounceMs)
  }

  /**
   * Marks an editor tab as synced with its file, because a program is already saving this text to
   * the file.
   */
  noteSaved(name: string, text: string): void {
    this.#synced.set(name, text)
  }

  close(): void {
    clearTimeout(this.#timer)
  }
}

/**
 * Marks the files that exist when a session's first shell opens as already synced. They are older
 * than the editor's tabs and must not overwrite them.
 */
const markExistingFilesSynced = perSession(async (session) => {
  const synced = syncedTabContents(session)
  for (const { name, text } of await readTabFiles(session)) {
    if (text !== undefined && !synced.has(name)) synced.set(name, text)
  }
})
