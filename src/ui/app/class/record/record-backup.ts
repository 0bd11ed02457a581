// Tracks when a record was last saved to a file, and keeps the teacher's chosen file current.
import { createStore as createDatabase, get, set } from 'idb-keyval'
import { createStore } from 'zustand/vanilla'
import { fnv1a32 } from '#engine/std/hash'
import { downloadText } from '../../../base/sharing/download'
import { formatCount } from '../../../base/words'
import { nextContentInWorker } from './backup-client'
import type { ClassRecord } from './class-record'
import { type RecordFile, type RulesEntry, serializeRecord } from './entries'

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
  /** The latest write to `handle`. Undefined if the file then had more than the record. */
  readonly written?: { readonly revision: number; readonly fileVersion: string } | undefined
  /** The file's rules that this browser wrote, or that the teacher has seen when choosing it. */
  readonly seenRules?: readonly RulesEntry[]
}

/** Why the chosen file and the record differ. */
export const BACKUP_PROBLEMS = {
  permission: "The browser needs your permission to keep the record's file current.",
  changed:
    "Something else changed the record's file, so it isn't kept current. Stop saving, and choose a file of this class.",
  ahead:
    "The record's file has more than the record, or other rules, and keeps them. In the record, press Restore from file.",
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

const versionOf = ({ size, lastModified }: File): string => `${size} ${lastModified}`

export class RecordBackup {
  readonly store = createStore<BackupState>(() => ({}))
  readonly #record: ClassRecord
  readonly #database = createDatabase('kubarium-backups', 'backups')
  readonly #windows: BroadcastChannel
  #isScheduled = false

  constructor(record: ClassRecord) {
    this.#record = record
    this.#windows = new BroadcastChannel(`kubarium-backup-${record.classId}`)
    this.#windows.onmessage = ({ data }) => this.store.setState(data, true)
    record.store.subscribe(({ entries, erased }, before) => {
      if (entries !== before.entries || erased !== before.erased) this.#scheduleSync()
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
  choose(handle: RecordFileHandle, content: RecordFile): Promise<void> {
    return this.sync({ handle, written: undefined, seenRules: content.rules })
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

  #scheduleSync(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    setTimeout(() => {
      this.#isScheduled = false
      void this.sync()
    }, WRITE_INTERVAL_MS)
  }

  async #write({ handle, written, seenRules = [] }: Stored): Promise<BackupState> {
    const record = this.#record
    // A record that couldn't be read has nothing to save.
    if (!handle || !record.store.getState().entries) return {}
    if ((await handle.queryPermission({ mode: 'readwrite' })) !== 'granted')
      return { problem: 'permission' }
    const file = await handle.getFile()
    const revision = contentHashOf(record)
    if (revision === written?.revision && versionOf(file) === written.fileVersion) return {}
    const own = await record.toFile()
    const next = await nextContentInWorker({ file, own, intact: record.intactResults(), seenRules })
    if (!next) return { problem: 'changed' }
    // The browser replaces the file only at `close`, so a failed write leaves the previous content.
    const stream = await handle.createWritable()
    await stream.write(next.content)
    if (versionOf(await handle.getFile()) !== versionOf(file)) {
      // Another browser has written the file since it was read.
      await stream.abort()
      this.#scheduleSync()
      return {}
    }
    await stream.close()
    const outcome = { saved: { atMs: Date.now(), revision }, seenRules: next.seenRules }
    if (next.isAhead) return { ...outcome, written: undefined, problem: 'ahead' }
    return { ...outcome, written: { revision, fileVersion: versionOf(await handle.getFile()) } }
  }
}

const backups = new WeakMap<ClassRecord, RecordBackup>()

export function backupOf(record: ClassRecord): RecordBackup {
  if (!backups.has(record)) backups.set(record, new RecordBackup(record))
  return backups.get(record)!
}
