import type { CopyResult } from '#engine/import-export/copy/plan'

/** The report on a copy of a real cluster. It is stored and shared with the copy's run. */
export interface CopyRecord extends CopyResult {
  /** The kubeconfig context, or the names of the files. */
  readonly source: string
}

/** The warning before a copy's run leaves the browser, as a link or a file. */
export const SHARED_COPY_WARNING =
  'This is a copy of a real cluster. Its Secrets have dummy values, but its ConfigMaps, environment variables and arguments are real and may hold passwords.'
