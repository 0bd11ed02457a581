import { majorMinor } from '../../api/machinery/releases'
import { fullImageName, type ImageName, repositoryOf } from './images/image-name'
import type { PullFailure } from './images/registry'

/**
 * The names and error messages that differ between containerd, CRI-O and Docker (cri-dockerd). All
 * three share one implementation.
 */
export interface RuntimeKind {
  /** The runtime's name in the node status and in container IDs, as in `containerd://…`. */
  readonly name: 'containerd' | 'cri-o' | 'docker'
  readonly version: string
  /** The name of the runtime's process on the machine. */
  readonly process: string
  /** The command line of the runtime's systemd unit. */
  readonly command: string
  /** Returns the command line of the process that is the parent of a pod's containers. */
  monitorCommand(sandboxId: string): string
  /** The path of the runtime's CRI socket. */
  readonly socket: string
  /** Formats an image's name or digest reference for a container's status. */
  formatImage(name: string): string
  pullError(name: ImageName, failure: PullFailure): string
  /**
   * Formats the error for a command that cannot start, if the runtime detects that on create.
   * Undefined if it only does so on start.
   */
  readonly createError?: (reason: string) => string
  startError(id: string, reason: string): StartFailure
  /**
   * Formats the error for an exec that cannot start. `id` is the exec's ID, not the container's.
   */
  execError(id: string, reason: string): string
}

export interface StartFailure {
  readonly exitCode: number
  readonly reason: string
  readonly message: string
}

/** runc needs at least this much memory to set a container up. */
export const runcMemoryBytesMin = 2 ** 20
export const initOomError = 'container init was OOM-killed (memory limit too low?)'

const runcCreate = (reason: string): string =>
  'failed to create shim task: OCI runtime create failed: runc create failed: ' +
  `unable to start container process: ${reason === initOomError ? '' : 'error during container init: '}${reason}`
const runcExec = 'OCI runtime exec failed: exec failed: unable to start container process:'
const unknown = 'rpc error: code = Unknown desc ='

const shimCommand = (namespace: string) => (id: string) =>
  `/usr/bin/containerd-shim-runc-v2 -namespace ${namespace} -id ${id} -address /run/containerd/containerd.sock`

const containerd: RuntimeKind = {
  name: 'containerd',
  version: '2.2.0',
  process: 'containerd',
  command: '/usr/bin/containerd',
  monitorCommand: shimCommand('k8s.io'),
  socket: '/run/containerd/containerd.sock',
  formatImage: (name) => name,
  pullError: (name, { kind, why }) => {
    const full = fullImageName(name)
    const step = kind === 'rate-limited' ? 'copy' : 'resolve image'
    const text = `failed to pull and unpack image "${full}": failed to ${step}: ${why}`
    // The message includes the gRPC code unless it is `Unknown`, and only a missing image has
    // another code.
    return kind === 'absent' ? `rpc error: code = NotFound desc = ${text}` : text
  },
  startError: (_, reason) => ({
    exitCode: 128,
    reason: 'StartError',
    message: `failed to create containerd task: ${runcCreate(reason)}`,
  }),
  execError: (id, reason) =>
    `${unknown} failed to exec in container: failed to start exec "${id}": ${runcExec} ${reason}`,
}

const crio: RuntimeKind = {
  name: 'cri-o',
  version: `${majorMinor}.0`,
  process: 'crio',
  command: '/usr/bin/crio',
  monitorCommand: (id) => `/usr/libexec/crio/conmon -c ${id} -r /usr/libexec/crio/crun`,
  socket: '/var/run/crio/crio.sock',
  formatImage: (name) => name,
  pullError: (name, { kind, why, response }) => {
    const source = `initializing source docker://${familiar(fullImageName(name))}:`
    if (kind === 'unreachable' || kind === 'down')
      return `${source} pinging container registry ${name.host}: ${response ?? why}`
    const reason =
      kind === 'absent' ? 'manifest unknown' : 'requested access to the resource is denied'
    const tag = name.tag || name.digest
    return `${source} reading manifest ${tag} in ${repositoryOf(name)}: ${response ?? reason}`
  },
  createError: (reason) => `container create failed: ${crunMessage(reason)}`,
  startError: (_, reason) => ({
    exitCode: 128,
    reason: 'StartError',
    message: crunMessage(reason),
  }),
  execError: (_, reason) =>
    `${unknown} command error: ${crunMessage(reason)}, stdout: , stderr: , exit code -1`,
}

const daemon = 'Error response from daemon:'

const docker: RuntimeKind = {
  name: 'docker',
  version: '29.1.3',
  process: 'cri-dockerd',
  command: '/usr/bin/cri-dockerd --container-runtime-endpoint fd://',
  monitorCommand: shimCommand('moby'),
  socket: '/var/run/cri-dockerd.sock',
  formatImage: (name) =>
    name.includes('@') ? `docker-pullable://${familiar(name)}` : familiar(name),
  pullError: (name, { kind, why, response }) => {
    const repository = familiar(repositoryOf(name))
    if (kind === 'unreachable' || response) return `${daemon} ${response ?? why}`
    if (kind === 'absent') {
      const full = familiar(fullImageName(name))
      return `${daemon} manifest for ${full} not found: manifest unknown: manifest unknown`
    }
    const login = "repository does not exist or may require 'docker login'"
    const denied = 'denied: requested access to the resource is denied'
    return `${daemon} pull access denied for ${repository}, ${login}: ${denied}`
  },
  startError: (id, reason) => ({
    exitCode: /not found|no such file/.test(reason) ? 127 : 126,
    reason: 'ContainerCannotRun',
    message: `failed to start container "${id}": ${daemon} failed to create task for container: ${runcCreate(reason)}: unknown`,
  }),
  execError: (_, reason) => `${unknown} ${runcExec} ${reason}: unknown`,
}

export const runtimeKinds = { containerd, 'cri-o': crio, docker } as const

/** Shortens an image name to Docker's familiar form, without `docker.io/` and `library/`. */
const familiar = (name: string): string => name.replace(/^docker\.io\/(library\/)?/, '')

/** Translates runc's error message into that of crun, which CRI-O uses. */
function crunMessage(reason: string): string {
  const missing = /^exec: "(.*)": (executable file not found in \$PATH|stat .*)$/.exec(reason)
  if (!missing) return reason
  return `executable file \`${missing[1]}\` not found in $PATH: No such file or directory`
}

interface HasProcesses<T> {
  process(name: string): T | undefined
}

/** Returns the process of whichever container runtime a machine has. Undefined if it has none. */
export function runtimeProcess<T>(machine: HasProcesses<T>): T | undefined {
  for (const { process } of Object.values(runtimeKinds)) {
    const found = machine.process(process)
    if (found) return found
  }
  return undefined
}
