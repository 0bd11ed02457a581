import type { ProcessEnv, ProcessFactory, ProcessHandle } from '../../sim/process'
import type { Future } from '../../sim/task'
import type { UserFiles } from '../../userland/files/file-system'
import type { Network } from '../../userland/net/network'
import type { LineText } from './container-logs'
import type { ContainerConfig, SandboxConfig } from './cri'

export type { LineText }

/** What a program that works with the API finds in its container. */
export interface PodPlace {
  readonly pod: SandboxConfig
  readonly container: ContainerConfig
  /** What follows its name. */
  readonly args: readonly string[]
  readonly network: Network
  readonly files: UserFiles
  /** Writes a line to the container's log. */
  print(line: LineText): void
}

/** A program of an image that is a real process: it lists and watches, and lives in its pod's network. */
export interface PodProgram {
  /** The file that starts it: `/nginx-ingress-controller`. */
  readonly path: string
  start(place: PodPlace): ProcessFactory
}

/** Only hands on signals to what it starts. */
const starter = /^(\/\S*\/)?(dumb-init|tini)$|^--$/
const exitKilled = 137

/** What follows the program's name; undefined when a container begins with something else. */
export function argsFor(
  { path }: PodProgram,
  argv: readonly string[],
): readonly string[] | undefined {
  const at = argv.findIndex((word) => !starter.test(word))
  return argv[at] === path ? argv.slice(at + 1) : undefined
}

/** Such a program while it runs. It ends with the process that holds the machine's containers. */
export class PodProcess {
  readonly #process: ProcessHandle

  /** `onCrash` receives an exception of the program, before the process ends. */
  constructor(
    env: ProcessEnv,
    program: PodProgram,
    place: PodPlace,
    onCrash: (error: unknown) => void,
  ) {
    const { path } = program
    const { host, self } = env
    const name = path.slice(path.lastIndexOf('/') + 1)
    let free = name
    for (let count = 2; host.process(free)?.status === 'running'; count++) free = `${name}-${count}`
    const holder = host.process(self.process)
    this.#process = host.start(free, (own) => {
      if (holder) own.whenDone(holder.exited, () => own.exit(exitKilled))
      const crash = (error: unknown) => {
        onCrash(error)
        own.exit(exitKilled)
      }
      own.onUncaught(crash)
      try {
        return program.start(place)(own)
      } catch (error) {
        return { start: () => crash(error) }
      }
    })
  }

  get exited(): Future<number> {
    return this.#process.exited
  }

  terminate(): void {
    this.#process.terminate()
  }

  kill(): void {
    if (this.#process.status === 'running') this.#process.kill()
  }
}
