import type { KubeObject } from '../api/object'
import type { CommandResult, LabCommand } from './commands'
import type { Inspection, InspectRequest, LinkMessage, Observation } from './inspection'
import type { RestoreReport } from './outcome'
import type { Run } from './run'
import type { LabState, TraceRecord } from './state'

/** The path of the connection that opens a shell on the user's computer. */
export const shellPath = '/lab/v1/shell'

/** The request body of a connection to `shellPath` that runs a single program. */
export interface ProgramBody {
  /**
   * Files to write before the program starts, as contents by path. A bare file name refers to the
   * home directory.
   */
  readonly files?: { readonly [path: string]: string }
}

/** The client interface of the lab channel, which is the same in the page and over HTTP. */
export interface LabChannel {
  state(): Promise<LabState>
  /**
   * Calls `listener` when the state changes, at most ten times a second. Returns a function that
   * unsubscribes.
   */
  subscribe(listener: (state: LabState) => void): () => void
  /** Runs the commands in order, and resolves with their results when the last one has finished. */
  command(commands: readonly LabCommand[]): Promise<readonly CommandResult[]>
  /** Returns the run so far, omitting the first `from` inputs of its journal. */
  run(from?: number): Promise<Run>
  /**
   * Returns the result of restoring a run that another engine recorded. Undefined if the cluster
   * wasn't restored that way.
   */
  restoreReport(): Promise<RestoreReport | undefined>
  /** Returns all objects of these kinds directly from etcd, even if no API server is available. */
  objects(kinds: readonly string[]): Promise<readonly KubeObject[]>
  /** Returns up to `limit` trace events with an id greater than `from`, oldest first. */
  trace(from: number, limit: number): Promise<readonly TraceRecord[]>
  /**
   * Cancels the running `advance`, `advanceTo`, `settle` or `step` command, which then fails at the
   * current time with the error `cancelled`.
   */
  cancel(): void
  /**
   * Returns details about a machine, a pod, the user's files or a Tab completion. Undefined if the
   * subject doesn't exist.
   */
  inspect(request: InspectRequest): Promise<Inspection | undefined>
  /**
   * Selects the optional details that the lab sends from now on. Each call replaces the previous
   * selection.
   */
  observe(observation: Observation): void
  /**
   * Calls `listener` with batches of network messages as they are sent. Returns a function that
   * unsubscribes.
   */
  subscribeMessages(listener: (messages: readonly LinkMessage[]) => void): () => void
}
