import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Bytes } from '../../userland/files/bytes'
import type { PortService } from '../../userland/net/network'

/** The name under which a runtime, whichever it is, publishes its socket on a machine. */
export const criServiceName = 'cri'

/** Below this line `/etc/hosts` has the `hostAliases` of the pod. */
export const aliasesBegin = '# Entries added by HostAliases.'

/** A failed call carries the runtime's own message. */
export type CriResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: string }

export interface SandboxConfig {
  readonly uid: string
  readonly name: string
  readonly namespace: string
  readonly labels?: { readonly [name: string]: string }
  readonly attempt: number
  readonly hostname: string
  readonly hostNetwork: boolean
  /** Its containers see each other's processes. */
  readonly sharesProcesses?: boolean
  /** Which low-level runtime runs the pod; empty or absent for the default. */
  readonly handler?: string
  /** The text of `/etc/resolv.conf`. */
  readonly resolver?: string
  /** Ports of the machine that lead into this sandbox. */
  readonly hostPorts: readonly HostPort[]
}

export interface HostPort {
  readonly hostPort: number
  readonly containerPort: number
  /** The machine's address that it is taken at; missing: all. */
  readonly hostIp?: string
  /** Missing: TCP. */
  readonly protocol?: 'udp' | 'sctp'
}

export interface SandboxStatus {
  readonly id: string
  readonly config: SandboxConfig
  readonly ready: boolean
  /** Empty when the sandbox has ended. */
  readonly ip: string
  /** The address of the other family, where nodes have both. */
  readonly secondIp?: string
  /** Wall clock, microseconds. */
  readonly createdAt: Micros
}

/** Files that the kubelet gives out: nobody in a container can write there. */
export interface GivenFiles {
  /** By their paths in the folder. */
  readonly files: { readonly [path: string]: Bytes }
  /** Of those that `modes` does not name; 0o644 when absent. */
  readonly mode?: number
  readonly modes?: { readonly [path: string]: number }
  /** Who may read them beside their owner. */
  readonly group?: number
}

export interface Mount {
  /** Absolute, without a slash at its end. */
  readonly path: string
  readonly readOnly: boolean
  /** The folder or file of the machine that is seen there. */
  readonly hostPath?: string
  /** Or what is given out. */
  readonly given?: GivenFiles
  /** Or the files of an image, as the pod spells its name. */
  readonly image?: string
  /** What is seen of the two; all when absent. */
  readonly part?: string
}

/** Whom a container belongs to, as far as the pod says it. */
export interface ContainerUser {
  readonly uid?: number
  readonly gid?: number
  readonly groups: readonly number[]
}

/** What a container may take; absent where nothing is said. */
export interface ContainerLimits {
  readonly memoryLimitBytes?: number | undefined
  readonly cpuLimitMillis?: number | undefined
  readonly cpuRequestMillis?: number | undefined
}

export interface ContainerConfig extends ContainerLimits {
  readonly name: string
  /** As the pod spells it. */
  readonly image: string
  /** Counts from 0: the kubelet's restart count. */
  readonly attempt: number
  readonly command?: readonly string[]
  readonly args?: readonly string[]
  readonly env: { readonly [name: string]: string }
  readonly ports: readonly { readonly containerPort: number; readonly protocol?: string }[]
  /** The text of `/etc/hosts`. */
  readonly hosts?: string
  /** Its input stays open, though nobody may write to it; or it has a terminal. */
  readonly stdin?: boolean
  /** Whoever is attached first ends its input when leaving. */
  readonly stdinOnce?: boolean
  readonly tty?: boolean
  readonly workingDir?: string
  readonly stopSignal?: string
  /** The id of the container whose processes it sees, and is one of. */
  readonly target?: string
  readonly user?: ContainerUser
  readonly privileged?: boolean
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] }
  readonly noNewPrivileges?: boolean
  readonly seccomp?: boolean
  readonly sysctls?: { readonly [name: string]: string }
  /** Nothing but what is mounted can be written to. */
  readonly readOnlyRoot?: boolean
  readonly mounts?: readonly Mount[]
  /** Its end is waited for: an init container, or one that is not always started again. */
  readonly isTask?: boolean
  /** A file whose text the runtime keeps after the end. */
  readonly terminationLog?: string
  /** What the kubelet wants to find again: annotations of the real CRI. */
  readonly annotations: { readonly [key: string]: string }
}

export type ContainerStateName = 'created' | 'running' | 'exited'

export interface ContainerStatus {
  readonly id: string
  readonly sandboxId: string
  readonly podUid: string
  readonly config: ContainerConfig
  readonly state: ContainerStateName
  /** Wall clock, microseconds; 0 when it has not happened. */
  readonly createdAt: Micros
  readonly startedAt: Micros
  readonly finishedAt: Micros
  readonly exitCode: number
  /** `Completed`, `Error`, `OOMKilled`, `StartError`, `Unknown`; empty before the end. */
  readonly reason: string
  readonly message: string
  /** What the container left in its termination log. */
  readonly terminationLog?: string
  /** The image's full name, and its digest reference. */
  readonly imageName: string
  readonly imageId: string
  /** True when no program of this image is known and a generic server runs in its place. */
  readonly generic: boolean
}

export interface PodRuntimeStatus {
  readonly sandboxes: readonly SandboxStatus[]
  readonly containers: readonly ContainerStatus[]
}

