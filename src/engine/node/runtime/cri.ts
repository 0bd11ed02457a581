import type { Login } from '../../api/images/private-image'
import type { NodeStats } from '../../api/kubelet-stats'
import type { Jwt } from '../../api/pki/jwt'
import type { CallScope, FailedCall } from '../../lab/calls/call'
import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../std/bytes'
import type { FileSystem } from '../../userland/files/file-system'
import type { User } from '../../userland/files/user'
import type { HttpResponse, PortService } from '../../userland/net/network'
import type { BadScript } from '../../userland/shell/process'

/**
 * The name under which any container runtime publishes its CRI service on a machine, in place of a
 * Unix socket.
 */
export const criServiceName = 'cri'

/** Returns a CRI client's error if an endpoint isn't the runtime's socket. Empty selects it. */
export function validateEndpoint(endpoint: string, runtimeSocket: string): string | undefined {
  const path = endpoint.replace(/^unix:\/\//, '')
  const resolve = (socket: string) => socket.replace(/^\/var\/run\//, '/run/')
  if (endpoint === '' || resolve(path) === resolve(runtimeSocket)) return undefined
  return `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": ${dialError(path)}`
}

/** gRPC's error for a call to a Unix socket that doesn't exist. */
export const dialError = (path: string): string =>
  `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: no such file or directory"`

/** The comment line in a pod's `/etc/hosts` that precedes its `hostAliases` entries. */
export const hostAliasesHeader = '# Entries added by HostAliases.'

/** The result of a CRI call. A failure carries the runtime's error message. */
export type CriResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }

export interface SandboxConfig {
  readonly uid: string
  readonly name: string
  readonly namespace: string
  readonly labels?: { readonly [name: string]: string }
  readonly attempt: number
  readonly hostname: string
  readonly hostNetwork: boolean
  /** Whether the pod's containers share one PID namespace (`shareProcessNamespace`). */
  readonly sharesProcesses?: boolean
  readonly hostPID?: boolean | undefined
  /** False if the pod has its own user namespace. */
  readonly hostUsers?: boolean | undefined
  /** The runtime handler from the pod's RuntimeClass. Empty or absent for the default. */
  readonly handler?: string
  /** The most processes in the pod. There is no limit unless it is positive. */
  readonly pidsLimit?: number
  /** The settings of the pod's cgroup. */
  readonly limits: ContainerLimits
  /** The contents of the pod's `/etc/resolv.conf`. */
  readonly resolvConf?: string
  /** The node's ports that are forwarded into this sandbox. */
  readonly hostPorts: readonly HostPort[]
}

export interface HostPort {
  readonly hostPort: number
  readonly containerPort: number
  /** The node address that the host port is bound to. Absent for all addresses. */
  readonly hostIp?: string
  /** The host port's protocol. Absent for TCP. */
  readonly protocol?: 'udp' | 'sctp'
}

export interface SandboxStatus {
  readonly id: string
  readonly config: SandboxConfig
  readonly ready: boolean
  /** The sandbox's primary IP address; empty after the sandbox has stopped. */
  readonly ip: string
  /** The sandbox's address in the second IP family, on a dual-stack node. */
  readonly secondIp?: string
  /** The node's ID for the pod's root. Undefined without a user namespace. */
  readonly firstHostId?: number | undefined
  /** When the sandbox was created, in wall-clock microseconds. */
  readonly createdAt: Micros
}

/**
 * The files that the kubelet provides for a config volume (configMap, secret, downwardAPI or
 * projected). Containers can't write to them.
 */
export interface ConfigVolumeFiles {
  /** The name of the volume in the pod's spec. */
  readonly name: string
  /** The volume plugin, as named in the volume's path on the node. */
  readonly plugin: 'configmap' | 'secret' | 'projected' | 'downward-api'
  /** The file contents, by path relative to the volume's root. A token is signed when it is read. */
  readonly files: { readonly [path: string]: Bytes | Jwt }
  /** The mode of files that have no entry in `modes`. Defaults to 0o644. */
  readonly mode?: number
  readonly modes?: { readonly [path: string]: number }
  /** The group that owns the files and may read them: the pod's `fsGroup`. */
  readonly group?: number
  /** The directories that were created for missing subPaths. They hide later files of their names. */
  readonly directories?: readonly string[]
}

export interface ContainerMount {
  /** The mount point in the container: an absolute path without a trailing slash. */
  readonly path: string
  readonly readOnly: boolean
  /** The directory or file on the node to mount, for a hostPath or emptyDir volume. */
  readonly hostPath?: string
  /** The files to mount, for a config volume. */
  readonly configVolume?: ConfigVolumeFiles
  /** The image to mount, for an image volume, named as in the pod spec. */
  readonly image?: string
  /** The subPath to mount from a config volume or an image. Absent to mount all of it. */
  readonly subPath?: string
}

/**
 * The user and groups that the pod's security context specifies for a container. Absent IDs come
 * from the image.
 */
export interface ContainerUser {
  readonly uid?: number
  readonly gid?: number
  readonly groups: readonly number[]
  /** Whether the image's `/etc/group` adds no groups (`supplementalGroupsPolicy: Strict`). */
  readonly hasStrictGroups?: true
}

/**
 * A container's resource limits and CPU request. A field is undefined if the pod doesn't set it.
 */
export interface ContainerLimits {
  readonly memoryLimitBytes?: number | undefined
  readonly cpuLimitMillis?: number | undefined
  readonly cpuRequestMillis?: number | undefined
}

export interface ContainerConfig extends ContainerLimits {
  readonly name: string
  /** The container's image, named as in the pod spec. */
  readonly image: string
  /** The attempt number, from 0. The kubelet reports it as `restartCount`. */
  readonly attempt: number
  readonly command?: readonly string[]
  readonly args?: readonly string[]
  readonly env: { readonly [name: string]: string }
  readonly ports: readonly { readonly containerPort: number; readonly protocol?: string }[]
  /** The contents of the container's `/etc/hosts`. */
  readonly hosts?: string
  /** Whether the container's stdin stays open, even while no client is attached. */
  readonly stdin?: boolean
  /** Whether stdin is closed when the first attached client disconnects. */
  readonly stdinOnce?: boolean
  /** How likely the kernel's OOM killer is to choose the container, from -1000 to 1000. */
  readonly oomScoreAdj?: number
  readonly tty?: boolean
  readonly workingDir?: string
  readonly stopSignal?: string
  /**
   * The ID of the container whose PID namespace this one joins, for an ephemeral container's
   * `targetContainerName`.
   */
  readonly target?: string
  readonly user?: ContainerUser
  readonly privileged?: boolean
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] }
  readonly noNewPrivileges?: boolean
  readonly seccomp?: boolean
  /** The file on the node of a `Localhost` seccomp profile. */
  readonly seccompProfilePath?: string
  /** The name of a `Localhost` AppArmor profile. */
  readonly appArmorProfile?: string
  readonly sysctls?: { readonly [name: string]: string }
  /** Whether the root file system is read-only, so that only mounts are writable. */
  readonly readOnlyRoot?: boolean
  readonly mounts?: readonly ContainerMount[]
  /**
   * Whether the container is expected to exit: a regular init or ephemeral container, or one whose restart
   * policy is not Always.
   */
  readonly isTask?: boolean
  /** Whether a pod or a Job waits for the exit: a regular init container, or a Job's container. */
  readonly isBatch?: boolean
  /** The target ports of the pod's Services that no container declares, for a guessed server. */
  readonly servicePorts?: readonly number[]
  /** Returns what a stand-in finds its calls with. Undefined for any other container. */
  readonly callScope?: () => CallScope
  /**
   * The path of the termination log, whose contents the runtime keeps after the container exits.
   */
  readonly terminationLog?: string
  /**
   * CRI annotations: data that the kubelet stores with the container to read back after a restart.
   */
  readonly annotations: { readonly [key: string]: string }
}

