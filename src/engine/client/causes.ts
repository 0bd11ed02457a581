// The vocabulary of the cause record for Kubernetes components, and how to find a step by its object.

import type { AutoscalerLimit } from '../api/autoscaler-report'
import type { Pod } from '../api/generated/core-v1'
import type { Status } from '../api/generated/meta-v1'
import type { RequestInfo } from '../api/machinery/request-info'
import { controllerOf, type KubeObject, keyOf } from '../api/object'
import type { RequestTrace } from '../api/request-trace'
import {
  type CauseRecord,
  type CauseStep,
  type EventCause,
  leadershipKey,
  type StepActor,
  type StepKey,
  type StepObject,
  unknownCause,
} from '../sim/causes'
import type { Micros } from '../sim/time'

/**
 * The verbs of a write to the store, whose `detail` is a `Write`. `bind` and `evict` are requests to
 * a pod's `binding` and `eviction` subresources. Events and Lease renewals are not recorded.
 */
export type WriteVerb = 'create' | 'update' | 'patch' | 'delete' | 'bind' | 'evict'

/**
 * The verbs of all other steps, each of which has a `text`. In addition, a lab command is a step of
 * the actor `user`: its verb is the command's type, and its `detail` the command.
 */
export type ActionVerb =
  /** The cluster started. This is the first step of every run. */
  | 'boot'
  /** The user entered a command line, which is the step's `text`. */
  | 'typeLine'
  /** An API server refused the actor's request. The step has no `text`; `detail` is a `Refusal`. */
  | 'refuse'
  /** A CronJob's schedule came due. Like an input, this step needs no cause. */
  | 'schedule'
  /** A named timer expired: `received no heartbeat from worker-2 for 50 s`. */
  | 'timeout'
  /** A kubelet acted on a container of the pod in `object`. `detail` is a `ContainerDetail`. */
  | 'pull'
  | 'pullFailed'
  | 'start'
  | 'startFailed'
  | 'backOff'
  | 'probe'
  | 'stop'
  /** A kubelet mounted a volume of the pod in `object`, or grew its file system. */
  | 'mount'
  | 'expandVolume'
  /** A kubelet found an eviction threshold of the Node in `object` met. See `PressureDetail`. */
  | 'pressure'
  /** No threshold was met for the transition period. `detail` has the Node's `condition`. */
  | 'pressureEnd'
  /** A kubelet evicted the pod in `object`. `detail` is an `EvictionDetail`. */
  | 'evictPod'
  /** A kubelet started without a serving certificate. */
  | 'awaitCertificate'
  /** kubeadm reset its machine, started a new control plane on it, or finished a later phase. */
  | 'resetMachine'
  | 'initCluster'
  | 'finishPhase'
  /** systemd began to power off or reboot its machine, at a command in a shell. */
  | 'shutDown'
  /** A container exited. The actor is the runtime's process, and `detail` a `ContainerDetail`. */
  | 'exit'
  /** kube-proxy changed the rules of the Service in `object`. `detail` has the `readyCount`. */
  | 'syncRules'
  /** An etcd member became the leader, or stopped being it. `detail` is an `ElectionDetail`. */
  | 'elect'
  | 'stepDown'
  /** The process of the component in `actor` started, or ended with the `exitCode` in `detail`. */
  | 'processStart'
  | 'processExit'
  /** The component in `actor` has a setting that isn't simulated. `detail` is the notice. */
  | 'notice'
  /** The API load balancer's health check of the machine in `object` changed its result. */
  | 'markHealthy'
  | 'markUnhealthy'
  /** A traffic stream's requests started to fail, or succeed again. `detail` is a `RequestsDetail`. */
  | 'requestsFail'
  | 'requestsRecover'
  /** An autoscaler began to leave its target's size as it is. `detail` is a `HoldDetail`. */
  | 'hold'
  /** A controller changed something at the cloud provider. `detail` has the `operation`. */
  | 'callProvider'
  /** The CSI driver called the storage backend. `detail` has the `operation` and its `params`. */
  | 'callStorage'
  /** The attach/detach controller reported a Multi-Attach error for the pod in `object`. */
  | 'attachFailed'
  /** A script's reconciles of `object` keep failing. `detail` is the latest error's message. */
  | 'reconcileFailed'

