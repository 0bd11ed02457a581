import { type Task, wait } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process, Program } from '../../shell/process'
import { pathOf, textResponse } from '../servers/http'
import { Server } from '../servers/server'
import { startCalls } from './calls'
import { standInResponse } from './stand-in-page'

/** The user's description of how an unknown image behaves, from the `describeImage` lab command. */
export interface ProgramDescription {
  readonly ports: readonly number[]
  /**
   * The HTTP responses, keyed by path. The longest path that is a prefix of the request's path
   * wins.
   */
  readonly answers: {
    readonly [path: string]: { readonly status?: number; readonly text?: string }
  }
  readonly startMicros: Micros
  /** The text that the program prints once it is listening. */
  readonly logs: string
  /**
   * How long the program runs before it exits with `exitCode`. If undefined, it runs until it
   * receives a signal.
   */
  readonly runMicros?: Micros
  readonly exitCode: number
  readonly memoryBytes: number
}

/** Creates a program that behaves exactly as the user described it. */
export function describedProgram(description: ProgramDescription): Program {
  const { ports, startMicros, memoryBytes, runMicros, exitCode } = description
  return function* (process) {
    const { computer } = process
    computer.chargeMemory(memoryBytes, process.pid)
    yield* wait(computer.sleep(startMicros))
    const server = new Server(process)
    for (const port of ports) {
      const http = (request: HttpRequest) => respond(description, process, request, port)
      if (
        server.listenWithCalls(port, {
          name: process.args[0] ?? 'server',
          http,
          onMessage: () => '',
        })
      )
        continue
      server.close()
      yield* process.errors.write(`listen tcp :${port}: bind: address already in use\n`)
      return 1
    }
    startCalls(computer)
    yield* printLines(process, expandVariables(description.logs, process))
    server.exitOnSignal(['TERM', 'INT'], 0, 50)
    if (runMicros !== undefined) {
      computer.sleep(runMicros).onDone(() => server.exit(exitCode))
    }
    return yield* server.run()
  }
}

function* printLines(process: Process, text: string): Task<void> {
  if (text !== '') yield* process.print(text.endsWith('\n') ? text : `${text}\n`)
}

function respond(
  { answers }: ProgramDescription,
  process: Process,
  request: HttpRequest,
  port: number,
): HttpResponse {
  const requestPath = pathOf(request)
  const paths = Object.keys(answers)
  const [path] = paths
    .filter((path) => isWithin(requestPath, path))
    .sort((a, b) => b.length - a.length)
  if (path === undefined && paths.length > 0) return textResponse('404 page not found\n', 404)
  const { status, text } = answers[path ?? ''] ?? {}
  if (text !== undefined) return textResponse(expandVariables(text, process), status)
  const { hostname, declared } = process.computer
  const plain = textResponse(`${declared?.image ?? ''}\n${hostname}, port ${port}\n`, status)
  return standInResponse(process.computer, request, { plain })
}

function isWithin(requestPath: string, path: string): boolean {
  return requestPath === path || requestPath.startsWith(path.endsWith('/') ? path : `${path}/`)
}

/**
 * Expands environment variables such as `$HOSTNAME` and `${HOSTNAME}`. References to unset
 * variables stay unchanged.
 */
function expandVariables(text: string, { variables }: Process): string {
  return text.replace(
    /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g,
    (match, name?: string, braced?: string) => variables.get(name ?? braced ?? '') ?? match,
  )
}
