import { useStore } from 'zustand'
import { Offer } from '../../../session/view/offer'
import { BACKUP_PROBLEMS, backupOf } from './record-backup'
import { openRecord } from './verifying'

/** Starts the record's backup, and reports its problem in the narrator, since the record is rarely open. */
export function BackupOffer({ classId }: { readonly classId: string }) {
  const backup = backupOf(openRecord(classId))
  const problem = useStore(backup.store, (state) => state.problem)
  if (!problem) return null
  const action =
    problem === 'permission'
      ? { label: 'Resume saving', run: () => backup.resume() }
      : { label: 'Stop saving', run: () => backup.stop() }
  return (
    <Offer
      id="backup"
      rank="aside"
      tone="warn"
      text={BACKUP_PROBLEMS[problem]}
      action={problem === 'ahead' ? undefined : action}
    />
  )
}
