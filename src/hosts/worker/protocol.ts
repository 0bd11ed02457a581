import type { ConnectionFrame, ConnectionInput } from '#engine/client/connection'
import type { ApiRequest, ApiResponse, WatchEvent } from '#engine/client/request'
import type { Caption } from '#engine/lab/explanations/caption'
import type { DownloadResult } from '#engine/lab/host/download'
import type { LinkMessage } from '#engine/lab/inspections/inspection'
import type { RecordedRun, RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { LabState, MachineState } from '#engine/lab/state'
import type { DownloadOutage } from '#page-loader/outage'
import type { Trial, TrialReply } from '#teaching/what-if/trial'
import type { LabCall } from './lab-calls'

/** A message from the page to its engine worker. */
export type ToEngine =
  | {
      readonly type: 'start'
      readonly spec: ClusterSpec
      readonly speed: number | 'max'
      readonly past?: RunHistory | undefined
    }
  /**
   * Names a Web Lock that the page holds while it is open, so that a shared worker can detect when
   * it closes.
   */
  | { readonly type: 'present'; readonly lock: string }
  | { readonly type: 'end' }
  /** A worker of What if? gets only these, and no `start`. It responds with `tried`. */
  | { readonly type: 'trial'; readonly trial: Trial }
  /** The response to `download`. `result` is undefined if this engine may not download. */
  | {
      readonly type: 'downloaded'
      readonly id: number
      readonly result: DownloadResult | undefined
    }
  | ClientRequest

/**
 * A request to a running engine. Responses and watch events carry the request's `id`. `say` sends
 * input to a connection.
 */
export type ClientRequest =
  | { readonly type: 'send'; readonly id: number; readonly request: ApiRequest }
  | { readonly type: 'watch'; readonly id: number; readonly request: ApiRequest }
  | { readonly type: 'unwatch'; readonly id: number }
  | { readonly type: 'connect'; readonly id: number; readonly request: ApiRequest }
  | { readonly type: 'say'; readonly id: number; readonly said: ConnectionInput }
  | ({ readonly type: 'call'; readonly id: number } & LabCall)

/** The events of one watch since the last batch, coalesced to one per object. */
export interface WatchBatch {
  readonly id: number
  readonly events: readonly WatchEvent[]
}

/** The difference between the lab's state and the state that was last sent. */
export interface StateChange {
  readonly state: Omit<LabState, 'machines'>
  /** The machines that are new or have changed. */
  readonly machines: readonly MachineState[]
  /**
   * The names of all machines, in order. Undefined unless machines were added, removed or
   * reordered.
   */
  readonly names?: readonly string[]
  /** The fields that `state` omits, because they haven't changed. */
  readonly kept?: readonly ('requests' | 'diagnosis' | 'browser' | 'webPage' | 'clusterRequest')[]
}

/** The difference between a run's captions and those that were last sent. */
export interface CaptionChange {
  readonly changed: readonly Caption[]
  /** The ids of the captions that were dropped. */
  readonly removed: readonly number[]
}

/**
 * A response or notification from an engine. `answer` is the response to `send`, `result` that to
 * `call`, and `heard` is a frame from a connection.
 */
export type FromEngine =
  | { readonly type: 'answer'; readonly id: number; readonly response: ApiResponse }
  | { readonly type: 'opened'; readonly id: number }
  | { readonly type: 'events'; readonly batches: readonly WatchBatch[] }
  | { readonly type: 'text'; readonly id: number; readonly text: string }
  | { readonly type: 'closed'; readonly id: number; readonly end: ApiResponse }
  | { readonly type: 'heard'; readonly id: number; readonly frame: ConnectionFrame }
  | { readonly type: 'result'; readonly id: number; readonly value: unknown }
  | { readonly type: 'download'; readonly id: number; readonly url: string }
  | { readonly type: 'abortDownload'; readonly id: number }
  | { readonly type: 'messages'; readonly messages: readonly LinkMessage[] }
  | { readonly type: 'captions'; readonly change: CaptionChange }
  | { readonly type: 'changed'; readonly change: StateChange }
  /** The engine waits for a part of its code. Undefined when that has arrived. */
  | { readonly type: 'outage'; readonly outage: DownloadOutage | undefined }
  | { readonly type: 'tried'; readonly reply: TrialReply }
  | { readonly type: 'failed'; readonly message: string; readonly run?: RecordedRun }
