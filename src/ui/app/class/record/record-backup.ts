// Tracks when a record was last saved to a file, and keeps the teacher's chosen file current.
import { createStore as createDatabase, get, set } from 'idb-keyval'
import { createStore } from 'zustand/vanilla'
import { fnv1a32 } from '../../../../std/hash'
import { downloadText } from '../../../base/sharing/download'
import { formatCount } from '../../../base/words'
import { hasOtherRules, nextContent } from './backup-content'
import type { ClassRecord } from './class-record'
import { parseRecord, serializeRecord } from './entries'

/** A term's record has many megabytes, and results arrive in bursts. */
const WRITE_INTERVAL_MS = 3000

type PermissionMethod = (options: { mode: 'readwrite' }) => Promise<PermissionState>
/** TypeScript lacks the methods that only Chromium has. */
export type RecordFileHandle = FileSystemFileHandle &
  Record<'queryPermission' | 'requestPermission', PermissionMethod>

interface Stored {
  /** The latest write or download. The page can't detect that the user canceled a download. */
  readonly saved?: { readonly atMs: number; readonly revision: number; readonly isDownload?: true }
  readonly handle?: RecordFileHandle | undefined
  /** The latest write to `handle`. Before the first, it has only the size of the chosen file. */
  readonly written?: { readonly revision?: number; readonly sizeBytes: number } | undefined
}

/** Why the chosen file isn't current. */
export const BACKUP_PROBLEMS = {
  permission: "The browser needs your permission to keep the record's file current.",
  changed:
    "Something else changed the record's file, so it isn't kept current. Stop saving, and choose a file of this class.",
  ahead:
    "The record's file has results or rules that the record lacks, so it isn't overwritten. In the record, press Restore from file.",
  failed: "The record's file can't be written. It may have moved, or its disk may be full.",
}

/** Undefined unless the browser has erased results that haven't come back. */
export function erasureText({
  erased,
}: {
  readonly erased: readonly string[]
}): string | undefined {
  if (erased.length === 0) return undefined
  return `The browser has erased the work behind ${formatCount(erased.length, 'result')}. Restore the record from a saved file, or ask the students to reload.`
}

interface BackupState extends Stored {
  readonly problem?: keyof typeof BACKUP_PROBLEMS | undefined
}

/** A hash of what the record's file would hold. Checks aren't in the file, so they don't change it. */
export function contentHashOf(record: ClassRecord): number {
  const lines = [...(record.store.getState().entries ?? [])].map(([key, entry]) =>
    entry.kind === 'result' ? key : JSON.stringify(entry),
  )
  return fnv1a32([...lines, ...record.store.getState().erased].sort().join())
}

/** The name of a downloaded file, without its extension. Swedish dates have the form of ISO 8601. */
export const fileNameOf = ({ classId }: ClassRecord): string =>
  `kubarium-record-${classId.slice(0, 8)}-${new Date().toLocaleDateString('sv')}`

export class RecordBackup {
  readonly store = createStore<BackupState>(() => ({}))
  readonly #record: ClassRecord
  readonly #database = createDatabase('kubarium-backups', 'backups')
  readonly #windows: BroadcastChannel

  constructor(record: ClassRecord) {
    this.#record = record
    this.#windows = new BroadcastChannel(`kubarium-backup-${record.classId}`)
    this.#windows.onmessage = ({ data }) => this.store.setState(data, true)
    let isScheduled = false
    record.store.subscribe(({ entries, erased }, before) => {
      if (isScheduled || (entries === before.entries && erased === before.erased)) return
      isScheduled = true
      setTimeout(() => {
        isScheduled = false
        void this.sync()
      }, WRITE_INTERVAL_MS)
    })
    void record.loaded.then(() => this.sync())
  }

  async download(): Promise<void> {
    const record = this.#record
    await record.refresh()
    const saved = { atMs: Date.now(), revision: contentHashOf(record), isDownload: true } as const
    // Another name keeps the teacher from replacing a whole backup with this one.
    const suffix = record.store.getState().erased.length > 0 ? '-incomplete' : ''
    downloadText(`${fileNameOf(record)}${suffix}.json`, serializeRecord(await record.toFile()))
    await this.sync({ saved })
  }

  /** Keeps this file current from now on. The caller has added `content` to the record. */
  choose(handle: RecordFileHandle, content: Blob): Promise<void> {
    return this.sync({ handle, written: { sizeBytes: content.size } })
  }

  stop(): Promise<void> {
    return this.sync({ handle: undefined, written: undefined })
  }

  /** Browsers ask for the permission only during a click or a key press. */
  async resume(): Promise<void> {
    await this.store.getState().handle?.requestPermission({ mode: 'readwrite' })
    await this.sync()
  }

  /** Stores `changes`, and writes the chosen file if it is behind. A failure sets `problem`. */
  async sync(changes: Stored = {}): Promise<void> {
    const { classId } = this.#record
    const update = async () => {
      await this.#record.refresh()
      // If the browser has erased the database, this window still has the file's handle.
      const { problem: _, ...remembered } = this.store.getState()
      const before = { ...((await get<Stored>(classId, this.#database)) ?? remembered), ...changes }
      const outcome = await this.#write(before).catch((): BackupState => ({ problem: 'failed' }))
      const { problem, ...stored } = { ...before, ...outcome }
      await set(classId, stored, this.#database)
      this.store.setState({ ...stored, problem }, true)
      this.#windows.postMessage(this.store.getState())
    }
    // Only plain HTTP has no locks, and no file can be chosen there.
    await (navigator.locks?.request(this.#windows.name, update) ?? update()).catch(() =>
      this.store.setState(({ handle = changes.handle }) => ({ problem: handle && 'failed' })),
    )
  }

  async #write({ handle, written }: Stored): Promise<BackupState> {
    // A record that couldn't be read must not empty its file.
    if (!handle || !this.#record.store.getState().entries) return {}
    if ((await handle.queryPermission({ mode: 'readwrite' })) !== 'granted')
      return { problem: 'permission' }
    const record = this.#record
    const file = await handle.getFile()
    // Tools that synchronize folders change a file's time, so the size decides.
    const isOwn = file.size === written?.sizeBytes
    const revision = contentHashOf(record)
    if (isOwn && revision === written.revision) return {}
    const old = parseRecord(await file.text())
    if (typeof old === 'string' || old.classId !== record.classId) return { problem: 'changed' }
    const next = await nextContent(record, old)
    if (!next || (!isOwn && hasOtherRules(record, old))) return { problem: 'ahead' }
    const content = new Blob([serializeRecord(next)])
    // The browser replaces the file only at `close`, so a failed write leaves the previous content.
    const stream = await handle.createWritable()
    await stream.write(content)
    await stream.close()
    return { saved: { atMs: Date.now(), revision }, written: { revision, sizeBytes: content.size } }
  }
}

const backups = new WeakMap<ClassRecord, RecordBackup>()

export function backupOf(record: ClassRecord): RecordBackup {
  if (!backups.has(record)) backups.set(record, new RecordBackup(record))
  return backups.get(record)!
}
