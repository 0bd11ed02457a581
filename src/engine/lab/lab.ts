import type { KubeObject } from '../api/object'
import type { StepId } from '../sim/causes'
import type { CommandResult, LabCommand } from './commands/commands'
import type { Diagnosis } from './diagnosis/diagnosis'
import type { AutoRequest } from './explanations/auto'
import type { Caption } from './explanations/caption'
import type {
  NextRowRequest,
  NextRowResult,
  StepDetails,
  StepSummary,
  Story,
  StoryRequest,
} from './explanations/story'
import type { Inspection, InspectRequest, LinkMessage, Observation } from './inspections/inspection'
import type { Moment, RecordingPlan } from './runs/moment'
import type { RestoreReport } from './runs/outcome'
import type { Attempt, RecordedRun } from './runs/run'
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
  /**
   * If true, a paused clock stays paused, so that the user can step through what the program causes.
   * By default, the clock runs until the program exits, for at most two seconds.
   */
  readonly staysPaused?: boolean
}

/**
 * The client interface of the lab channel, which is the same in the page and over HTTP. To add a
 * method, list it here and in `labMethods`, and implement it in `src/hosts/worker/engine.ts`.
 */
export interface LabChannel {
  /** Resolves once the cluster has booted or replayed its run, and so accepts inputs. */
  whenReady(): Promise<void>
  state(): Promise<LabState>
  /**
   * Calls `listener` when the state changes, at most ten times a second. Returns a function that
   * unsubscribes.
   */
  subscribe(listener: (state: LabState) => void): () => void
  /**
   * Runs the commands in order, and resolves with their results when the last one has finished.
   * By then, subscribers have received the resulting state and captions.
   */
  command(commands: readonly LabCommand[]): Promise<readonly CommandResult[]>
  /** Returns the run so far, omitting the first `from` inputs of its journal. */
  run(from?: number): Promise<RecordedRun>
  /**
   * Returns the result of restoring a run that another engine recorded. Undefined if the cluster
   * wasn't restored that way.
   */
  restoreReport(): Promise<RestoreReport | undefined>
  /**
   * Plays inputs that another engine recorded, in a paused cluster that has just played the lesson's
   * `Start`. Returns a sentence on how the replay diverged, or undefined if it didn't.
   */
  replayAttempt(attempt: Attempt): Promise<string | undefined>
  /** Returns all objects of these kinds directly from etcd, even if no API server is available. */
  objects(kinds: readonly string[]): Promise<readonly KubeObject[]>
  /** Returns what works at this instant, what doesn't, and why. */
  diagnosis(): Promise<Diagnosis>
  /** Returns up to `limit` trace events with an id greater than `from`, oldest first. */
  trace(from: number, limit: number): Promise<readonly TraceRecord[]>
  /**
   * Cancels the running `advance`, `advanceTo`, `settle` or `step` command, which then fails at the
   * current time with the error `cancelled`. Also cancels `nextRow`.
   */
  cancel(): void
  /**
   * Returns what the anchor has caused so far, or what led to it. Undefined if the anchor hasn't
   * happened yet, or is no longer in the cause record.
   */
  story(request: StoryRequest): Promise<Story | undefined>
  /** Like `story`, but returns the steps themselves, unfolded and oldest first. */
  storySteps(request: StoryRequest): Promise<readonly StepSummary[] | undefined>
  /** Returns what a row expands to. Undefined if the step is not in the cause record. */
  stepDetails(id: StepId): Promise<StepDetails | undefined>
  /**
   * Runs the clock until a followed story has another row, and no further. It waits for earlier
   * commands, and doesn't change the clock's speed.
   */
  nextRow(request: NextRowRequest): Promise<NextRowResult>
  /** Drops the recorded moments, and records those of `plan` from now on. The run doesn't change. */
  record(plan: RecordingPlan | undefined): void
  /** Returns the virtual times of the recorded moments, oldest first. */
  recordedTimes(): Promise<readonly number[]>
  /** Returns the moment at `time`, or by default the present. Undefined if it wasn't recorded. */
  moment(time?: number): Promise<Moment | undefined>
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
  /** Controls Auto, which is off until it is configured. `LabState.auto` reports what it does. */
  pace(request: AutoRequest): void
  /**
   * Calls `listener` with batches of network messages as they are sent. Returns a function that
   * unsubscribes.
   */
  subscribeMessages(listener: (messages: readonly LinkMessage[]) => void): () => void
  /**
   * Calls `listener` with the run's latest captions, oldest first, whenever they change. A caption
   * that hasn't changed keeps its identity. Returns a function that unsubscribes.
   */
  subscribeCaptions(listener: (captions: readonly Caption[]) => void): () => void
}

/** The methods whose arguments and results are data, so that any port can carry them. */
export type LabCalls = Omit<LabChannel, `subscribe${string}`>
export type LabMethod = keyof LabCalls

/** An `input` can change the run, and a `read` can't. Neither can a `setting`, which has no result. */
export type CallKind = 'read' | 'input' | 'setting'

/** Every client and server of the lab channel is derived from this table. */
export const labMethods: {
  readonly [Method in LabMethod]: ReturnType<LabCalls[Method]> extends Promise<unknown>
    ? 'read' | 'input'
    : 'setting'
} = {
  whenReady: 'read',
  state: 'read',
  command: 'input',
  run: 'read',
  restoreReport: 'read',
  replayAttempt: 'input',
  objects: 'read',
  diagnosis: 'read',
  trace: 'read',
  cancel: 'setting',
  story: 'read',
  storySteps: 'read',
  stepDetails: 'read',
  nextRow: 'input',
  record: 'setting',
  recordedTimes: 'read',
  moment: 'read',
  inspect: 'read',
  observe: 'setting',
  pace: 'setting',
}
