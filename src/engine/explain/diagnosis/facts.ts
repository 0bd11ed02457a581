// The input of the diagnosis: a cluster at one instant.

import type { TimerSetting } from '../../api/deadline'
import type { Pod } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import type { RequestQueue } from '../../api/kubelet-stats'
import type { KubeObject } from '../../api/object'
import type { FailedCall } from '../../lab/calls/call'
import type { ProcessFault, UnitBlock } from '../../lab/diagnosis/process-faults'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { LabState } from '../../lab/state'
import type { RequestCount } from '../../lab/traffic/requests'
import type { CauseRecord } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import type { IndexedObjects } from './object-store'

export interface Facts {
  /** Virtual time, or Unix time on a real cluster. */
  readonly now: Micros
  /** The wall-clock time at which `now` was 0. */
  readonly epochMs: number
  readonly objects: IndexedObjects
  /** Whether `objects` has all objects of a kind in a namespace. Undefined means that it has. */
  isListed?(kind: string, namespace: string | undefined): boolean
  /** Searches for the objects of custom kinds, which `objects` lacks. Undefined on a real cluster. */
  customObjects?(): readonly KubeObject[]
  /** Undefined for a real cluster, of which only the API's objects are known. */
  readonly machinery?: Machinery | undefined
}

/** A machine's process that runs, or has run since the boot. */
export interface ProcessFacts {
  /** For an API server, false until it serves. */
  readonly isRunning: boolean
  readonly startedAt: Micros
  /** Undefined if it hasn't exited. */
  readonly endedAt: Micros | undefined
  /** Whether it exited with an error, and not by a signal. */
  readonly hasFailed: boolean
  /** Whether systemd or the kubelet is going to start it again. */
  readonly willRestart: boolean
  /** The process's last log lines. Undefined unless it has failed, or is an API server that doesn't serve. */
  logTail(): string | undefined
}

/** What a master's kubelet knows about the static pod of a component. */
export interface StaticPodFacts {
  /** Why the kubelet starts no container for it. Undefined if nothing prevents that. */
  readonly obstacle?: ProcessFault | undefined
  /** Whether its manifest is so new that no container of it has started yet. */
  readonly isNew?: boolean
  /** The kubelet's message. Undefined unless a startup or liveness probe is failing. */
  readonly probeFailure?: string | undefined
}

/** The latest run of a container. */
export interface RunFacts {
  /** The last log lines. Undefined unless a simulated program ended with an error. */
  readonly lastOutput: string | undefined
  /** The container's latest script that couldn't start, because its interpreter doesn't exist. */
  readonly badScript?: { readonly path: string; readonly interpreter: string } | undefined
  /** What an exited container only pretended to run, such as `pg_dump`. Undefined if it skipped nothing. */
  readonly skippedWork?: string | undefined
  /** The network calls that had failed when the container exited. Undefined if none had, or if it still runs. */
  readonly failedCalls?: readonly FailedCall[] | undefined
  /** Whether the image's program isn't known, so that its ports are guessed. */
  readonly isGuessed: boolean
}

/** A file of an image that is hidden by a mounted volume, which has no file at that path. */
export type HiddenFile = { readonly path: string; readonly content: string }

export interface OpenPort {
  readonly port: number
  readonly protocol: string
  readonly isLoopbackOnly: boolean
  /** All paths that the real program serves. Undefined unless its source shows them. */
  readonly routes?: readonly string[] | undefined
}

export interface PolicyBlock {
  readonly direction: 'ingress' | 'egress'
  /** The keys of the policies that select the pod, none of which allows the connection. */
  readonly policies: readonly string[]
}

