import type { CopyResult } from '../../../transfer/copy/plan'
import { sessionStore } from '../../base/stores'

/** The report on a copy of a real cluster. It is stored and shared with the copy's run. */
export interface CopyRecord extends CopyResult {
  /** The kubeconfig context, or the names of the files. */
  readonly source: string
}

/** `copy` is undefined unless the run began as a copy of a real cluster. */
export const useCopyRecord = sessionStore<{ readonly copy?: CopyRecord | undefined }>(() => ({}))

/** The warning before a copy's run leaves the browser, as a link or a file. */
export const SHARED_COPY_WARNING =
  'This is a copy of a real cluster. Its Secrets have dummy values, but its ConfigMaps, environment variables and arguments are real and may hold passwords.'
