import { ignoredGap } from '../../../std/gap'
import { boundAddress } from '../../net/bind-address'
import type { PortService } from '../../net/network'
import type { Process, Program } from '../../shell/process'
import { bindsLoopback } from '../servers/bind-options'
import { recordPlaceholder } from '../servers/gaps'
import { reportBindError } from '../servers/go'
import { goNotFound } from '../servers/http'
import { Server, simulateStartup, simulateWork } from '../servers/server'
import { runUnknownProgram } from './guess'

type Handlers = Omit<PortService, 'name'>

export interface PlainServerOptions {
  readonly name: string
  readonly ports: readonly number[]
  readonly memoryMiB?: number
  readonly startMillis?: number
  /** Additional CPU time for the startup, which delays it only under a CPU limit. */
  readonly startCpuMillis?: number
  /** The message that the server writes to stderr once it is listening. */
  readonly started?: string
  /**
   * The files that the server requires, each with the error that it prints if the file is missing.
   */
  readonly requiredFiles?: readonly (readonly [path: string, text: string])[]
  /**
   * The environment variables that the server requires, each with the error that it prints if the
   * variable is unset.
   */
  readonly requiredVariables?: readonly (readonly [name: string, text: string])[]
  /** The configuration file that decides what the real server does, and that this one doesn't read. */
  readonly ignoredConfig?: string
  /** The exit code after a termination signal. Defaults to 0. */
  readonly exitCode?: number
  /**
   * Creates the handlers for the server's ports. By default the server accepts connections and
   * has no HTTP routes.
   */
  readonly service?: (process: Process) => Handlers
}

/** Whether a server's program is run with another subcommand, as in `vault status`. */
function isClient({ args, computer, pid }: Process, ports: readonly number[]): boolean {
  const isServing = computer.network.sockets.some(
    (socket) => ports.includes(socket.port) && socket.pid !== pid,
  )
  const hasSubcommand = /^[a-z]/.test(args[1] ?? '')
  return hasSubcommand && (isServing || computer.declared?.isBatch === true)
}

/** Returns a server's memory use, which a smaller heap can reduce to half of the usual amount. */
function fitToLimit({ computer }: Process, usualMiB: number): number {
  const limitMiB = (computer.hardware?.limits?.memoryBytes ?? Number.POSITIVE_INFINITY) / 2 ** 20
  return Math.min(usualMiB, Math.ceil(Math.max(usualMiB / 2, limitMiB * 0.9)))
}

/** Wraps handlers, so that an exec probe doesn't fail for what their responses lack. */
function asPlaceholder({ computer }: Process, service: Handlers): Handlers {
  const noting =
    <Args extends unknown[], Response>(handle: (...args: Args) => Response) =>
    (...args: Args): Response => {
      computer.fallback?.notePlaceholderResponse()
      return handle(...args)
    }
  const { http, onMessage = () => '' } = service
  return {
    ...service,
    ...(http && { http: noting(http) }),
    onMessage: noting((message, from) => {
      recordPlaceholder(computer)
      return onMessage(message, from)
    }),
  }
}

/**
 * Creates a placeholder server that is defined only by its ports, its messages and its startup
 * requirements.
 */
export function plainServer(options: PlainServerOptions): Program {
  const {
    name,
    ports,
    memoryMiB = 20,
    startMillis = 200,
    started,
    requiredFiles = [],
    requiredVariables = [],
  } = options
  return function* (process) {
    const { files, variables } = process
    if (isClient(process, ports)) return yield* runUnknownProgram(process)
    yield* simulateStartup(process, fitToLimit(process, memoryMiB), startMillis)
    yield* simulateWork(process, 0, options.startCpuMillis)
    const missing =
      requiredFiles.find(([path]) => !files.exists(path)) ??
      requiredVariables.find(
        ([variable]) => !variables.get(variable) && !variables.get(`${variable}_FILE`),
      )
    if (missing) {
      yield* process.errors.write(missing[1])
      return 1
    }
    if (options.ignoredConfig) {
      process.computer.recordGap(ignoredGap('operand', options.ignoredConfig))
    }
    const server = new Server(process)
    const service = asPlaceholder(
      process,
      options.service?.(process) ?? { http: () => goNotFound, onMessage: () => '' },
    )
    for (const port of ports) {
      // The arguments aren't simulated, and may have moved the port or turned it off.
      const isPreemptible = process.args.length > 1
      if (server.listenWithCalls(port, { name, isPreemptible, ...service }) || isPreemptible)
        continue
      server.close()
      return yield* reportBindError(process, port)
    }
    const host = (_: string, port: string) => boundAddress(bindsLoopback(process, Number(port)))
    if (started) yield* process.errors.write(started.replace(/0\.0\.0\.0(?=:(\d+))/g, host))
    server.exitOnSignal(['TERM', 'INT', 'QUIT', 'USR1'], options.exitCode ?? 0, 100)
    return yield* server.run()
  }
}
