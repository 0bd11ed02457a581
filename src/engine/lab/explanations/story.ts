// The questions "what did this cause?" (Follow) and "what led to this?" (Why), and their answers.
// Explain joins both answers into one chain.
import type { TracedUser } from '../../api/request-trace'
import type { DecisionTable, StepId, StepObject } from '../../sim/causes'

/** Where a story starts (Follow) or ends (Why). */
export type StoryAnchor =
  | { readonly type: 'step'; readonly id: StepId }
  /** For Follow, the user's latest write to the object. For Why, the object's creation. */
  | { readonly type: 'object'; readonly object: StepObject }
  /** The latest step that changed how the object is doing, or its creation if there is none. */
  | { readonly type: 'objectState'; readonly object: StepObject }
  /** The first input of the user at or after a virtual time, even if it hasn't happened yet. */
  | { readonly type: 'input'; readonly since: number }

export interface StoryRequest {
  /** `explain` finds its anchor as `why` does, and continues from there as `follow` does. */
  readonly question: 'follow' | 'why' | 'explain'
  readonly anchor: StoryAnchor
}

/** Something on the stage that a row's arrow starts or ends at. */
export type Place =
  | { readonly type: 'machine'; readonly machine: string }
  /** `component` is a process, such as `kube-apiserver`, `etcd`, `kubelet` or `kube-proxy`. */
  | { readonly type: 'component'; readonly machine: string; readonly component: string }
  | { readonly type: 'object'; readonly object: StepObject }

/** One sentence of a story. Steps that differ only in their pod or machine share a row. */
export interface StoryRow {
  /** Identifies the row within its story. It stays the same while more steps fold into the row. */
  readonly key: string
  /** The row's first step. */
  readonly step: StepId
  /** The virtual time of the row's first step, in microseconds. */
  readonly time: number
  /**
   * The virtual time at which the stage shows the row: the write has reached the API servers. `nextRow`
   * stops there, and going back to the row replays the run up to there.
   */
  readonly moment: number
  /** The sentence's subject: `ReplicaSet controller`. */
  readonly actor: string
  /** The rest of the sentence: `wanted 3 pods and saw 0, so it created 3.` */
  readonly text: string
  /** The number of steps in the row. */
  readonly count: number
  /** The actor, which the stage lights up and draws the arrow from. */
  readonly from: Place
  /** For a write, the API server that handled it. */
  readonly to: Place
  /** The object that the sentence names, if any. */
  readonly object?: StepObject | undefined
  /** The object for which the actor acted. Undefined unless the actor is a controller. */
  readonly reconciled?: StepObject | undefined
  /** True if the row is a request that the API server refused. */
  readonly isRefused?: boolean | undefined
}

export interface Story {
  /** The first cause in a line, such as the command that the user typed. */
  readonly title: string
  /** The rows so far, oldest first. */
  readonly rows: readonly StoryRow[]
  /** The index of the anchor's row, after the rows that led to it. Undefined except for Explain. */
  readonly anchorIndex?: number | undefined
  /**
   * What the first row goes back to. `forgotten` means that the cause is older than the record, and
   * `unknown` that none was recorded. A real cluster has no record, so its stories are `inferred`.
   */
  readonly origin: 'input' | 'start' | 'schedule' | 'forgotten' | 'unknown' | 'inferred'
  /** For an inferred story, the reasons why steps may be missing, in sentences. */
  readonly caveats?: readonly string[]
  /** True if later steps have no row, because the story has reached its maximum number of rows. */
  readonly isFull?: boolean | undefined
}

/** Asks the lab to run the clock until a followed story has another row. */
export interface NextRowRequest {
  /** Defaults to `follow`. For `explain`, the anchor must be a step. */
  readonly question?: StoryRequest['question']
  readonly anchor: StoryAnchor
  /** The number of rows that the caller has shown. If the story has more, the clock doesn't move. */
  readonly rowCount: number
}

export interface NextRowResult {
  /**
   * - `row`: the story has more than `rowCount` rows. It can gain several at once.
   * - `settled`: the cluster settled without another row, so the story is over.
   * - `timedOut`: ten minutes passed without another row, as in a crash loop.
   * - `full`: the story has reached its maximum number of rows.
   * - `cancelled`: `cancel` was called, or the engine has stopped.
   */
  readonly status: 'row' | 'settled' | 'timedOut' | 'full' | 'cancelled'
  /** Undefined if the anchor doesn't exist. */
  readonly story: Story | undefined
  /** The virtual time at which the clock stopped. */
  readonly time: number
}

/** A step as `GET /lab/v1/follow` and `GET /lab/v1/why` report it. */
export interface StepSummary {
  readonly time: number
  readonly actor: string
  readonly machine: string
  readonly verb: string
  readonly object: StepObject
}

/** What a row expands to. */
export interface StepDetails {
  /** The fields that the step's write changed. Undefined if the step is not a write. */
  readonly written?: readonly FieldChange[]
  /** The data behind the actor's decision, such as the scheduler's scores. */
  readonly table?: DecisionTable
  /** The way of a write: load balancer, API server, Raft majority, watchers. */
  readonly messages?: readonly StepMessage[]
  /** The API server's stages, from authentication to etcd. Undefined if the step is no request. */
  readonly stages?: readonly RequestStage[]
  /** The user that the request ran as, if the authorizer refused it. */
  readonly forbiddenUser?: TracedUser
  /** What the row was inferred from. Undefined for a recorded step. */
  readonly evidence?: readonly StepEvidence[]
}

/** A trace that a step left in a real cluster. */
export interface StepEvidence {
  /** Where the trace is: `Event Scheduled from default-scheduler`, `Owner reference`. */
  readonly source: string
  readonly text: string
}

export interface RequestStage {
  readonly name: string
  readonly outcome: 'passed' | 'refused' | 'notReached'
  /** What happened in the stage, in sentences. */
  readonly items: readonly string[]
  /** For a refusal, the response's code and reason: `403 Forbidden`. */
  readonly error?: string | undefined
  /** For a refusal, the API server's message. */
  readonly message?: string | undefined
}

export interface FieldChange {
  readonly path: string
  /** Undefined if the field was added. */
  readonly before?: string
  /** Undefined if the field was removed. */
  readonly after?: string
}

export interface StepMessage {
  readonly from: Place
  readonly to: Place
  readonly text: string
}
