import { Check, TriangleAlert } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { Button } from '../../../base/controls/button'
import { ManualLink } from '../../../base/controls/manual-link'
import type { ClassRecord } from './class-record'
import { BACKUP_PROBLEMS, backupOf, type RecordFileHandle, revisionOf } from './record-backup'

/** Only Chromium has it, and not over plain HTTP. */
declare function showSaveFilePicker(options: { suggestedName: string }): Promise<RecordFileHandle>

interface Props {
  readonly record: ClassRecord
  onError(cause: unknown): void
}

/** Shows when the record was last saved to a file, and whether the browser may erase it. */
export function BackupNote({ record, onError }: Props) {
  const backup = backupOf(record)
  const { saved, handle, problem } = useStore(backup.store)
  const isCurrent = useStore(record.store, () => saved?.revision === revisionOf(record))
  const [isPersistent, setIsPersistent] = useState(false)
  useEffect(() => void navigator.storage?.persisted?.().then(setIsPersistent), [])
  const choose = () => {
    // The picker empties an existing file, so it must not suggest the name of an earlier one.
    const time = new Date().toLocaleString('sv').slice(0, -3).replace(/\D/g, '-')
    showSaveFilePicker({ suggestedName: `kubarium-record-${time}.json` }).then(
      (chosen) => backup.choose(chosen),
      (error) => error.name === 'AbortError' || onError(error),
    )
  }
  const isSafe = !problem && (isCurrent || handle !== undefined)
  const Icon = isSafe ? Check : TriangleAlert
  const savedAt =
    saved && new Date(saved.atMs).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' })
  return (
    <div
      className={`flex flex-wrap items-center gap-2 rounded-lg px-3 py-2 ${isSafe ? 'bg-hover' : 'bg-amber-soft'}`}
      data-testid="record-backup"
    >
      <Icon size={16} aria-hidden className={isSafe ? 'text-green' : 'text-amber'} />
      <div className="min-w-48 flex-1 wrap-anywhere">
        <p className="font-medium">
          {savedAt ? `Last saved to a file: ${savedAt}.` : 'Not saved to a file yet.'}{' '}
          {savedAt && !isCurrent && 'The record has changed since.'}
        </p>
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
      {problem && problem !== 'changed' && (
        <Button variant="primary" onClick={() => backup.resume().catch(onError)}>
          Resume saving
        </Button>
      )}
      {'showSaveFilePicker' in window && (
        <Button onClick={handle ? () => backup.choose(undefined) : choose}>
          {handle ? 'Stop saving' : 'Keep a file current…'}
        </Button>
      )}
    </div>
  )
}
