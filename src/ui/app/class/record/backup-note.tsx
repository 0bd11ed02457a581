import { Check, Clock, TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { Button } from '../../../base/controls/button'
import { ManualLink } from '../../../base/controls/manual-link'
import type { ClassRecord } from './class-record'
import type { RecordFile } from './entries'
import {
  BACKUP_PROBLEMS,
  backupOf,
  contentHashOf,
  erasureText,
  type RecordFileHandle,
} from './record-backup'

/**
 * Only Chromium has it, and not over plain HTTP. `showSaveFilePicker` would empty the chosen file, which
 * may be the only copy of an erased record.
 */
declare function showOpenFilePicker(): Promise<[RecordFileHandle]>

interface Props {
  readonly record: ClassRecord
  /** Resolves to the file's content once it is in the record. Undefined if it wasn't added. */
  addFile(json: string): Promise<RecordFile | undefined>
  onError(cause: unknown): void
}

/** Shows when the record was last saved to a file, and whether the browser may erase it. */
export function BackupNote({ record, addFile, onError }: Props) {
  const backup = backupOf(record)
  const { saved, handle, problem } = useStore(backup.store)
  const isCurrent = useStore(record.store, () => saved?.revision === contentHashOf(record))
  const erasure = useStore(record.store, erasureText)
  const [isPersistent, setIsPersistent] = useState(false)
  useEffect(() => void navigator.storage?.persisted?.().then(setIsPersistent), [])
  const choose = async (chosen: RecordFileHandle) => {
    const content = await addFile(await (await chosen.getFile()).text())
    if (!content) return
    // After a long merge, the browser needs another click to ask, so Resume saving appears.
    await chosen.requestPermission({ mode: 'readwrite' }).catch(() => {})
    await backup.choose(chosen, content)
  }
  const toggle = () =>
    handle
      ? backup.stop()
      : showOpenFilePicker()
          .then(([chosen]) => choose(chosen))
          .catch((error) => error.name === 'AbortError' || onError(error))
  const isSafe = !problem && !erasure && (isCurrent || handle !== undefined)
  const Icon = !isSafe ? TriangleAlert : isCurrent ? Check : Clock
  const savedAt =
    saved && new Date(saved.atMs).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' })
  return (
    <div
      className={`flex flex-wrap items-center gap-2 rounded-lg px-3 py-2 ${isSafe ? 'bg-hover' : 'bg-amber-soft'}`}
      data-testid="record-backup"
    >
      <Icon size={16} aria-hidden className={isSafe && isCurrent ? 'text-green' : 'text-amber'} />
      <div className="min-w-48 flex-1 wrap-anywhere">
        <p className="font-medium">
          {savedAt
            ? `${saved.isDownload ? 'Last downloaded' : 'Last saved to a file'}: ${savedAt}.`
            : 'Not saved to a file yet. Press Save record, or open an earlier file.'}{' '}
          {savedAt && !isCurrent && 'The record has changed since.'}
        </p>
        <p role="alert">{erasure}</p>
        <p role="status">
          {problem ? BACKUP_PROBLEMS[problem] : handle && `Changes are saved to ${handle.name}.`}
        </p>
        <p className="text-muted">
          {isPersistent
            ? "This browser has agreed to keep the record, but clearing the site's data erases it."
            : 'This browser may erase the record without asking: on a full disk, when a private window closes, or in Safari after a week without a visit.'}{' '}
          <ManualLink topic="record" />
        </p>
      </div>
      {handle && problem === 'ahead' && (
        <Button variant="primary" onClick={() => choose(handle).catch(onError)}>
          Restore from file
        </Button>
      )}
      {(problem === 'permission' || problem === 'failed') && (
        <Button variant="primary" onClick={() => backup.resume().catch(onError)}>
          Resume saving
        </Button>
      )}
      {'showOpenFilePicker' in window && (
        <Button onClick={toggle}>{handle ? 'Stop saving' : 'Keep a saved file current…'}</Button>
      )}
    </div>
  )
}
