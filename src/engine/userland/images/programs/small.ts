import { Future, type Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { reportUnsimulated } from '../../shell/options'
import type { Computer, Process, Program } from '../../shell/process'
import { bindsLoopback } from '../servers/bind-options'
import { GoFlags, reportBindError, unsimulatedGoFlags } from '../servers/go'
import { clientPort, textResponse } from '../servers/http'
import { Server, simulateStartup } from '../servers/server'
import { slashTime } from '../servers/times'

/** The Kubernetes `pause` binary: sleeps until it receives SIGINT or SIGTERM. */
export function* pauseProgram(process: Process): Task<number> {
  if (process.args.includes('-v')) {
    yield* process.print('pause.c v3.10.2\n')
    return 0
  }
  const server = new Server(process)
  server.exitOnSignal(['INT', 'TERM'], 0, 0, () =>
    server.printError('Shutting down, got signal: Terminated\n'),
  )
  return yield* server.run()
}

/**
 * The request and the server's details, from which a `textServer` builds its response and its log
 * line.
 */
export interface TextServerContext {
  readonly computer: Computer
  readonly hostname: string
  readonly address: string
  readonly port: number
  readonly from: string
  readonly request: HttpRequest
  readonly variables: ReadonlyMap<string, string>
  readonly flags: GoFlags
}

export interface TextServerOptions {
  readonly port: number
  /**
   * The name of a flag that overrides the default port. It takes precedence over the environment
   * variable `portVariable`.
   */
  readonly portFlag?: string
  readonly portVariable?: string
  /** The flags that `text` reads. Any flag except these and `portFlag` prints a notice. */
  readonly flags?: readonly string[]
  /** Handles a request to the server: returns the body as a string, or a complete HTTP response. */
  readonly text: (context: TextServerContext) => string | HttpResponse
  /** Returns how long the response waits, without using CPU. */
  readonly delay?: (context: TextServerContext) => Micros
  /** The `Content-Type` of a body that `text` returns. By default it is detected from the body. */
  readonly type?: string
  /**
   * The message that the server logs once it is listening. `PORT` is replaced with the port number.
   */
  readonly started?: string
  /** Formats the access log line for a request, without the timestamp. */
  readonly access?: (context: TextServerContext) => string
  readonly memoryMiB?: number
  readonly startMillis?: number
  /**
   * Whether the server finishes its requests and exits with 0 on SIGTERM or SIGINT. Otherwise it
   * exits with 2, like a Go program that doesn't handle them.
   */
  readonly isGraceful?: boolean
}

/**
 * Creates an HTTP server with a single handler for all paths, which is enough for most sample
 * images.
 */
export function textServer(options: TextServerOptions): Program {
  return function* (process) {
    const { computer, variables } = process
    const args = process.args.slice(1)
    const ignored = unsimulatedGoFlags(args, [options.portFlag ?? [], options.flags ?? []].flat())
    yield* reportUnsimulated(process, ignored)
    // An ignored flag may be a switch, so it must not take the next flag as its value.
    const flags = new GoFlags(args.filter((arg) => !ignored.includes(arg)))
    const envPort = options.portVariable ? Number(variables.get(options.portVariable)) : 0
    const port = options.portFlag
      ? flags.number(options.portFlag, envPort || options.port)
      : envPort || options.port
    yield* simulateStartup(process, options.memoryMiB ?? 4, options.startMillis ?? 20)
    const server = new Server(process)
    const { hostname, network } = computer
    const time = () => slashTime(computer.now())
    const http = (request: HttpRequest, from: string) => {
      const { address } = network
      const context = { computer, hostname, address, port, from, request, variables, flags }
      if (options.access) server.printError(`${time()} ${options.access(context)}\n`)
      const text = options.text(context)
      const type: { [name: string]: string } = options.type ? { 'Content-Type': options.type } : {}
      const response = typeof text === 'string' ? textResponse(text, 200, type) : text
      const delay = response.status === 200 && options.delay?.(context)
      if (!delay) return response
      const delayed = new Future<HttpResponse>()
      computer.sleep(Math.round(delay)).onDone(() => delayed.resolve(response))
      return delayed
    }
    if (!server.listen(port, { name: 'server', http })) return yield* reportBindError(process, port)
    const started = bindsLoopback(process, port)
      ? options.started?.replace(/(0\.0\.0\.0)?:PORT/, '127.0.0.1:PORT')
      : options.started
    if (started) server.printError(`${time()} ${started.replace('PORT', String(port))}\n`)
    // Go's runtime installs its own handlers, so SIGTERM and SIGINT terminate the program even as
    // PID 1.
    if (options.isGraceful) server.finishOnSignal(['TERM', 'INT'], 0, 5)
    else server.exitOnSignal(['TERM', 'INT'], 2, 5)
    return yield* server.run()
  }
}

/** Returns the client's address with a made-up port, such as `10.0.0.1:43210`. */
export function remoteAddress({ from, request }: TextServerContext): string {
  return `${from}:${clientPort(from, request.path.length)}`
}