/** What the simulator knows beyond the API. No method sends anything, or affects the run. */
export interface Machinery {
  readonly state: Pick<
    LabState,
    | 'machines'
    | 'etcd'
    | 'etcdVoterCount'
    | 'leases'
    | 'api'
    | 'apiTargets'
    | 'deadlines'
    | 'rescales'
    | 'detachWaits'
    | 'provider'
    | 'storage'
    | 'browser'
    | 'portForwards'
  >
  readonly causes: Pick<CauseRecord, 'firstId' | 'lastId' | 'step'>
  /** Whether a provider runs the masters. */
  readonly isHosted: boolean
  /** Whether the provider also restarts masters that fail. */
  readonly repairsMasters: boolean
  /** The tool that made the cluster, whose commands advice may name. */
  readonly installer: ClusterSpec['installer']
  /** Whether stand-ins make the calls that their configuration names. */
  readonly makesCalls: boolean
  /** Undefined unless the cluster came with a CSI driver. */
  readonly storageDriver: string | undefined
  /** The time of the latest fault, repair or change of a leader, after which components retry. */
  disturbedAt(): Micros
  /** Looks up a process on a machine. The container runtime's name is `runtime`. Undefined if it hasn't run. */
  process(machine: string, name: string): ProcessFacts | undefined
  /** Undefined unless the process belongs in a static pod, and the kubelet and the runtime run. */
  staticPod(machine: string, process: string): StaticPodFacts | undefined
  /** Why a process's systemd unit doesn't start at boot. Undefined if it does, or if there is no such unit. */
  blockedUnit(machine: string, process: string): UnitBlock | undefined
  /** The `host:port` that a running kubelet calls, and the machine with that host, if any. */
  kubeletServer(machine: string): { address: string; machine: string | undefined } | undefined
  /** The port mappings to a machine whose latest request was refused, in the last minute. */
  refusedMappings(machine: string): readonly { hostPort: number; port: number }[]
  /** Why no node can pull an image, even while all registries work. Undefined if one may get it. */
  imageProblem(image: string): 'absent' | 'denied' | undefined
  /** Whether a master's API server runs with a serving certificate that has expired. */
  hasExpiredCertificate(master: string): boolean
  /** Whether `--controllers` leaves out a controller, such as `replicaset-controller`. */
  isControllerOff(name: string): boolean
  /** Whether a machine's kubelet has registered its Node, which it does only once after its start. */
  hasRegistered(machine: string): boolean
  /** When the Job `namespace/name` may replace a failed pod. Undefined unless it is in a back-off. */
  jobRetryAt(key: string): Micros | undefined
  /** Whether IP forwarding is off on a machine that is on. */
  isForwardingOff(machine: string): boolean
  /** Whether a node's pods need a route at the cloud provider, and lack one. */
  lacksRoute(machine: string): boolean
  /** Whether a machine is on, and its links to the cloud provider work. */
  reachesProvider(machine: string): boolean
  /** Whether all of a pod's regular containers really run. */
  runs(pod: Pod): boolean
  /** Whether a pod's sandbox has this address. One that was created again has a new one. */
  hasAddress(pod: Pod, ip: string): boolean
  /** Returns a container's latest run, or with `exited` its latest run that has ended. */
  lastRun(pod: Pod, container: string, state?: 'exited'): RunFacts | undefined
  /** The last log lines of a container's latest run in a state. Undefined for a stand-in. */
  logTail(pod: Pod, container: string, state: 'running' | 'exited'): string | undefined
  /** The image's files that volumes hide. `name` is a path or a program. Undefined if the image isn't known. */
  hiddenFiles(pod: Pod, container: string, name: string): readonly HiddenFile[] | undefined
  /** The calls that have failed or are under way, from the container's latest run that made any. */
  failedCalls(pod: Pod, container: string): readonly FailedCall[]
  /** Whether the latest liveness probe of a container's current run has failed. */
  failsLiveness(pod: Pod, container: string): boolean
  /** Whether one of a pod's containers runs on after its stop signal. */
  isStopping(pod: Pod): boolean
  /** When the kubelet next tries to start a container. Undefined unless that is in a back-off. */
  restartAt(pod: Pod, container: string): Micros | undefined
  /** The timer until a probe's first check of the current run. Undefined after that check, or if none is set. */
  firstProbeTimer(pod: Pod, container: string, type: string): TimerSetting | undefined
  /** Whether one of a probe's latest results, in any run of the container, was a success. */
  hasEverPassed(pod: Pod, container: string, type: string): boolean
  /** The timer of a pod's grace period. Undefined unless the kubelet is stopping one of its containers. */
  stopTimer(pod: Pod): TimerSetting | undefined
  /** The ports on which a pod listens. Those of add-ons such as CoreDNS are found only by `componentListens`. */
  openPorts(pod: Pod): readonly OpenPort[]
  componentListens(pod: Pod, port: number): boolean
  /** Whether a machine would get the image if it tried now. `mayPull` is false for the policy Never. */
  getsImage(machine: string, image: string, mayPull: boolean): boolean
  /** Returns how to get an image of the user's Docker to a machine. Undefined for other images. */
  localImageAdvice(machine: string, image: string, pullPolicy?: string): string | undefined
  /** Returns the slices from which a machine's kube-proxy last wrote a Service's rules. */
  slicesOn(machine: string, service: string): readonly EndpointSlice[]
  /** Whether a machine's kube-proxy is about to write a change of a Service that it has received. */
  isSyncDue(machine: string, service: string): boolean
  /** Undefined if the NetworkPolicies allow the connection, or aren't enforced. */
  policyBlock(from: Pod, to: Pod, port: number, protocol: string): PolicyBlock | undefined
  /** The requests of the last minute, by route and outcome. */
  requests(): readonly RequestCount[]
  /** Whether a slow machine has made a request to a Service time out, since any link last changed. */
  hasTimedOut(service: string, machine: string): boolean
  /** The requests that wait for CPU time in a pod. Undefined if none does. */
  queueOf(pod: Pod): RequestQueue | undefined
  /** Whether the scheduler is about to try a pod again. */
  isRequeued(pod: Pod): boolean
}