export interface ImageStatus {
  /** `docker.io/library/nginx:1.27`: every name this image was pulled by. */
  readonly names: readonly string[]
  /** `docker.io/library/nginx@sha256:…`. */
  readonly id: string
  readonly sizeBytes: number
  /** Who its programs run as: a number or a name; root when absent. */
  readonly user?: string
}

export interface ExecResult {
  readonly exitCode: number
  readonly output: string
  /** Why the command could not be started. */
  readonly error?: string
}

export interface ExecRequest {
  readonly command: readonly string[]
  /** Without it the command finds its input at the end. */
  readonly stdin: boolean
  readonly tty: boolean
}

/** A command that runs in a container, as its client holds it. */
export interface ExecSession {
  write(bytes: Bytes): void
  closeInput(): void
  resize(columns: number, rows: number): void
  /** Makes the command wait at its next write, or lets it continue. */
  setPaused(isPaused: boolean): void
  readonly exited: Future<number>
  /** To be set at once: what was written before is given to the first who listens. */
  onOutput: ((stream: 'stdout' | 'stderr', bytes: Bytes) => void) | undefined
  /** The client is gone. */
  kill(): void
}

/** One line of a container's log, or the beginning of one. */
export interface LogLine {
  /** Wall clock, microseconds. */
  readonly at: Micros
  readonly text: string
  /** It has not ended: the next one goes on, if there is one. */
  readonly isPartial?: true
}

/** Hears each line of a container, and once that it has ended. */
export interface LogFollower {
  /** Receives the lines of one write together. */
  lines(lines: readonly LogLine[]): void
  end(): void
}

export interface PodHttpRequest {
  readonly method: string
  readonly path: string
  /** Their names in small letters, with `host`. */
  readonly headers: { readonly [name: string]: string }
  /** Where it goes if not to the sandbox itself. */
  readonly address?: string
}

/** `refused`: nothing listens; `timeout`: no answer in time. */
export type PodHttpResult =
  | { readonly ok: true; readonly status: number; readonly body: string }
  | { readonly ok: false; readonly error: 'refused' | 'timeout' }

export interface RuntimeStatus {
  readonly networkReady: boolean
  readonly networkReason: string
  readonly networkMessage: string
}

/** Something changed in a pod's containers or sandbox; the kubelet looks again. */
export interface RuntimeEvent {
  readonly podUid: string
}

/**
 * The container runtime interface: all that a kubelet knows of the runtime. Answers that take time
 * are futures; when the runtime's process dies they never come. Snapshots are read-only.
 */
export interface Cri {
  /** As the ids of its containers begin: `containerd`. */
  readonly name: string
  readonly version: string
  /** What it is called among the machine's processes. */
  readonly process: string
  status(): RuntimeStatus
  /** The node's pod range, as the kubelet learned it; with a comma between those of two families. */
  updatePodCidr(podCidr: string): void

  /** Uids of the pods of which anything is left here. */
  podUids(): readonly string[]
  /** What a pod has here, oldest first. */
  pod(uid: string): PodRuntimeStatus
  runPodSandbox(config: SandboxConfig): Future<CriResult<SandboxStatus>>
  /** Kills what still runs in it and gives its address back. */
  stopPodSandbox(id: string): Future<CriResult<undefined>>
  removePodSandbox(id: string): Future<CriResult<undefined>>

  container(id: string): ContainerStatus | undefined
  createContainer(sandboxId: string, config: ContainerConfig): Future<CriResult<ContainerStatus>>
  startContainer(id: string): Future<CriResult<undefined>>
  /** SIGTERM, and SIGKILL after the grace; resolves when the container has exited. */
  stopContainer(id: string, grace: Micros): Future<CriResult<undefined>>
  removeContainer(id: string): Future<CriResult<undefined>>
  /** A running container may take more, or less. */
  updateContainer(id: string, limits: ContainerLimits): void
  /** A mounted folder has other files now. */
  renewFolder(id: string, path: string, given: GivenFiles): void
  /** Runs a command in a running container. Exit code 124 with no output stands for a time-out. */
  exec(id: string, command: readonly string[], timeout: Micros): Future<ExecResult>
  /** The same for somebody who listens and types. A command that cannot start is an error. */
  openExec(id: string, request: ExecRequest): CriResult<ExecSession>
  /** The first process's own streams; its end is the session's, not the other way round. */
  openAttach(id: string): CriResult<ExecSession>
  /** What listens at a port of a sandbox, for whoever is let in from outside; undefined: nothing. */
  connectPort(sandboxId: string, port: number): PortService | undefined
  /** What a running container has written into its own layer. */
  writtenBytes(id: string): number
  /** What a container wrote and is still kept, oldest first; undefined when there is no log. */
  logs(id: string): readonly LogLine[] | undefined
  /** Lines from now on, until the container ends. Returns the way to stop. */
  followLogs(id: string, follower: LogFollower): () => void

  /** HTTP and TCP into a sandbox's network from its own node: the way of probes. */
  http(
    sandboxId: string,
    port: number,
    request: PodHttpRequest,
    timeout: Micros,
  ): Future<PodHttpResult>
  connect(sandboxId: string, port: number): 'open' | 'refused'

  images(): readonly ImageStatus[]
  image(name: string): ImageStatus | undefined
  pullImage(name: string): Future<CriResult<ImageStatus>>
  removeImage(name: string): void

  /** One listener: the last one counts. */
  subscribe(listener: (event: RuntimeEvent) => void): void
}
