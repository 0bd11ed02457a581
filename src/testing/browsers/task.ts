import type { RecordedRun } from '#engine/lab/runs/run'

/** A task for a browser: replay a run, then extend it with random actions. */
export interface ReplayTask {
  readonly seed: number
  readonly run: RecordedRun
  /** Whether the page's stores watch the cluster during the run. */
  readonly isWatched: boolean
  /** The number of random actions to perform after the replay. */
  readonly actionCount: number
}

export type ReplayResult =
  /** `traceHash` is the hash after the replay, and `run` is the run with the added actions. */
  { readonly traceHash: string; readonly run: RecordedRun } | { readonly error: string }
