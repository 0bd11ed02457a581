import type { Run } from '../../lab/run'
import type { Session } from '../session/session'

/** Hands the whole run over as a file; what writes it is loaded then. */
export async function saveRun(session: Session): Promise<void> {
  const files = await import('./run-files')
  await files.saveRun(session)
}

/** The same of a run whose simulation failed. */
export async function saveFailedRun(run: Run): Promise<void> {
  const files = await import('./run-files')
  files.download(files.runFileOf(run))
}
