import type { Run } from '../../lab/run'

/** For a browser: to live through a run again, and to go on from there. */
export interface Task {
  readonly seed: number
  readonly run: Run
  /** The page's stores follow the cluster. */
  readonly isWatched: boolean
  /** So many random ones come after it. */
  readonly deeds: number
}

export type Answer =
  /** `traceHash`: of the run as it was given; `run`: with what was added. */
  { readonly traceHash: string; readonly run: Run } | { readonly error: string }
