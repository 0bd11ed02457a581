import type { Task } from '../../../sim/task'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process, Program } from '../../shell/process'
import { bindFault, GoFlags } from './go'
import { clientPort, textAnswer } from './http'
import { begin, Server } from './server'
import { slashTime } from './times'

/** Waits for its end. */
export function* pauseProgram(process: Process): Task<number> {
  const server = new Server(process)
  server.endBy(['INT', 'TERM'], 0, 0, () =>
    server.complain('Shutting down, got signal: Terminated\n'),
  )
  return yield* server.run()
}

/** What a small server's text may tell. */
export interface Visit {
  readonly hostname: string
  readonly address: string
  readonly port: number
  readonly from: string
  readonly request: HttpRequest
  readonly variables: ReadonlyMap<string, string>
  readonly flags: GoFlags
}

export interface TextServer {
  readonly port: number
  /** Of a flag, or of a variable, that gives another port. */
  readonly portFlag?: string
  readonly portVariable?: string
  readonly text: (visit: Visit) => string | HttpResponse
  readonly type?: string
  /** What it says when it serves; `PORT` stands for the port. */
  readonly started?: string
  /** What it says of each request, after the time. */
  readonly access?: (visit: Visit) => string
  readonly memoryMiB?: number
  readonly startMillis?: number
  /** It ends with 0 when it is asked to; else as Go's runtime does. */
  readonly isGraceful?: boolean
}

/** A server that answers every path in one way: what most examples are. */
export function textServer(about: TextServer): Program {
  return function* (process) {
    const { computer, variables } = process
    const flags = new GoFlags(process.args.slice(1))
    const given = about.portVariable ? Number(variables.get(about.portVariable)) : 0
    const port = about.portFlag
      ? flags.number(about.portFlag, given || about.port)
      : given || about.port
    yield* begin(process, about.memoryMiB ?? 4, about.startMillis ?? 20)
    const server = new Server(process)
    const { hostname, network } = computer
    const time = () => slashTime(computer.now())
    const http = (request: HttpRequest, from: string) => {
      const visit = { hostname, address: network.address, port, from, request, variables, flags }
      if (about.access) server.complain(`${time()} ${about.access(visit)}\n`)
      const text = about.text(visit)
      const type: { [name: string]: string } = about.type ? { 'Content-Type': about.type } : {}
      return typeof text === 'string' ? textAnswer(text, 200, type) : text
    }
    if (!server.listen(port, { name: 'server', http })) return yield* bindFault(process, port)
    if (about.started) server.complain(`${time()} ${about.started.replace('PORT', String(port))}\n`)
    // Go's runtime ends by these signals even as the first process.
    server.endBy(['TERM', 'INT'], about.isGraceful ? 0 : 2, 5)
    return yield* server.run()
  }
}

/** `10.0.0.1:43210`. */
export function remote({ from, request }: Visit): string {
  return `${from}:${clientPort(from, request.path.length)}`
}
