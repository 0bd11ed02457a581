import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process, Program } from '../../shell/process'
import { pathOf, textAnswer } from './http'
import { begin, Server } from './server'

/** The user's description of how an unknown image behaves, from the `describeImage` lab command. */
export interface ToldProgram {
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

const mebibyte = 2 ** 20

/** Creates a program that behaves exactly as the user described it. */
export function describedProgram(told: ToldProgram): Program {
  const { ports, startMicros, memoryBytes, runMicros, exitCode } = told
  return function* (process) {
    const { computer } = process
    yield* begin(process, memoryBytes / mebibyte, startMicros / 1_000)
    const server = new Server(process)
    for (const port of ports) {
      const http = (request: HttpRequest) => answerOf(told, process, request, port)
      if (server.listen(port, { name: process.args[0] ?? 'server', http, talk: () => '' })) continue
      server.close()
      yield* process.errors.write(`listen tcp :${port}: bind: address already in use\n`)
      return 1
    }
    yield* printLines(process, withVariables(told.logs, process))
    server.endBy(['TERM', 'INT'], 0, 50)
    if (runMicros !== undefined) {
      computer.sleep(runMicros).onDone(() => server.end(exitCode))
    }
    return yield* server.run()
  }
}

function* printLines(process: Process, text: string): Task<void> {
  if (text !== '') yield* process.print(text.endsWith('\n') ? text : `${text}\n`)
}

function answerOf(
  { answers }: ToldProgram,
  process: Process,
  request: HttpRequest,
  port: number,
): HttpResponse {
  const asked = pathOf(request)
  const paths = Object.keys(answers)
  const [path] = paths.filter((one) => isWithin(asked, one)).sort((a, b) => b.length - a.length)
  if (path === undefined && paths.length > 0) return textAnswer('404 page not found\n', 404)
  const { status, text } = answers[path ?? ''] ?? {}
  const { hostname, declared } = process.computer
  const usual = `${declared?.image ?? ''}\n${hostname}, port ${port}\n`
  return textAnswer(text === undefined ? usual : withVariables(text, process), status)
}

function isWithin(asked: string, path: string): boolean {
  return asked === path || asked.startsWith(path.endsWith('/') ? path : `${path}/`)
}

/**
 * Expands environment variables such as `$HOSTNAME` and `${HOSTNAME}`. References to unset
 * variables stay unchanged.
 */
function withVariables(text: string, { variables }: Process): string {
  return text.replace(
    /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g,
    (whole, name?: string, braced?: string) => variables.get(name ?? braced ?? '') ?? whole,
  )
}
