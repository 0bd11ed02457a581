import { semanticEqual } from '../../api/machinery/semantic-equal'
import type { Micros } from '../../sim/time'
import type { Image } from '../../userland/images/image'
import type { ContainerConfig, Mount } from './cri'
import type { Listener } from './sockets'

/**
 * The externally visible effects of starting a server that opens its ports and then only waits for
 * requests.
 */
export interface QuietStart {
  /** The delay from the container's start until it opens its ports. After that it is idle. */
  readonly after: Micros
  readonly ports: readonly Pick<Listener, 'port' | 'protocol' | 'pid'>[]
  /** The container-specific mounts that the server accessed while starting. */
  readonly seen: ReadonlySet<string>
}

/** A container that ran its startup, and whose profile identical containers can reuse. */
export interface Example {
  readonly config: ContainerConfig
  /**
   * The container's startup profile. Undefined until it is idle, or if it read anything
   * pod-specific such as its hostname.
   */
  readonly startupProfile: QuietStart | undefined
}

/**
 * The startup profiles of one machine, from the latest container that ran each image. The replicas
 * of a Deployment start identically, so one runs its startup and the others defer theirs until
 * something needs their programs.
 */
export class QuietStarts {
  readonly #examples = new Map<Image, Example>()
  readonly #rehearse: (image: Image, config: ContainerConfig) => QuietStart | undefined

  /** `profile` computes a startup profile when no matching container has run on this machine. */
  constructor(rehearse: (image: Image, config: ContainerConfig) => QuietStart | undefined) {
    this.#rehearse = rehearse
  }

  find(image: Image, config: ContainerConfig): QuietStart | undefined {
    const example = this.#examples.get(image)
    const start = example?.startupProfile
    if (start && isLike(example.config, config, start.seen)) return start
    return this.#rehearse(image, config)
  }

  /**
   * Records a container that runs its own startup, so that the next one of this image can reuse its
   * profile.
   */
  learnFrom(image: Image, example: Example): void {
    this.#examples.set(image, example)
  }
}

/**
 * Whether two container configs are indistinguishable to a program. The files of a config volume
 * count only if it is among the accessed mounts.
 */
export function isLike(
  one: ContainerConfig,
  other: ContainerConfig,
  seen: ReadonlySet<string>,
): boolean {
  for (const field of told) if (!semanticEqual(one[field], other[field])) return false
  return haveSameMounts(one, other, seen)
}

/**
 * The config fields that are not compared directly: either no program sees them, or they matter
 * only if the program accessed them.
 */
type Untold = 'name' | 'attempt' | 'annotations' | 'hosts' | 'mounts'
type Told = Exclude<keyof ContainerConfig, Untold>

/**
 * The config fields that a program can observe. The mapped type forces a decision for each new
 * field.
 */
const toldFields: { readonly [field in Told]: true } = {
  image: true,
  command: true,
  args: true,
  env: true,
  ports: true,
  isTask: true,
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
  sysctls: true,
  readOnlyRoot: true,
  memoryLimitBytes: true,
  cpuLimitMillis: true,
  cpuRequestMillis: true,
}
const told = Object.keys(toldFields) as Told[]

function haveSameMounts(
  { mounts = [] }: ContainerConfig,
  other: ContainerConfig,
  seen: ReadonlySet<string>,
): boolean {
  const others = other.mounts ?? []
  const isSame = (a: Mount, b: Mount | undefined) =>
    a.path === b?.path &&
    a.part === b.part &&
    a.readOnly === b.readOnly &&
    a.hostPath === b.hostPath &&
    a.image === b.image &&
    (!seen.has(a.path) || semanticEqual(a.given, b.given))
  return mounts.length === others.length && mounts.every((mount, i) => isSame(mount, others[i]))
}
