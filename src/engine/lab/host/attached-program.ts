import type { ProgramBody } from '../lab'

/** The request body of a connection to `shellPath`, over which `kubarium attach` runs kubectl. */
export interface AttachedProgramBody extends Pick<ProgramBody, 'files'> {
  /** Whether to send every write as a server-side dry run, and to report it in an `outcome` frame. */
  readonly isDryRun?: boolean
}
