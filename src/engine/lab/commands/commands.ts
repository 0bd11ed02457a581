import type { ActionId } from '../../sim/actions'
import type { DownloadResult } from '../host/download'
import type { DirectoryFile } from '../inspections/charts'
import type { StepChecks } from '../lessons/lesson-step'
import type { RuntimeName } from '../spec/spec'
import type { ProviderApiState, QuotaName } from '../state'
import type { BrowserCommand } from '../traffic/browser'
import type { Hop } from '../traffic/hops'
import type { RequestRoute } from '../traffic/requests'
import type { DockerBuild, PushedTag } from './docker'
import type { RegistrySetting } from './registries'
import type { ExistingDisk, StandIns } from './stand-ins'
import type { ImageDescription, ImageNames } from './user-image'

/** The names of the machines on each side of a network partition. */
export type NetworkGroups = readonly [readonly string[], readonly string[]]

/**
 * Where a `step` stops. `apiWrite` is any write to etcd. `objectWrite` skips Events, Leases and system
 * namespaces. `caption` is the next caption that is news.
 */
export type StepTarget = 'event' | 'apiWrite' | 'objectWrite' | 'caption'

/**
 * A command of the lab channel, for actions that the Kubernetes API can't perform. Commands are
 * plain data, so that they can be replayed.
 */
