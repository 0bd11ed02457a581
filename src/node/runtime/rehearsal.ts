import { Future, type Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { FileSystem } from '../../userland/files/file-system'
import type { Image } from '../../userland/images/image'
import { type ContainerHost, RunningContainer } from './container'
import type { ContainerConfig, SandboxStatus } from './cri'
import { isLike, type QuietStart } from './quiet-start'
import { Sockets } from './sockets'
import type { Userland } from './userland'

/** By then most servers have begun; who does more than this is no quiet one. */
const timeMax: Micros = seconds(5)
const stepsMax = 64

interface Rehearsal {
  readonly config: ContainerConfig
  /** What it has looked at: with other files there it may begin in another way. */
  readonly seen: ReadonlySet<string>
  readonly start: QuietStart | undefined
}

const nobody: ReadonlySet<string> = new Set()
const sandbox: SandboxStatus = {
  id: '',
  config: {
    uid: '',
    name: '',
    namespace: '',
    hostname: '',
    attempt: 0,
    hostNetwork: false,
    hostPorts: [],
  },
  ready: true,
  ip: '',
  createdAt: 0,
}

/**
 * Caches the latest rehearsal of each image, keyed weakly by the image. Without rehearsals, `bench
 * fleet-300` takes 2 % more CPU time, and the trace has different events.
 */
const rehearsalCache = new WeakMap<Image, Rehearsal>()

/**
 * How a container begins that runs what its image is made for, and that no machine has seen yet. It is
 * tried out once, apart from every run, where time passes at once and nobody else is there. Undefined
 * for whatever does not come to rest by itself, or depends on its place.
 */
export function rehearsedStart(
  image: Image,
  config: ContainerConfig,
  userland: () => Userland,
): QuietStart | undefined {
  const isFromElsewhere = config.mounts?.some((mount) => mount.hostPath ?? mount.image)
  if (config.command || config.isTask || isFromElsewhere) return undefined
  let last = rehearsalCache.get(image)
  if (!last || !isLike(last.config, config, last.seen)) {
    last = rehearse(image, config, userland)
    rehearsalCache.set(image, last)
  }
  return last.start
}

function rehearse(image: Image, config: ContainerConfig, userland: () => Userland): Rehearsal {
  const stage = new Stage(userland)
  const container = new RunningContainer({
    host: stage,
    id: '',
    config,
    image,
    sandbox,
    sockets: new Sockets(),
    imageFiles: () => undefined,
    native: undefined,
    pidNamespace: undefined,
  })
  const hasBegun = container.start() === undefined
  const start = hasBegun && stage.play() ? container.startupProfile : undefined
  return { config, seen: container.accessedMounts ?? nobody, start }
}

interface Scene {
  readonly at: Micros
  readonly action: () => void
}

/** A machine of which a container sees only the clock. */
class Stage implements ContainerHost {
  #now: Micros = 0
  #scenes: Scene[] = []
  readonly machine = undefined
  readonly userland: () => Userland
  readonly logs = {
    write: () => {},
    batch: (_id: string, write: () => void) => write(),
    isFollowed: () => false,
  }
  readonly startupProfiles = { find: () => undefined, learnFrom: () => {} }
  readonly network = { ask: () => new Future<never>(), otherFamily: () => undefined }
  readonly machineFiles = () => new FileSystem([], () => this.#now)
  readonly env: ContainerHost['env'] = {
    clock: {
      monotonic: () => this.#now,
      wall: () => this.#now,
      after: (delay, action) => this.#plan(delay, action),
      sleep: (delay) => {
        const future = new Future<void>()
        this.#plan(delay, () => future.resolve())
        return future
      },
    },
    // Whoever has asked for chance is no example for others.
    random: { next32: () => 0, below: () => 0, between: (low) => low, chance: () => false },
    spawn: (task) => driven(task),
    note: () => {},
    // The real start meets the same exception, and reports it.
    reportProgramError: () => '',
  }

  constructor(userland: () => Userland) {
    this.userland = userland
  }

  /** True when nothing is left to do. */
  play(): boolean {
    for (let steps = 0; steps < stepsMax; steps++) {
      const next = this.#scenes.shift()
      if (!next || next.at >= timeMax) return true
      this.#now = next.at
      next.action()
    }
    return false
  }

  #plan(delay: Micros, action: () => void): { cancel(): void } {
    const scene = { at: this.#now + delay, action }
    const later = this.#scenes.findIndex(({ at }) => at > scene.at)
    this.#scenes.splice(later < 0 ? this.#scenes.length : later, 0, scene)
    return {
      cancel: () => {
        this.#scenes = this.#scenes.filter((other) => other !== scene)
      },
    }
  }
}

function driven<T>(task: Task<T>): Future<T> {
  const result = new Future<T>()
  const step = (sent?: unknown) => {
    const { done, value } = task.next(sent)
    if (done) result.resolve(value)
    else value.onDone(step)
  }
  step()
  return result
}