export type ContainerStateName = 'created' | 'running' | 'exited'

export interface ContainerStatus {
  readonly id: string
  readonly sandboxId: string
  readonly podUid: string
  readonly config: ContainerConfig
  readonly state: ContainerStateName
  /** The IDs of the first process. Undefined unless the config sets a user or groups. */
  readonly user?: User
  /**
   * When the container was created, in wall-clock microseconds. `startedAt` and `finishedAt` use
   * the same clock, and are 0 until they happen.
   */
  readonly createdAt: Micros
  readonly startedAt: Micros
  readonly finishedAt: Micros
  readonly exitCode: number
  /**
   * Why the container exited, such as `Completed`, `Error`, `OOMKilled`, `StartError` or `Unknown`;
   * empty until it exits.
   */
  readonly reason: string
  readonly message: string
  /** The contents of the exited container's termination log. Absent if it wrote none. */
  readonly terminationLog?: string
  /** The image's full name. `imageId` is its digest reference. */
  readonly imageName: string
  readonly imageId: string
  /**
   * What Kubarium guesses: the container's `program`, or the `details` that its image's description
   * lacks. Undefined if it guesses nothing.
   */
  readonly guessed?: 'program' | 'details' | undefined
  /** The exited container's latest script that lacked its interpreter. Only the diagnosis reads it. */
  readonly badScript?: BadScript
  /** The exited container's first `Gap.skippedWork`. Only the diagnosis reads it. */
  readonly skippedWork?: string
  /** The exited container's calls that had failed. Only the diagnosis reads them. */
  readonly failedCalls?: readonly FailedCall[]
}