/** The `detail` of a write. The step's time is that of the commit. */
export interface Write {
  /** The request's subresource, such as `status` or `scale`. Empty for the object itself. */
  readonly subresource: string
  /** The stored object before the write. Undefined if the write created it. */
  readonly before: KubeObject | undefined
  /**
   * The stored object after the write. Undefined if the write removed it. A graceful deletion only
   * sets `deletionTimestamp`.
   */
  readonly after: KubeObject | undefined
  readonly revision: number
  /** The revision of `before`, or 0 if the write created the object. */
  readonly previousRevision: number
  /** The machine of the API server that handled the request. */
  readonly apiServer: string
  /** When that API server accepted the write and sent it to etcd. */
  readonly acceptedAt: Micros
  readonly commit: Commit
  /** Undefined if the API server wrote on its own. */
  readonly trace?: RequestTrace | undefined
}

/** The `detail` of a request that ended with an error. The name of the step's object can be empty. */
export interface Refusal {
  readonly info: RequestInfo
  readonly status: Status
  readonly trace: RequestTrace
  /** The machine of the API server that handled the request. */
  readonly apiServer: string
}

/** The client and the target of the request that an API server is handling. */
export interface RequestCaller extends StepActor {
  readonly method: string
  readonly kind: string
  readonly subresource: string
  readonly trace?: RequestTrace | undefined
}

/** The cause of an API server's task. `caller` is undefined in the server's own controllers. */
export interface RequestCause extends EventCause {
  readonly caller?: RequestCaller
}

/** How etcd committed a write. */
export interface Commit {
  readonly raftIndex: number
  /** The leader's machine. Empty, like `confirmedBy`, if it died before a member applied the entry. */
  readonly leader: string
  /** The machines whose members had the entry when it was committed. */
  readonly confirmedBy: readonly string[]
  readonly memberCount: number
}

export interface ContainerDetail {
  readonly container: string
  readonly image: string
  /** The reason in Kubernetes' words, such as `ErrImagePull` or `OOMKilled`, if there is one. */
  readonly reason?: string | undefined
  /** For `start`: whether the container has run before. */
  readonly isRestart?: boolean | undefined
  /** For `startFailed`: the error's message, which the step's `text` leaves out. */
  readonly error?: string | undefined
  readonly exitCode?: number | undefined
  /** For `OOMKilled`: whether the container reached its own limit or its pod's, or the node was full. */
  readonly oom?: 'limit' | 'pod' | 'node' | undefined
  /** For an exit with an error: the last log lines. Undefined if the program is a stand-in. */
  readonly lastOutput?: string | undefined
  /** For a failed probe: whether a CPU limit held the container back. */
  readonly isThrottled?: boolean
  /** For `backOff`: how long the kubelet waits at least before the next try. */
  readonly backOffMicros?: Micros
}

export interface ElectionDetail {
  readonly term: number
  /** The number of voting members. */
  readonly memberCount: number
  /** For `stepDown`: whether the member still reached a majority. */
  readonly hasQuorum?: boolean | undefined
}

export interface HoldDetail {
  /** Undefined if the metrics call for the present size. */
  readonly limit: AutoscalerLimit | undefined
}

/** The code of a decision to scale down only to the highest recommendation in the window. */
export const raisedByStabilization = 'RaisedByStabilization'

/** The `detail` of the node controller's timeout. */
export interface SilenceDetail {
  readonly silenceSeconds: number
  /** Whether the controller counted from its own start, and not from the last heartbeat. */
  readonly isSinceTakeover: boolean
}

export interface PressureDetail {
  /** The eviction signal, such as `memory.available` or `nodefs.available`. */
  readonly signal: string
  readonly availableBytes: number
  readonly thresholdBytes: number
}

export interface EvictionDetail {
  readonly resource: 'memory' | 'ephemeral-storage'
  readonly usedBytes: number
  /** The pod's request, if the node was under pressure. */
  readonly requestBytes?: number
  /** The pod's own limit, if it was evicted for exceeding that. */
  readonly limitBytes?: number
}

export interface RequestsDetail {
  readonly url: string
  /** Why the first of the requests failed. */
  readonly error: string
  /** The number of requests that have failed since then, including the first. */
  readonly failedCount: number
  /** The machine that is off, if the URL is one of its node ports and another worker serves that. */
  readonly machineOff?: string
  /** Set if `error` names a pod's call that failed, so that the URL matters less. */
  readonly isCall?: true
}

const writeVerbs: ReadonlySet<string> = new Set<WriteVerb>([
  'create',
  'update',
  'patch',
  'delete',
  'bind',
  'evict',
])

/** Returns what a step wrote to the store. Undefined if the step is not a write. */
export function writeOf(step: CauseStep): Write | undefined {
  return writeVerbs.has(step.verb) ? (step.detail as Write) : undefined
}

/** Undefined if the step is not a refused request. */
export function refusalOf(step: CauseStep): Refusal | undefined {
  return step.verb === 'refuse' ? (step.detail as Refusal) : undefined
}