export type LabCommand =
  | { readonly type: 'powerOff'; readonly machine: string; readonly how?: 'abrupt' | 'graceful' }
  | { readonly type: 'powerOn'; readonly machine: string }
  /** Cuts a machine's power and boots it again. Its memory is lost and its disk is kept. */
  | { readonly type: 'restart'; readonly machine: string }
  /**
   * Cuts a machine's links to `all` machines (the default) or only to its `peers`, the other
   * masters. `direction` selects both directions, only incoming traffic or only outgoing traffic.
   */
  | {
      readonly type: 'isolate'
      readonly machine: string
      readonly from?: 'peers' | 'all'
      readonly direction?: 'both' | 'in' | 'out'
    }
  /** Adds latency, and optionally packet loss, to all of a machine's links in both directions. */
  | {
      readonly type: 'slowLinks'
      readonly machine: string
      /** The latency to add to each message, as a duration such as `200ms`. */
      readonly latency: string
      /** How many messages out of 1,000 are lost. Defaults to 0. */
      readonly lossPermille?: number
    }
  /** Sets how long a sync of a machine's disk takes, such as `200ms`. `0ms` repairs the disk. */
  | { readonly type: 'slowDisk'; readonly machine: string; readonly latency: string }
  /** Adds a delay, such as `2m`, to each attach of a volume's disk. `0s` removes the delay. */
  | { readonly type: 'slowAttach'; readonly delay: string }
  /** Makes the storage backend's API work normally or fail. Attached disks keep working. */
  | { readonly type: 'setStorageBackend'; readonly state: 'ok' | 'failing' }
  /** Makes an image registry, or all of them, respond with 503 or 429, or work again. */
  | ({ readonly type: 'setRegistry' } & RegistrySetting)
  /** Clears all faults on a machine's links. */
  | { readonly type: 'reconnect'; readonly machine: string }
  | { readonly type: 'cutLink'; readonly from: string; readonly to: string }
  | { readonly type: 'healLink'; readonly from: string; readonly to: string }
  /**
   * Cuts all links between two groups of machines, in place of an earlier split. A machine in
   * neither group reaches both.
   */
  | { readonly type: 'splitNetwork'; readonly groups: NetworkGroups }
  /** Repairs all cut links. Added latency and packet loss remain. */
  | { readonly type: 'healNetwork' }
  | {
      readonly type: 'crashContainer'
      /** The pod's namespace. Defaults to `default`, unless `pod` includes a namespace. */
      readonly namespace?: string
      /** The pod, as `name` or `namespace/name`. */
      readonly pod: string
      readonly container?: string
    }
  | { readonly type: 'crashProcess'; readonly machine: string; readonly process: string }
  | { readonly type: 'speed'; readonly speed: number | 'max' }
  | { readonly type: 'advance'; readonly by: string }
  /**
   * Runs the simulation until `time`, in virtual microseconds. Returns immediately if that time has
   * passed.
   */
  | { readonly type: 'advanceTo'; readonly time: number }
  | { readonly type: 'settle'; readonly within?: string }
  /** Runs the simulation to its next event (the default), committed API write or caption. */
  | { readonly type: 'step'; readonly to?: StepTarget }
  /** Begins a lesson's step, and ends the previous one. `LabState.steps` reports the results. */
  | ({ readonly type: 'beginStep' } & StepChecks)
  /** Ends the current exam. Its step is done once the cluster has settled and been judged. */
  | { readonly type: 'finishExam' }
  /** Runs the simulation until the lesson's current step is done, or fails after `within`. */
  | { readonly type: 'awaitStep'; readonly within: string }
  | { readonly type: 'request'; readonly from: string; readonly url: string }
  /**
   * Sends a stream of HTTP requests until it is stopped. `LabState.traffic` reports the results.
   */
  | {
      readonly type: 'startTraffic'
      /**
       * The stream's name, `traffic` by default. An existing stream with the same name is replaced,
       * unless only its rate differs. It then changes its rate, and keeps its results.
       */
      readonly name?: string
      readonly from: string
      readonly url: string
      /**
       * More URLs to request together with `url`, as a browser calls `/api`. They count as one request,
       * which fails if any of them fails.
       */
      readonly otherUrls?: readonly string[] | undefined
      /** The number of requests per second. Defaults to 10. */
      readonly perSecond?: number
      /**
       * How long a request waits for its response. Defaults to 5, and a change of the rate keeps it.
       * Connecting may take at most 5 s of that.
       */
      readonly timeoutSeconds?: number | undefined
    }
  | BrowserCommand
  /** Stops the named traffic stream, or all streams if `name` is undefined. */
  | { readonly type: 'stopTraffic'; readonly name?: string }
  /**
   * Types a command line, and any input that follows it, into a shell on the user's computer or on
   * another machine. A session keeps its working directory, files and variables between lines.
   */
  | {
      readonly type: 'typeLine'
      readonly session: string
      readonly line: string
      readonly machine?: string
      /** How long to wait for the prompt before failing, 30 minutes by default. The line runs on. */
      readonly within?: string
      /** If true, also succeeds, without `typed`, as soon as the lesson's current step is done. */
      readonly endsWithStep?: boolean
      /** If true, a program that isn't simulated counts as a success, as in a pod's own script. */
      readonly guesses?: boolean
    }
  /** Runs the simulation until the session's latest line has ended, or fails after `within`. */
  | { readonly type: 'awaitLine'; readonly session: string; readonly within: string }
  /** Kills a session's shell and its running line. The session's next line starts a new shell. */
  | { readonly type: 'closeShell'; readonly session: string }
  /** Ends the download that programs on the user's computer wait for. The host sends it. */
  | { readonly type: 'finishDownload'; readonly url: string; readonly result: DownloadResult }
  /** Writes a file from the editor into the home directory on the user's computer. */
  | { readonly type: 'writeFile'; readonly path: string; readonly text: string }
  /** Creates a directory with these files in the home directory. Fails if it exists. */
  | {
      readonly type: 'writeDirectory'
      readonly path: string
      readonly files: readonly DirectoryFile[]
    }
  | {
      readonly type: 'addWorker'
      readonly cpu?: string
      readonly memory?: string
      readonly zone?: string
      readonly runtime?: RuntimeName
      /**
       * In a cloud cluster, adds a machine that the user owns instead of one rented from the
       * provider.
       */
      readonly own?: boolean
    }
  /**
   * Powers a worker off and removes it from the lab permanently. Its Node object is not deleted.
   */
  | { readonly type: 'removeWorker'; readonly machine: string }
  /** Forwards `hostPort` of `localhost` on the user's computer to a machine's port. */
  | {
      readonly type: 'mapPort'
      readonly machine: string
      readonly hostPort: number
      readonly port: number
    }
  /** Stops, starts or permanently deletes a cloud instance, as the provider's console would. */
  | {
      readonly type: 'stopInstance' | 'startInstance' | 'deleteInstance'
      readonly machine: string
    }
  /** Deletes the cloud provider's route to a node's pods, as its console would. */
  | { readonly type: 'deleteRoute'; readonly machine: string }
  /** Sets one of the cloud provider's quotas. Existing resources are not affected. */
  | { readonly type: 'setCloudQuota'; readonly quota: QuotaName; readonly max: number }
  /** Makes the cloud provider upgrade its hosted masters to its newest release, one at a time. */
  | { readonly type: 'upgradeMasters' }
  /** Makes the cloud provider's API work normally, throttle requests or fail. */
  | { readonly type: 'setCloudApi'; readonly state: ProviderApiState }
  /**
   * Describes the behavior of an image that Kubarium doesn't simulate. Every machine can then pull
   * it.
   */
  | ({ readonly type: 'describeImage' } & ImageNames & ImageDescription)
  /** Loads an image onto every machine. If no registry has it, its behavior is guessed. */
  | { readonly type: 'loadImage'; readonly image: string }
  /** Names an image in Docker, in its registry or on nodes, or removes the name there. */
  | ({ readonly type: 'setImageTag' } & PushedTag)
  /** Makes a generic server run in these containers instead of their images' programs. */
  | ({ readonly type: 'addStandIns' } & StandIns)
  /** Adds disks to the storage backend, for PersistentVolumes that already name them. */
  | { readonly type: 'addDisks'; readonly disks: readonly ExistingDisk[] }
  /** Builds an image on the user's computer and loads it onto every machine. */
  | ({
      readonly type: 'buildImage'
      readonly dockerfile: string
      /** The build context: file contents by file name. */
      readonly files?: { readonly [name: string]: string }
      /** Set by `docker build`, whose image is stored in one place only. It replaces `files`. */
      readonly docker?: DockerBuild
    } & ImageNames)