export interface PodRuntimeStatus {
  readonly sandboxes: readonly SandboxStatus[]
  readonly containers: readonly ContainerStatus[]
}

export interface ImageStatus {
  /** Every name that the image was pulled by, such as `docker.io/library/nginx:1.27`. */
  readonly names: readonly string[]
  /** The image's digest reference, such as `docker.io/library/nginx@sha256:…`. */
  readonly id: string
  readonly sizeBytes: number
  /** The image's USER: a UID or a user name. Absent for root. */
  readonly user?: string
  /** Whether the image's description doesn't cover its USER. */
  readonly isUserUnknown?: boolean
}

export interface ExecResult {
  readonly exitCode: number
  readonly output: string
  /** Why the command could not be started. Absent if it ran. */
  readonly error?: string
}

export interface ExecRequest {
  readonly command: readonly string[]
  /** Whether the client provides stdin. Otherwise the command reads EOF immediately. */
  readonly stdin: boolean
  readonly tty: boolean
  /** Whether a program that isn't simulated counts as a success, because the user didn't type it. */
  readonly guesses?: boolean | undefined
}

/** The client's handle on an exec or attach session in a container. */
export interface ExecSession {
  write(bytes: Bytes): void
  closeInput(): void
  resize(columns: number, rows: number): void
  /** Makes the command wait at its next write, or lets it continue. */
  setPaused(isPaused: boolean): void
  readonly exited: Future<number>
  /**
   * The callback for the command's output. Output from before it is set is buffered and delivered
   * to the first callback.
   */
  onOutput: ((stream: 'stdout' | 'stderr', bytes: Bytes) => void) | undefined
  /** Ends the session because the client has disconnected. */
  kill(): void
}

/** One line of a container's log, or a fragment of a line. */
export interface LogLine {
  /** When the line was written, in wall-clock microseconds. */
  readonly at: Micros
  readonly text: string
  /**
   * Set if the text has no trailing newline, so that the next entry, if any, continues the line.
   */
  readonly isPartial?: true
}

/** Receives each new line of a container's log, and one `end` call when the container exits. */
export interface LogFollower {
  /** Receives all the log lines of one write together. */
  lines(lines: readonly LogLine[]): void
  end(): void
}

export interface Endpoint {
  readonly host: string
  readonly port: number
}

/** A GET request from the node. */
export interface PodHttpRequest {
  readonly url: string
  /** The request headers, with lowercase names. `host` defaults to the URL's. */
  readonly headers: { readonly [name: string]: string }
}

/** The last response to an HTTP request from the node, or the error of Go's HTTP client. */
/** The body is decoded text. */
export type PodHttpResponse = Pick<HttpResponse, 'status' | 'body' | 'isStillHealthy'>

export type PodHttpResult =
  ({ readonly ok: true } & PodHttpResponse) | { readonly ok: false; readonly error: string }

export const plainResponseError = 'http: server gave HTTP response to HTTPS client'

export interface RuntimeStatus {
  readonly networkReady: boolean
  readonly networkReason: string
  readonly networkMessage: string
}

/** Whether the OOM killer acted on a container's own limit, on its pod's, or because the node was full. */
export type OomScope = 'limit' | 'pod' | 'node'

export interface FilesystemUsage {
  readonly capacityBytes: number
  readonly usedBytes: number
}

export interface NodeUsage {
  /** The machine's memory and its working set. */
  readonly memory: FilesystemUsage
  /** The memory limit and the working set of all pods together. */
  readonly podsMemory: FilesystemUsage
  /** The one file system that holds both the kubelet's directories and the images. */
  readonly disk: FilesystemUsage
  /** The part of the disk's use that images take. */
  readonly imageBytes: number
}

export interface ContainerUsage {
  /** The memory of the container's processes. */
  readonly residentBytes: number
  /** `residentBytes`, plus the container's files in a tmpfs. */
  readonly workingSetBytes: number
  /** The size of the container's writable layer. */
  readonly rootfsBytes: number
  readonly logBytes: number
  /** Whether a CPU limit, the container's or its pod's, holds the container back now. */
  readonly isThrottled: boolean
}

/** Receives the kernel's notifications, which take the place of polling cAdvisor. */
export interface NodeListener {
  /** Called whenever the use of the machine's memory or disk has grown. */
  onGrowth(resource: 'memory' | 'disk'): void
  /** Called when the whole machine has run out of memory, with the OOM killer's victim. */
  onSystemOom(victim: { readonly name: string; readonly pid: number }): void
}

/**
 * Notifies the kubelet that a pod's containers or sandbox have changed, so that it syncs the pod.
 */
export interface RuntimeEvent {
  readonly podUid: string
}

/**
 * The Container Runtime Interface (CRI), with its runtime and image services: the kubelet's only
 * view of the runtime. Calls that take time return futures, which never resolve if the runtime's
 * process dies. Returned statuses are immutable.
 */
