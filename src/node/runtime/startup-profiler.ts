import { Future, type Task } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { FileSystem } from '../../userland/files/file-system'
import type { Image } from '../../userland/images/image'
import { type ContainerHost, RunningContainer } from './container'
import type { ContainerConfig, SandboxStatus } from './cri'
import { Sockets } from './sockets'
import { type StartupProfile, startsAlike } from './startup-profiles'
import type { Userland } from './userland'

/**
 * The limits on virtual time and steps for profiling a startup. Most servers start within them; one
 * that needs more gets no profile.
 */
const timeMax: Micros = seconds(5)
const stepsMax = 64

interface ProfilingRun {
  readonly config: ContainerConfig
  /** The mounts that the container accessed. With other files in them, it may start differently. */
  readonly accessedMounts: ReadonlySet<string>
  readonly start: StartupProfile | undefined
}

const noMounts: ReadonlySet<string> = new Set()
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
const profileCache = new WeakMap<Image, ProfilingRun>()

/**
 * Returns the startup profile of a container that runs its image's entrypoint, for a machine on
 * which none like it has run. The container is started once outside the simulation, with its own
 * clock and no network. Undefined if it doesn't become idle or depends on its machine.
 */
export function profileStartup(
  image: Image,
  config: ContainerConfig,
  userland: () => Userland,
): StartupProfile | undefined {
  const hasExternalMounts = config.mounts?.some((mount) => mount.hostPath ?? mount.image)
  if (config.command || config.isTask || hasExternalMounts) return undefined
  let last = profileCache.get(image)
  if (!last || !startsAlike(last.config, config, last.accessedMounts)) {
    last = runProfiling(image, config, userland)
    profileCache.set(image, last)
  }
  return last.start
}

function runProfiling(
  image: Image,
  config: ContainerConfig,
  userland: () => Userland,
): ProfilingRun {
  const host = new ProfilingHost(userland)
  const container = new RunningContainer({
    host,
    id: '',
    config,
    image,
    sandbox,
    sockets: new Sockets(),
    imageFiles: () => undefined,
    native: undefined,
    pidNamespace: undefined,
  })
  const hasStarted = container.start() === undefined
  const start = hasStarted && host.run() ? container.startupProfile : undefined
  return { config, accessedMounts: container.accessedMounts ?? noMounts, start }
}

interface ScheduledAction {
  readonly at: Micros
  readonly action: () => void
}

/**
 * A minimal container host for profiling. It provides only a clock, which jumps from one timer to
 * the next.
 */
class ProfilingHost implements ContainerHost {
  #now: Micros = 0
  #queue: ScheduledAction[] = []
  readonly machine = undefined
  readonly userland: () => Userland
  readonly logs = {
    write: () => {},
    batch: (_id: string, write: () => void) => write(),
    isFollowed: () => false,
  }
  readonly startupProfiles = { find: () => undefined, learnFrom: () => {} }
  readonly network = { request: () => new Future<never>(), otherFamily: () => undefined }
  readonly machineFiles = () => new FileSystem([], () => this.#now)
  readonly env: ContainerHost['env'] = {
    clock: {
      monotonic: () => this.#now,
      wall: () => this.#now,
      after: (delay, action) => this.#schedule(delay, action),
      sleep: (delay) => {
        const future = new Future<void>()
        this.#schedule(delay, () => future.resolve())
        return future
      },
    },
    // Constants are enough here, because a startup that uses randomness gets no profile.
    random: { next32: () => 0, below: () => 0, between: (low) => low, chance: () => false },
    spawn: (task) => runTask(task),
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
  run(): boolean {
    for (let steps = 0; steps < stepsMax; steps++) {
      const next = this.#queue.shift()
      if (!next || next.at >= timeMax) return true
      this.#now = next.at
      next.action()
    }
    return false
  }

  #schedule(delay: Micros, action: () => void): { cancel(): void } {
    const scheduled = { at: this.#now + delay, action }
    const later = this.#queue.findIndex(({ at }) => at > scheduled.at)
    this.#queue.splice(later < 0 ? this.#queue.length : later, 0, scheduled)
    return {
      cancel: () => {
        this.#queue = this.#queue.filter((other) => other !== scheduled)
      },
    }
  }
}

function runTask<T>(task: Task<T>): Future<T> {
  const result = new Future<T>()
  const step = (sent?: unknown) => {
    const { done, value } = task.next(sent)
    if (done) result.resolve(value)
    else value.onDone(step)
  }
  step()
  return result
}
