import type { FilesInspection } from '../../lab/inspection'
import { editorTexts } from '../commands/editor-registry'
import { syncedTabContents } from '../commands/synced-tab-contents'
import { perSession } from '../session/per-session'
import type { Session } from '../session/session'

/** After the last output of a command. */
const settledMs = 300

/**
 * The editor's tabs are files on the user's computer: what a tab holds is written there before a command
 * runs, and what a command writes comes into a tab.
 */
export class SharedFiles {
  readonly #session: Session
  /** What both sides had last. */
  readonly #known: Map<string, string>
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(session: Session) {
    this.#session = session
    this.#known = syncedTabContents(session)
    void begun(session)
  }

  /** Undefined when there is nothing to write. */
  send(): Promise<unknown> | undefined {
    const changed = (editorTexts()?.all() ?? []).filter(
      ({ name, text }) => text !== '' && this.#known.get(name) !== text,
    )
    if (changed.length === 0) return undefined
    for (const { name, text } of changed) this.#known.set(name, text)
    const writes = changed.map(
      ({ name, text }) => ({ type: 'writeFile', path: name, text }) as const,
    )
    return this.#session.engine.lab.command(writes).catch(() => [])
  }

  /** Something was printed: soon it is time to look what was written. */
  noteOutput(): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void this.#fetch(), settledMs)
  }

  /** A program has written what the tab holds. */
  noteSaved(name: string, text: string): void {
    this.#known.set(name, text)
  }

  close(): void {
    clearTimeout(this.#timer)
  }

  async #fetch(): Promise<void> {
    for (const { name, text } of await filesOf(this.#session)) {
      if (text === undefined || this.#known.get(name) === text) continue
      this.#known.set(name, text)
      editorTexts()?.write(name, text)
    }
  }
}

/** What lay there before the first shell is older than what the tabs hold now. */
const begun = perSession(async (session) => {
  const known = syncedTabContents(session)
  for (const { name, text } of await filesOf(session)) {
    if (text !== undefined && !known.has(name)) known.set(name, text)
  }
})

async function filesOf({ engine }: Session): Promise<FilesInspection['files']> {
  const found = await engine.lab.inspect({ kind: 'files' }).catch(() => undefined)
  return found?.kind === 'files' ? found.files : []
}
