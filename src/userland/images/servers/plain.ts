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
  /** The message that the server writes to stderr once it is listening. */
  readonly started?: string
  /**
   * The files that the server requires, each with the error that it prints if the file is missing.
   */
  readonly needs?: readonly (readonly [path: string, text: string])[]
  /**
   * The environment variables that the server requires, each with the error that it prints if the
   * variable is unset.
   */
  readonly wants?: readonly (readonly [name: string, text: string])[]
  /** The exit code after a termination signal. Defaults to 0. */
  readonly exitCode?: number
  /**
   * Creates the handlers for the server's ports. By default the server accepts connections and
   * responds to HTTP with 404.
   */
  readonly service?: (process: Process) => Omit<PortService, 'name'>
}

/**
 * Creates a placeholder server that is defined only by its ports, its messages and its startup
 * requirements.
 */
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
