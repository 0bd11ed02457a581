import { semanticEqual } from '../../api/machinery/semantic-equal'
import type { Micros } from '../../sim/time'
import type { Image } from '../../userland/images/image'
import type { ContainerConfig, Mount } from './cri'
import type { Listener } from './sockets'

/** All that others notice of a container that begins, opens its ports and waits to be asked. */
export interface QuietStart {
  /** When it opens them, from its start on. Then it does nothing more by itself. */
  readonly after: Micros
  readonly ports: readonly Pick<Listener, 'port' | 'protocol' | 'pid'>[]
  /** Mounted folders into which it has looked. */
  readonly seen: ReadonlySet<string>
}

/** A container that began by itself, for others like it. */
export interface Example {
  readonly config: ContainerConfig
  /** Undefined as long as it has not come to rest, or if it knows which of many it is. */
  readonly startupProfile: QuietStart | undefined
}

/**
 * What the containers of a machine have shown of how they begin. A thousand servers of one Deployment
 * do the same: one does it, and the others need not until somebody looks.
 */
export class QuietStarts {
  readonly #examples = new Map<Image, Example>()
  readonly #rehearse: (image: Image, config: ContainerConfig) => QuietStart | undefined

  /** `rehearse` tells what can be known without an example. */
  constructor(rehearse: (image: Image, config: ContainerConfig) => QuietStart | undefined) {
    this.#rehearse = rehearse
  }

  find(image: Image, config: ContainerConfig): QuietStart | undefined {
    const example = this.#examples.get(image)
    const start = example?.startupProfile
    if (start && isLike(example.config, config, start.seen)) return start
    return this.#rehearse(image, config)
  }

  /** The container begins by itself: the next one may do as it did. */
  learnFrom(image: Image, example: Example): void {
    this.#examples.set(image, example)
  }
}

/** `seen`: the mounted folders of which the files count. */
export function isLike(
  one: ContainerConfig,
  other: ContainerConfig,
  seen: ReadonlySet<string>,
): boolean {
  for (const field of told) if (!semanticEqual(one[field], other[field])) return false
  return haveSameMounts(one, other, seen)
}

/** No program sees these, or `seen` names what it has seen of them. */
type Untold = 'name' | 'attempt' | 'annotations' | 'hosts' | 'mounts'
type Told = Exclude<keyof ContainerConfig, Untold>

/** All others are what a program can tell apart. */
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
