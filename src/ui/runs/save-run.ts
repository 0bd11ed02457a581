import type { RecordedRun } from '#engine/lab/runs/run'
import { setDialog } from '../commands/dialog-state'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { SHARED_COPY_WARNING } from '../session/runs/copy-record'

/**
 * Downloads the session's run as a file, after a warning if it is a copy of a real cluster. The code
 * that writes run files is loaded lazily.
 */
export async function saveRun(session: Session): Promise<void> {
  const save = async () => (await import('./run-files')).saveRun(session)
  if (!session.page.run.start.copy) return save()
  setDialog(session.page, {
    kind: 'confirm',
    title: 'Save this run?',
    text: `${SHARED_COPY_WARNING} Share the file only with people who may read them.`,
    submitLabel: 'Save run',
    run: () => void save(),
  })
}

/** Downloads a run whose simulation has failed as a file. */
export async function saveFailedRun(page: Page, run: RecordedRun): Promise<void> {
  const files = await import('./run-files')
  files.downloadRun(files.runFileOf(page, run))
}