export interface Cri {
  /** The runtime's name, which prefixes container IDs, such as `containerd`. */
  readonly name: string
  readonly version: string
  /** The name of the runtime's process on the machine. */
  readonly process: string
  /** The path of the runtime's Unix socket. */
  readonly socket: string
  status(): RuntimeStatus
  /**
   * Sets the node's pod CIDR, like the CRI's `UpdateRuntimeConfig`. Dual-stack CIDRs are
   * comma-separated.
   */
  updatePodCidr(podCidr: string): void

  /** Returns the UIDs of all pods that have a sandbox or container on this node. */
  podUids(): readonly string[]
  /** Returns a pod's sandboxes and containers, oldest first. */
  pod(uid: string): PodRuntimeStatus
  runPodSandbox(config: SandboxConfig): Future<CriResult<SandboxStatus>>
  /** Kills the sandbox's remaining containers and releases its IP addresses. */
  stopPodSandbox(id: string): Future<CriResult<undefined>>
  removePodSandbox(id: string): Future<CriResult<undefined>>
  /** Changes the settings of a pod's cgroup, which a real kubelet writes itself. */
  updatePodSandbox(id: string, limits: ContainerLimits): void

  container(id: string): ContainerStatus | undefined
  createContainer(sandboxId: string, config: ContainerConfig): Future<CriResult<ContainerStatus>>
  startContainer(id: string): Future<CriResult<undefined>>
  /** Sends SIGTERM, and SIGKILL after the grace period. Resolves when the container has exited. */
  stopContainer(id: string, grace: Micros): Future<CriResult<undefined>>
  removeContainer(id: string): Future<CriResult<undefined>>
  /** Changes a running container's resource limits. The CRI's `UpdateContainerResources`. */
  updateContainer(id: string, limits: ContainerLimits): void
  /**
   * Replaces the files of a config volume in a running container. The real CRI has no such call,
   * because the kubelet writes to the mounted directory.
   */
  updateVolume(id: string, path: string, configVolume: ConfigVolumeFiles): void
  /**
   * Runs a command in a running container, like the CRI's `ExecSync`. Exit code 124 with no output
   * means a timeout.
   */
  exec(id: string, command: readonly string[], timeout: Micros): Future<ExecResult>
  /**
   * Runs a command in a running container with interactive streams. Returns an error if the command
   * cannot start.
   */
  openExec(id: string, request: ExecRequest): CriResult<ExecSession>
  /**
   * Attaches to the streams of the container's init process. The session ends with the process, but
   * closing the session doesn't kill it.
   */
  openAttach(id: string, guesses?: boolean): CriResult<ExecSession>
  /**
   * Returns the service that listens on a sandbox's port, for port forwarding and gRPC probes.
   * Undefined if nothing listens.
   */
  connectPort(sandboxId: string, port: number): PortService | undefined
  /** Returns a container's use of memory and disk. An exited container uses only the disk. */
  containerUsage(id: string): ContainerUsage
  nodeUsage(): NodeUsage
  /** Sets the listener for the machine's memory and disk, replacing any earlier listener. */
  watchNode(listener: NodeListener): void
  /** Sets the memory limit of the `kubepods` cgroup, which a real kubelet writes itself. */
  limitPodsMemory(bytes: number): void
  /** Returns the usage of the machine, its pods and their running containers. Changes nothing. */
  stats(): NodeStats
  /** Returns the retained lines of a container's log, oldest first. Undefined if it has no log. */
  logs(id: string): readonly LogLine[] | undefined
  /**
   * Sends new log lines to a follower until the container exits. Returns a function that stops
   * following.
   */
  followLogs(id: string, follower: LogFollower): () => void

  /**
   * Sends an HTTP request from the node, for the probes and lifecycle hooks of a sandbox. It follows
   * redirects to the same host.
   */
  http(sandboxId: string, request: PodHttpRequest, timeout: Micros): Future<PodHttpResult>
  /**
   * Tries a TCP connection from the node, for a sandbox's TCP probes. Resolves with Go's error
   * message, or with undefined if the port is open.
   */
  dial(sandboxId: string, to: Endpoint, timeout: Micros): Future<string | undefined>

  images(): readonly ImageStatus[]
  image(name: string): ImageStatus | undefined
  pullImage(name: string, login?: Login): Future<CriResult<ImageStatus>>
  removeImage(name: string): void

  /** Sets the listener for runtime events, replacing any earlier listener. */
  subscribe(listener: (event: RuntimeEvent) => void): void
}

/** The key of the kubelet's step that started a container, in the cause record. */
export function containerStartKey(containerId: string): string {
  return `container/${containerId}`
}

/** A local service that makes the containers' logs visible under /var/log of a file system. */
export type LogMounter = (machine: FileSystem) => void
export const logMounterName = 'log mounter'
