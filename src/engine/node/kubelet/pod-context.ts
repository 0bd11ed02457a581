import type { TimerSetting } from '../../api/deadline'
import type { Node } from '../../api/generated/core-v1'
import type { ApiClient } from '../../client/api-client'
import type { EventRecorder } from '../../client/event-recorder'
import type { ProcessEnv } from '../../sim/process'
import type { Micros } from '../../sim/time'
import type { AllocationManager } from './allocation-manager'
import type { Backoff } from './backoff'
import type { ConfigWatch } from './config-watch'
import type { ImagePuller } from './containers/image-puller'
import type { ServiceEnvironments } from './containers/service-environment'
import type { KubeletOptions } from './options'
import type { Pleg } from './pleg'
import type { PodWatchlist } from './pod-watchlist'
import type { RuntimeConnection } from './runtime-connection'
import type { StatusManager } from './status-manager'
import type { LazyVolumeManager } from './volumes/lazy-volume-manager'

/** The kubelet's components that all pod workers share. */
export interface PodContext {
  readonly env: ProcessEnv
  readonly options: KubeletOptions
  /** When this kubelet started. Undefined for the first kubelet of a new machine. */
  readonly restartedAt: Micros | undefined
  readonly client: ApiClient
  readonly recorder: EventRecorder
  readonly puller: ImagePuller
  readonly statusManager: StatusManager
  readonly crashBackoff: Backoff
  readonly runtime: RuntimeConnection
  readonly pleg: Pleg
  readonly serviceEnvironments: ServiceEnvironments
  readonly configs: ConfigWatch
  readonly allocations: AllocationManager
  readonly volumeManager: LazyVolumeManager
  readonly watchlist: PodWatchlist
  /** What the stop of each container waits for, by its pod's UID and its name, with a slash between. */
  readonly stopTimers: Map<string, () => TimerSetting>
  readonly node: () => Node
  /** Called when a pod worker has removed everything of its pod from this node. */
  readonly onCleanedUp: (uid: string) => void
  /** Returns the node's allocatable resources. */
  readonly allocatable: () => { readonly [name: string]: string | number }
}
