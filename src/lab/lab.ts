import type { KubeObject } from '../api/object'
import type { CommandResult, LabCommand } from './commands'
import type { Inspection, InspectRequest, Observation, WireMessage } from './inspection'
import type { RestoreReport } from './outcome'
import type { Run } from './run'
import type { LabState, TraceRecord } from './state'

/** Where a connection leads to a shell on the user's own computer. */
export const shellPath = '/lab/v1/shell'

/** The body of a connection there that is for one program. */
export interface ProgramBody {
  /** Texts that are written first, by path; one without a folder is in the home folder. */
  readonly files?: { readonly [path: string]: string }
}

/** The lab channel as its users see it, in the page and over HTTP alike. */
export interface LabChannel {
  state(): Promise<LabState>
  /** Calls back at most ten times a second, and only after a change. Returns the unsubscriber. */
  subscribe(listener: (state: LabState) => void): () => void
  /** Commands run in the order given; the answer comes when the last one is done. */
  command(commands: readonly LabCommand[]): Promise<readonly CommandResult[]>
  /** All that led to the present. `from`: leaves out so many of the first inputs. */
  run(from?: number): Promise<Run>
  /** What restoring a run from another engine came to. Undefined for any other cluster. */
  restoreReport(): Promise<RestoreReport | undefined>
  /** All objects of these kinds as etcd has them, whether an API server answers or not. */
  objects(kinds: readonly string[]): Promise<readonly KubeObject[]>
  /** Remembered events with an id above `from`, oldest first. */
  trace(from: number, limit: number): Promise<readonly TraceRecord[]>
  /**
   * Ends the `advance`, `advanceTo`, `settle` or `step` that is running: it answers where it is, as
   * not ok with the error `cancelled`.
   */
  cancel(): void
  /** A look inside a machine or a pod; undefined when there is no such thing. */
  inspect(request: InspectRequest): Promise<Inspection | undefined>
  /** What finer truth to send from now on; the last call counts. */
  observe(what: Observation): void
  /** Messages as they are sent, in batches. Returns the unsubscriber. */
  subscribeMessages(listener: (messages: readonly WireMessage[]) => void): () => void
}
