import type { PortService } from '../../net/network'
import type { Process, Program } from '../../shell/process'
import { bindFault } from './go'
import { textAnswer } from './http'
import { begin, Server } from './server'

export interface PlainServer {
  readonly name: string
  readonly ports: readonly number[]
  readonly memoryMiB?: number
  readonly startMillis?: number
  /** Written to `stderr` when it is up. */
  readonly started?: string
  /** Files that it must find, and what it says without one. */
  readonly needs?: readonly (readonly [path: string, text: string])[]
  /** Variables without which it ends, and what it says then. */
  readonly wants?: readonly (readonly [name: string, text: string])[]
  readonly exitCode?: number
  /** What it answers; else it only accepts connections. */
  readonly service?: (process: Process) => Omit<PortService, 'name'>
}

/** A server of which only its ports, its words and its needs are described. */
export function plainServer(about: PlainServer): Program {
  const { name, ports, memoryMiB = 20, startMillis = 200, started, needs = [], wants = [] } = about
  return function* (process) {
    const { files, variables } = process
    yield* begin(process, memoryMiB, startMillis)
    const lack =
      needs.find(([path]) => !files.exists(path)) ??
      wants.find(([variable]) => !variables.get(variable) && !variables.get(`${variable}_FILE`))
    if (lack) {
      yield* process.errors.write(lack[1])
      return 1
    }
    const server = new Server(process)
    const service = about.service?.(process) ?? { http: () => textAnswer('', 404), talk: () => '' }
    for (const port of ports) {
      if (server.listen(port, { name, ...service })) continue
      server.close()
      return yield* bindFault(process, port)
    }
    if (started) yield* process.errors.write(started)
    server.endBy(['TERM', 'INT', 'QUIT', 'USR1'], about.exitCode ?? 0, 100)
    return yield* server.run()
  }
}
