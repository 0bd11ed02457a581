import type { AutoscalerReport } from '../../api/autoscaler-report'
import type { Cel } from '../../api/cel/cel'
import type { Deadline } from '../../api/deadline'
import type { KubeObject, ResourceRef } from '../../api/object'
import type { DetachWait } from '../../api/storage/attachments'
import type { ApiClient } from '../../client/api-client'
import type { EventRecorder } from '../../client/event-recorder'
import type { Informer } from '../../client/informer'
import type { ClientLimit } from '../../client/rate-limit'
import type { ProcessEnv } from '../../sim/process'
import type { Micros } from '../../sim/time'
import type { ControllerSettings } from './settings'

/** The functions through which the page reads a controller's memory. They change nothing. */
export interface Inspectors {
  /** The manager's machine, and the actors of the controllers that `--controllers` switches off. */
  manager?: { readonly machine: string; readonly disabled: readonly string[] }
  /** Returns the decisions about the HorizontalPodAutoscaler `namespace/name`. */
  autoscaler?: (key: string) => AutoscalerReport | undefined
  /** Returns what is left of the back-off of the Job `namespace/name`, in microseconds. */
  jobBackoff?: (key: string) => number
  detachWaits?: () => readonly DetachWait[]
  /** Returns the keys of the HorizontalPodAutoscalers that have been synced. */
  autoscalerKeys?: () => Iterable<string>
  /** Returns when a Node becomes NotReady without another heartbeat. Undefined unless it is Ready. */
  heartbeatDeadline?: (node: string) => Deadline | undefined
  /**
   * Returns the pending NoExecute taints, and the heartbeat deadlines of the Nodes that have missed
   * a heartbeat or are in `disconnected`.
   */
  nodeDeadlines?: (disconnected: readonly string[]) => Iterable<Deadline>
  /** Returns the names of the Nodes that report memory or disk pressure. */
  nodesUnderPressure?: () => readonly string[]
  evictionDeadlines?: () => Iterable<Deadline>
}

/**
 * The informers, clients, settings and clock that kube-controller-manager gives each controller.
 * Upstream's `ControllerContext`.
 */
export interface ControllerContext {
  readonly env: ProcessEnv
  readonly settings: ControllerSettings
  /** A controller sets its own inspector in `setup`. */
  readonly inspectors: Inspectors
  /** Returns the lazily loaded CEL code. */
  readonly cel: () => Cel
  /**
   * Returns the shared informer for a resource. The controller starts only after every informer
   * that it requested here has synced.
   */
  informer<T extends KubeObject>(ref: ResourceRef<T>): Informer<T>
  /**
   * Returns the shared informer for a resource if there is one, or else an informer from a second
   * set that has its own client and rate limit. May be called while the controller runs; the caller
   * starts the informer.
   */
  metadataInformer<T extends KubeObject>(ref: ResourceRef<T>): Informer<T>
  /**
   * Creates a client with its own rate limit, authenticated as the service account `account` in
   * kube-system.
   */
  client(account: string, limit?: ClientLimit): ApiClient
  /** Creates a client that is authenticated as the controller manager itself. */
  managerClient(name: string): ApiClient
  recorder(client: ApiClient, component: string): EventRecorder
  /** Returns the wall-clock time as a metav1.Time string. */
  now(): string
  /**
   * Returns the wall-clock time in microseconds since 1970, for comparison with timestamps in
   * objects.
   */
  wall(): Micros
}

/**
 * A controller of kube-controller-manager. `setup` requests informers and registers handlers before
 * anything runs. The function that it returns starts the workers, and is called once those
 * informers have synced.
 */
export interface Controller {
  readonly name: string
  setup(context: ControllerContext): () => void
}
