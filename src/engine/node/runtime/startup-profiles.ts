import { semanticEqual } from '../../api/machinery/semantic-equal'
import type { Micros } from '../../sim/time'
import type { Gap } from '../../std/gap'
import type { Image } from '../../userland/images/image'
import type { ContainerConfig, ContainerMount } from './cri'
import type { Listener } from './network/sockets'

/**
 * The externally visible effects of starting a server that opens its ports and then only waits for
 * requests.
 */
export interface StartupProfile {
  /** The delay from the container's start until it opens its ports. After that it is idle. */
  readonly after: Micros
  readonly ports: readonly Pick<Listener, 'port' | 'protocol' | 'pid'>[]
  /** The memory that the server allocated while starting. */
  readonly allocatedBytes: number
  /** The container-specific mounts that the server accessed while starting. */
  readonly accessedMounts: ReadonlySet<string>
  /** The gaps that the server reached while starting. */
  readonly gaps: readonly Gap[]
}

/** A container that ran its startup, and whose profile identical containers can reuse. */
export interface ProfileSource {
  readonly config: ContainerConfig
  /**
   * The container's startup profile. Undefined until it is idle, or if it read anything
   * pod-specific such as its hostname.
   */
  readonly startupProfile: StartupProfile | undefined
}

/**
 * The startup profiles of one machine, from the latest container that ran each image. The replicas
 * of a Deployment start identically, so one runs its startup and the others defer theirs until
 * something needs their programs.
 */
export class StartupProfiles {
  /** `config` is the one that the source started with, before any resize. */
  readonly #sources = new Map<Image, { source: ProfileSource; config: ContainerConfig }>()

  find(image: Image, config: ContainerConfig): StartupProfile | undefined {
    const found = this.#sources.get(image)
    const learned = found?.source.startupProfile
    return learned && startsAlike(found.config, config, learned.accessedMounts)
      ? learned
      : undefined
  }

  /**
   * Records a container that runs its own startup, so that the next one of this image can reuse its
   * profile.
   */
  learnFrom(image: Image, source: ProfileSource): void {
    this.#sources.set(image, { source, config: source.config })
  }
}

/**
 * Whether two container configs are indistinguishable to a program. The files of a config volume
 * count only if it is among the accessed mounts.
 */
function startsAlike(
  one: ContainerConfig,
  other: ContainerConfig,
  accessedMounts: ReadonlySet<string>,
): boolean {
  for (const field of observableFields) if (!semanticEqual(one[field], other[field])) return false
  return haveSameMounts(one, other, accessedMounts)
}

/**
 * The config fields that are not compared directly: either no program sees them, or they matter
 * only if the program accessed them.
 */
type IgnoredField = 'name' | 'attempt' | 'annotations' | 'hosts' | 'mounts'
type ObservableField = Exclude<keyof ContainerConfig, IgnoredField>

/**
 * The config fields that a program can observe. The mapped type forces a decision for each new
 * field.
 */
const observableFieldSet: { readonly [field in ObservableField]: true } = {
  image: true,
  command: true,
  args: true,
  env: true,
  ports: true,
  isTask: true,
  isBatch: true,
  servicePorts: true,
  callScope: true,
  terminationLog: true,
  stdin: true,
  stdinOnce: true,
  tty: true,
  workingDir: true,
  stopSignal: true,
  target: true,
  user: true,
  privileged: true,
  capabilities: true,
  noNewPrivileges: true,
  seccomp: true,
  seccompProfilePath: true,
  appArmorProfile: true,
  sysctls: true,
  readOnlyRoot: true,
  oomScoreAdj: true,
  memoryLimitBytes: true,
  cpuLimitMillis: true,
  cpuRequestMillis: true,
}
const observableFields = Object.keys(observableFieldSet) as ObservableField[]

function haveSameMounts(
  { mounts = [] }: ContainerConfig,
  other: ContainerConfig,
  accessedMounts: ReadonlySet<string>,
): boolean {
  const others = other.mounts ?? []
  const isSame = (a: ContainerMount, b: ContainerMount | undefined) =>
    a.path === b?.path &&
    a.subPath === b.subPath &&
    a.readOnly === b.readOnly &&
    a.hostPath === b.hostPath &&
    a.image === b.image &&
    (!accessedMounts.has(a.path) || semanticEqual(a.configVolume, b.configVolume))
  return mounts.length === others.length && mounts.every((mount, i) => isSame(mount, others[i]))
}