export function stepObject(kind: string, { metadata }: KubeObject): StepObject {
  return { kind, namespace: metadata.namespace ?? '', name: metadata.name ?? '' }
}

/** Returns the keys under which the lookups in this file find a write. */
export function writeKeys({ before, after, revision }: Write): StepKey[] {
  const keys: StepKey[] = [revision]
  const { uid, generation, deletionTimestamp } = (after ?? (before as KubeObject)).metadata
  if (!before) keys.push(`${uid}`)
  if (before && generation !== before.metadata.generation) keys.push(`${uid}/${generation}`)
  const isDeleted = !after || deletionTimestamp !== undefined
  if (isDeleted && before?.metadata.deletionTimestamp === undefined) keys.push(`${uid}/deleted`)
  if (!after && before?.kind === 'Node') keys.push(`Node/${before.metadata.name}/deleted`)
  const owner = activeOwnerOf(before)
  if (owner !== undefined && owner !== activeOwnerOf(after)) keys.push(lossKey(owner))
  return keys
}

/** Returns the uid of the object's controller. Undefined if it is terminating or a finished pod. */
function activeOwnerOf(object: KubeObject | undefined): string | undefined {
  if (!object || object.metadata.deletionTimestamp) return undefined
  const phase = object.kind === 'Pod' ? (object as Pod).status?.phase : undefined
  return phase === 'Succeeded' || phase === 'Failed' ? undefined : controllerOf(object)?.uid
}

/** The key of the writes that deleted, finished or released a dependent of the owner with this uid. */
export function lossKey(owner: string): StepKey {
  return `${owner}/lost`
}

/** Returns the write that removed a Node. Pods refer to their Node only by its name. */
export function nodeDeletionCause(record: CauseRecord, name: string): EventCause {
  return record.find(`Node/${name}/deleted`)
}

/** Returns the write that produced this version of the object. */
export function versionCause(record: CauseRecord, object: KubeObject): EventCause {
  return record.find(Number(object.metadata.resourceVersion))
}

export function creationCause(record: CauseRecord, object: KubeObject): EventCause {
  return record.find(`${object.metadata.uid}`)
}

/** Returns the write that gave the object its present `generation`, and so its present spec. */
export function specCause(record: CauseRecord, object: KubeObject): EventCause {
  const { uid, generation = 1 } = object.metadata
  return generation > 1 ? record.find(`${uid}/${generation}`) : creationCause(record, object)
}

/** Returns the write that began the object's deletion. */
export function deletionCause(record: CauseRecord, object: KubeObject): EventCause {
  return record.find(`${object.metadata.uid}/deleted`)
}

/** The processes without which a machine's Node stops reporting as Ready. */
const nodeProcesses = ['kubelet', 'containerd', 'crio', 'cri-dockerd', 'etcd', 'kube-apiserver']

/**
 * Returns the step that explains why `processes` on a machine have fallen silent: its power cut,
 * their exit or the loss of its network. Silence is no event, so a timeout must look its cause up.
 */
export function faultCause(
  record: CauseRecord,
  machine: string,
  processes: readonly string[] = nodeProcesses,
): EventCause {
  return record.faults.present(machine, processes) ?? unknownCause
}

/** Returns why a master's API server doesn't work: etcd's lack of a leader, or a fault of the master. */
export function apiOutageCause(record: CauseRecord, machine: string): EventCause {
  const leadership = record.find(leadershipKey)
  const verb = record.step(leadership.steps[0] ?? 0)?.verb ?? 'elect'
  return verb === 'elect' ? faultCause(record, machine, ['kube-apiserver', 'etcd']) : leadership
}

/** Returns the step that last powered a machine on or healed its network. */
export function recoveryCause(record: CauseRecord, machine: string): EventCause {
  return record.faults.recovery(machine) ?? unknownCause
}

/** The key of the step that stopped an election's candidate in the pod with this name. */
export function candidateStopKey(pod: string): StepKey {
  return `${pod}/candidate`
}

/** The key of the step that last deleted the cloud's route to a node's pods. */
export function routeDeletionKey(node: string): StepKey {
  return `${node}/route`
}

/** The key of the user's latest command that changed the traffic to a pod (`namespace/name`). */
export function trafficKey(pod: string): StepKey {
  return `${pod}/traffic`
}

/** Returns the latest command that changed the traffic to any of the pods. Undefined if none did. */
export function trafficChange(record: CauseRecord, pods: readonly Pod[]): CauseStep | undefined {
  const idOf = (pod: Pod) => record.find(trafficKey(keyOf(pod))).steps[0] ?? 0
  return record.step(pods.reduce((latest, pod) => Math.max(latest, idOf(pod)), 0))
}
