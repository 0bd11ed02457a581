import type { ProcessEnv, ProcessFactory, ProcessHandle } from '../../sim/process'
import type { Future } from '../../sim/task'
import type { UserFiles } from '../../userland/files/file-system'
import type { SocketNetwork } from '../../userland/net/network'
import { formatComponentLine } from './component-log'
import type { LineText } from './container-logs'
import type { ContainerConfig, SandboxConfig } from './cri'
import type { ContainerCpu } from './resources/container-cpu'
import type { MemoryCgroup } from './resources/memory-cgroup'

export type { LineText }

/**
 * The parts of its container that a native pod program receives: config, arguments, network, files,
 * cgroups and log.
 */
export interface PodProgramContext {
  readonly pod: SandboxConfig
  readonly container: ContainerConfig
  /** The command-line arguments after the program's name. */
  readonly args: readonly string[]
  readonly network: SocketNetwork
  readonly files: UserFiles
  readonly cpu: Pick<ContainerCpu, 'serve'>
  readonly memory: Pick<MemoryCgroup, 'charge' | 'kill'>
  /** Writes a line to the container's log. */
  print(line: LineText): void
}

/**
 * A program of an image that runs as a simulation kernel process, such as CoreDNS. It can list and
 * watch API objects, and uses its pod's network.
 */
export interface PodProgram {
  /** The path of the program's executable in the image, such as `/nginx-ingress-controller`. */
  readonly path: string
  /**
   * Whether the process's `program.output` notes go to the container's log. Informers, work queues
   * and leader elections report their errors that way.
   */
  readonly logsNotes?: boolean
  start(context: PodProgramContext): ProcessFactory
}

/**
 * Matches an init wrapper such as `dumb-init --`, which only forwards signals to the program that
 * it starts.
 */
const initWrapper = /^(\/\S*\/)?(dumb-init|tini)$|^--$/
const exitKilled = 137

/**
 * Returns the arguments after the program's path. Undefined if the container's command starts
 * another program.
 */
export function argsFor(
  { path }: PodProgram,
  argv: readonly string[],
): readonly string[] | undefined {
  const index = argv.findIndex((arg) => !initWrapper.test(arg))
  return argv[index] === path ? argv.slice(index + 1) : undefined
}

/** Returns a free name for a further process of a program, such as `coredns-2`. */
export function numberedName({ host }: ProcessEnv, name: string): string {
  let count = 2
  while (host.process(`${name}-${count}`)?.status === 'running') count++
  return `${name}-${count}`
}

/** A running `PodProgram`. It is killed when the shim exits. */
export class PodProcess {
  readonly #process: ProcessHandle

  /** `onCrash` receives an uncaught exception of the program before its process exits. */
  constructor(
    env: ProcessEnv,
    program: PodProgram,
    context: PodProgramContext,
    onCrash: (error: unknown) => void,
  ) {
    const { path } = program
    const { host, self } = env
    const name = path.slice(path.lastIndexOf('/') + 1)
    const uniqueName = host.process(name)?.status === 'running' ? numberedName(env, name) : name
    const shimProcess = host.process(self.process)
    const factory: ProcessFactory = (processEnv) => {
      if (shimProcess) processEnv.whenDone(shimProcess.exited, () => processEnv.exit(exitKilled))
      const crash = (error: unknown) => {
        onCrash(error)
        processEnv.exit(exitKilled)
      }
      processEnv.onUncaught(crash)
      try {
        return program.start(context)(processEnv)
      } catch (error) {
        return { start: () => crash(error) }
      }
    }
    this.#process = host.start(uniqueName, factory, (kind, detail) => {
      if (program.logsNotes && kind === 'program.output')
        context.print(formatComponentLine(name, env.clock.wall(), kind, detail))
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
