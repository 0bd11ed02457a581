import { Future, type Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { FileSystem } from '../../userland/files/file-system'
import type { Image } from '../../userland/images/image'
import { type ContainerHost, RunningContainer } from './container'
import type { ContainerConfig, SandboxStatus } from './cri'
import { isLike, type QuietStart } from './quiet-start'
import { Sockets } from './sockets'
import type { Userland } from './userland'

/**
 * The limits on virtual time and steps for profiling a startup. Most servers start within them; one
 * that needs more gets no profile.
 */
const timeMax: Micros = seconds(5)
const stepsMax = 64

interface Rehearsal {
  readonly config: ContainerConfig
  /** The mounts that the container accessed. With other files in them, it may start differently. */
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
 * Caches the latest profiling run of each image, keyed weakly by the image. Without profiling,
 * `bench fleet-300` takes 2 % more CPU time, and the trace has different events.
 */
const rehearsalCache = new WeakMap<Image, Rehearsal>()

/**
 * Returns the startup profile of a container that runs its image's entrypoint, for a machine on
 * which none like it has run. The container is started once outside the simulation, with its own
 * clock and no network. Undefined if it doesn't become idle or depends on its machine.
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

/**
 * A minimal container host for profiling. It provides only a clock, which jumps from one timer to
 * the next.
 */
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
    // Constants are enough here, because a startup that uses randomness gets no profile.
    random: { next32: () => 0, below: () => 0, between: (low) => low, chance: () => false },
    spawn: (task) => driven(task),
    note: () => {},
    // The container's real start throws the same exception, and reports it.
    reportProgramError: () => '',
  }

  constructor(userland: () => Userland) {
    this.userland = userland
  }

  /**
   * Runs the scheduled actions up to `timeMax`. Returns false if that takes `stepsMax` steps or
   * more.
   */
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
