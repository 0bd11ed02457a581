import type { Run } from '../../lab/run'
import type { Session } from '../session/session'

/** Downloads the session's run as a file. The code that writes run files is loaded lazily. */
export async function saveRun(session: Session): Promise<void> {
  const files = await import('./run-files')
  await files.saveRun(session)
}

/** Downloads a run whose simulation has failed as a file. */
export async function saveFailedRun(run: Run): Promise<void> {
  const files = await import('./run-files')
  files.downloadRun(files.runFileOf(run))
}
