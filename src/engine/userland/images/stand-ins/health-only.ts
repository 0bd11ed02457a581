import { guessedGap } from '../../../std/gap'
import type { HttpRequest } from '../../net/network'
import type { Process, Program } from '../../shell/process'
import { GoFlags, type GoRoutes, reportBindError } from '../servers/go'
import { pathOf, textResponse } from '../servers/http'
import { Server, simulateStartup } from '../servers/server'
import { standInResponse } from './stand-in-page'

export interface HealthOnlyOptions {
  readonly name: string
  /** The default ports, or a function that reads them from the command line. */
  readonly ports: readonly number[] | ((flags: GoFlags) => readonly number[])
  /** The responses that are known, keyed by exact path. */
  readonly routes?: GoRoutes
  /** What the real program does and this one doesn't, as in "it doesn't …". */
  readonly omits: string
  /** The status of the response to any other path. Defaults to 200. */
  readonly defaultStatus?: number
  readonly memoryMiB?: number
  readonly startMillis?: number
}

/**
 * Creates a server of which only the ports and the health checks are known. It counts as a guess: its
 * log and its other responses name what is missing.
 */
export function healthOnlyServer(options: HealthOnlyOptions): Program {
  const { name, routes = {}, omits, defaultStatus, memoryMiB = 20, startMillis = 200 } = options
  const gap = guessedGap(
    'program',
    name,
    `Kubarium doesn't simulate ${name} or its options: it passes health checks, but doesn't ${omits}\n`,
  )
  const plain = textResponse(`# ${gap.notice}`, defaultStatus)
  const note = `This stand-in passes health checks, but doesn't ${omits}.`
  return function* (process) {
    const http = (request: HttpRequest, from: string) => {
      const path = pathOf(request)
      return (
        routes[path]?.({ request, from, path }) ??
        standInResponse(process.computer, request, { plain, note })
      )
    }
    process.computer.recordGuessedProgram?.(gap)
    yield* simulateStartup(process, memoryMiB, startMillis)
    const server = new Server(process)
    const listen = (port: number) =>
      server.listenWithCalls(port, { name, http, onMessage: () => '' })
    const portInUse = portsOf(process, options).find((port) => !listen(port))
    if (portInUse !== undefined) {
      server.close()
      return yield* reportBindError(process, portInUse)
    }
    yield* process.errors.write(gap.notice)
    server.exitOnSignal(['TERM', 'INT', 'QUIT'], 0, 100)
    return yield* server.run()
  }
}

function portsOf({ args }: Process, { ports }: HealthOnlyOptions): readonly number[] {
  // Only `--name=value` counts, because it is unknown which flags take a separate value.
  const flags = new GoFlags(args.filter((arg) => arg.includes('=')))
  return [...new Set(typeof ports === 'function' ? ports(flags) : ports)]
}