/** A message about one line of a Dockerfile. Lines are numbered from 1. */
export interface DockerfileNote {
  readonly line: number
  readonly text: string
}

export type TypedLine = Omit<Extract<LabCommand, { type: 'typeLine' }>, 'type'>

/** The outcome of a lab command, and the virtual time in microseconds at which it finished. */
export type CommandResult =
  | {
      readonly ok: true
      readonly time: number
      /** The action of a command that changed the cluster. Those of one call share it. */
      readonly action?: ActionId | undefined
      /** The HTTP response, for a `request` command. */
      readonly response?: TrafficResponse
      /** The shell's output, for a `typeLine` or `awaitLine` command. */
      readonly typed?: TypedLineResult
      /** The etcd keys that the write changed, for a `step` to the next API write. */
      readonly written?: readonly string[]
      /** A sentence that names the writer and the object, for a `step` to the next object write. */
      readonly summary?: string
      /**
       * The Dockerfile lines that were handled differently than Docker would, for a `buildImage`
       * command.
       */
      readonly notes?: readonly DockerfileNote[]
    }
  | {
      readonly ok: false
      readonly time: number
      readonly error: string
      /** The number of the Dockerfile line that caused the error, if any. */
      readonly line?: number
    }

/**
 * The outcome of one simulated HTTP request. If there was no response, `status` is 0 and `error`
 * gives the reason.
 */
export interface TrafficResponse {
  readonly status: number
  readonly body: string
  /** The pod that responded, as `namespace/name`. */
  readonly pod?: string
  readonly node?: string
  readonly error?: string
  readonly latencyMicros: number
  /** The hops that the request took, in order. */
  readonly hops?: readonly Hop[]
  /** The routes of the request's legs, the client's first. Undefined if nothing was sent. */
  readonly legs?: readonly RequestRoute[]
  /** A suggested fix, if the request failed or got an unsuccessful response. */
  readonly mend?: string
}

/**
 * The output and exit code of a typed command line, collected until the shell showed its prompt
 * again.
 */
export interface TypedLineResult {
  readonly stdout: string
  readonly stderr: string
  readonly exitCode: number
}

/** The rate of a `startTraffic` command without `perSecond`. */
export const trafficPerSecondDefault = 10
/** The `timeoutSeconds` of the playground's visitors and of What if?. It lets a proxy's retry help. */
export const visitTimeoutSeconds = 15
/** A visit that takes longer is slow, which isn't a failure. */
export const slowVisitSeconds = 2
export const otherUrlsMax = 20

/** The host name that leads a test request to a node port of any worker that responds. */
export const anyWorker = 'any-worker'
