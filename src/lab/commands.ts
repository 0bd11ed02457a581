import type { Hop } from './hops'
import type { ImageDescription, ImageNames } from './own-image'
import type { RuntimeName } from './spec'
import type { ProviderApiState, QuotaName } from './state'

/** The lab channel's commands: what no API server could be asked to do. Plain data, replayable. */
export type LabCommand =
  | { readonly type: 'powerOff'; readonly machine: string; readonly how?: 'abrupt' | 'graceful' }
  | { readonly type: 'powerOn'; readonly machine: string }
  /** Off at once and on again: what is in memory is lost, what is on disk stays. */
  | { readonly type: 'restart'; readonly machine: string }
  /**
   * Cuts the wires to `peers` (the other masters) or, unless told so, to `all` machines: both
   * ways, or only what comes `in` to the machine, or only what goes `out` of it.
   */
  | {
      readonly type: 'isolate'
      readonly machine: string
      readonly from?: 'peers' | 'all'
      readonly direction?: 'both' | 'in' | 'out'
    }
  /** Every wire of the machine, both ways: `latency` is added to each message's way. */
  | {
      readonly type: 'slowLinks'
      readonly machine: string
      /** A duration: `200ms`. */
      readonly latency: string
      /** Of a thousand messages, how many are lost; 0 unless given. */
      readonly lossPermille?: number
    }
  /** Ends every fault of the machine's wires. */
  | { readonly type: 'reconnect'; readonly machine: string }
  | { readonly type: 'cutLink'; readonly from: string; readonly to: string }
  | { readonly type: 'healLink'; readonly from: string; readonly to: string }
  | {
      readonly type: 'crashContainer'
      /** `default` unless given here or in `pod`. */
      readonly namespace?: string
      /** A name, or `namespace/name`. */
      readonly pod: string
      readonly container?: string
    }
  | { readonly type: 'crashProcess'; readonly machine: string; readonly process: string }
  | { readonly type: 'speed'; readonly speed: number | 'max' }
  | { readonly type: 'advance'; readonly by: string }
  /** Runs to a moment, in virtual microseconds; at once when it has passed. */
  | { readonly type: 'advanceTo'; readonly time: number }
  | { readonly type: 'settle'; readonly within?: string }
  /** To the next event of the simulation (the default), or to the next committed write of the API. */
  | { readonly type: 'step'; readonly to?: 'event' | 'apiWrite' }
  | { readonly type: 'request'; readonly from: string; readonly url: string }
  /** Requests one after the other, until they are stopped; the lab's state tells how they fare. */
  | {
      readonly type: 'startTraffic'
      /** `traffic` unless given. One of the same name is replaced. */
      readonly name?: string
      readonly from: string
      readonly url: string
      /** 10 unless given. */
      readonly perSecond?: number
    }
  /** Without a name: all of them. */
  | { readonly type: 'stopTraffic'; readonly name?: string }
  /**
   * A line at a shell of the user's own computer, or of another machine, and all that is typed after
   * it. A session keeps its folder, files and variables.
   */
  | {
      readonly type: 'typeLine'
      readonly session: string
      readonly line: string
      readonly machine?: string
    }
  /** A file in the home folder of the user's own computer, as the editor has it. */
  | { readonly type: 'writeFile'; readonly path: string; readonly text: string }
  | {
      readonly type: 'addWorker'
      readonly cpu?: string
      readonly memory?: string
      readonly zone?: string
      readonly runtime?: RuntimeName
      /** In a cloud: a machine of your own, not the provider's. */
      readonly own?: boolean
    }
  /** Takes the machine away for good: off, and out of the lab's list. Its Node object stays. */
  | { readonly type: 'removeWorker'; readonly machine: string }
  /** What the provider's console does with an instance; a deleted one is gone for good. */
  | {
      readonly type: 'stopInstance' | 'startInstance' | 'deleteInstance'
      readonly machine: string
    }
  /** How much of something the provider gives from now on; what is there stays. */
  | { readonly type: 'setCloudQuota'; readonly quota: QuotaName; readonly max: number }
  /** The provider puts its newest release on the masters that it runs, one after the other. */
  | { readonly type: 'upgradeMasters' }
  /** How the provider's API answers from now on. */
  | { readonly type: 'setCloudApi'; readonly state: ProviderApiState }
  /** Tells what an image does that nobody here knows. Every machine can pull it from then on. */
  | ({ readonly type: 'describeImage' } & ImageNames & ImageDescription)
  /** Builds an image on the user's own computer, and loads it onto every machine. */
  | ({
      readonly type: 'buildImage'
      readonly dockerfile: string
      /** What lies beside the Dockerfile: texts by name. */
      readonly files?: { readonly [name: string]: string }
    } & ImageNames)

/** Something said of a line, which counts from 1. */
export interface LineNote {
  readonly line: number
  readonly text: string
}

export type TypedLine = Omit<Extract<LabCommand, { type: 'typeLine' }>, 'type'>

/** How a command ended, and when: virtual time in microseconds. */
export type CommandResult =
  | {
      readonly ok: true
      readonly time: number
      /** Of a `request`. */
      readonly response?: TrafficResponse
      /** Of a `typeLine`. */
      readonly typed?: TypedAnswer
      /** Of a `step` to the next write: the keys in etcd that it changed. */
      readonly written?: readonly string[]
      /** Of a `buildImage`: lines of the Dockerfile that were taken otherwise than Docker would. */
      readonly notes?: readonly LineNote[]
    }
  | {
      readonly ok: false
      readonly time: number
      readonly error: string
      /** Of the Dockerfile, where that is what is wrong. */
      readonly line?: number
    }

/** How one simulated HTTP request ended. `status` 0: no answer; `error` says why. */
export interface TrafficResponse {
  readonly status: number
  readonly body: string
  /** `namespace/name` of the pod that answered. */
  readonly pod?: string
  readonly node?: string
  readonly error?: string
  readonly latencyMicros: number
  /** Its way, in order. */
  readonly hops?: readonly Hop[]
  /** Where it ended without an answer: what would help. */
  readonly mend?: string
}

/** What a typed line printed, once the shell had its prompt back. */
export interface TypedAnswer {
  readonly stdout: string
  readonly stderr: string
  readonly exitCode: number
}
