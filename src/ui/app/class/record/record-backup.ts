// Tracks when a record was last saved to a file, and keeps the teacher's chosen file current.
import { createStore as createDatabase, get, set } from 'idb-keyval'
import { createStore } from 'zustand/vanilla'
import { fnv1a32 } from '../../../../std/hash'
import { downloadText } from '../../../base/sharing/download'
import type { ClassRecord } from './class-record'
import { serializeRecord } from './entries'

/** A term's record has many megabytes, and results arrive in bursts. */
const WRITE_INTERVAL_MS = 3000

type PermissionMethod = (options: { mode: 'readwrite' }) => Promise<PermissionState>
/** TypeScript lacks the methods that only Chromium has. */
export type RecordFileHandle = FileSystemFileHandle &
  Record<'queryPermission' | 'requestPermission', PermissionMethod>

interface Stored {
  /** The latest download or write. */
  readonly saved?: { readonly atMs: number; readonly revision: number }
  readonly handle?: RecordFileHandle | undefined
  /** The latest write to `handle`. Before the first, it has only the size of the chosen file. */
  readonly written?: { readonly revision?: number; readonly sizeBytes: number } | undefined
}

/** Why the chosen file isn't current. */
export const BACKUP_PROBLEMS = {
  permission: "The browser needs your permission to keep the record's file current.",
  changed:
    "Something else changed the record's file, so it isn't kept current. To add those changes, stop saving, and choose it again.",
  failed: "The record's file can't be written. It may have moved, or its disk may be full.",
}

interface BackupState extends Stored {
  readonly problem?: keyof typeof BACKUP_PROBLEMS | undefined
}

/** A hash of what the record's file would hold. Checks aren't in the file, so they don't change it. */
export function contentHashOf(record: ClassRecord): number {
  const lines = [...(record.store.getState().entries ?? [])].map(([key, entry]) =>
    entry.kind === 'result' ? key : JSON.stringify(entry),
  )
  return fnv1a32(lines.sort().join())
}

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
    record.store.subscribe(() => {
      if (isScheduled) return
      isScheduled = true
      setTimeout(() => {
        isScheduled = false
        void this.sync()
      }, WRITE_INTERVAL_MS)
    })
    void record.loaded.then(() => this.sync())
  }

  async download(): Promise<void> {
    const saved = { atMs: Date.now(), revision: contentHashOf(this.#record) }
    downloadText('kubarium-record.json', serializeRecord(await this.#record.toFile()))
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
      const before = { ...(await get<Stored>(classId, this.#database)), ...changes }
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
    // Tools that synchronize folders change a file's time, so the size decides.
    if (written && (await handle.getFile()).size !== written.sizeBytes)
      return { problem: 'changed' }
    const revision = contentHashOf(this.#record)
    if (revision === written?.revision) return {}
    const content = new Blob([serializeRecord(await this.#record.toFile())])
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
