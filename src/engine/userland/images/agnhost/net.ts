import { Future, type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { formatDialError, GoFlags, goLog, reportBindError } from '../servers/go'
import { goNotFound, pathOf, textResponse } from '../servers/http'
import { Server } from '../servers/server'

/** The connect timeout if none is set: about the time after which Linux stops retrying a SYN. */
const defaultConnectTimeout = seconds(130)

interface RunnerOptions {
  readonly LocalAddr?: string
  readonly RemoteAddr?: string
  readonly TimeoutSeconds?: number
  readonly PostFinTimeoutSeconds?: number
}

interface RunnerResult {
  readonly log: string
  /** The error message of the `agnhost net` runner. Undefined if the runner succeeded. */
  readonly error?: string
}

/**
 * A runner of `agnhost net`: the client or the server side of a network test. Returns an error
 * message, or undefined on success.
 */
type Runner = (
  server: Server,
  options: RunnerOptions,
  logLine: (text: string) => void,
) => Task<string | undefined>

const portOf = (address = ''): number => Number(/:(\d+)$/.exec(address)?.[1])

/**
 * The runners of `agnhost net`: the two ends of a connection that the server closes first. The
 * upstream e2e test uses them to check conntrack's timeout for `CLOSE_WAIT`.
 */
const runners: { readonly [name: string]: Runner } = {
  *'nat-closewait-server'({ process }, { LocalAddr = '', PostFinTimeoutSeconds = 0 }, logLine) {
    const { computer } = process
    const { network } = computer
    const port = portOf(LocalAddr)
    const connected = new Future<void>()
    const onMessage = () => {
      if (!connected.done) connected.resolve()
      return ''
    }
    if (!network.listen(port, process.pid, { name: 'net', onMessage }))
      return `listen tcp ${LocalAddr}: bind: address already in use`
    logLine(`Server listening on ${LocalAddr}`)
    yield* wait(connected)
    logLine('Client connected')
    logLine(`Server sent FIN, waiting ${PostFinTimeoutSeconds} seconds`)
    yield* wait(computer.sleep(seconds(PostFinTimeoutSeconds)))
    network.close(port)
    logLine('Done')
    return undefined
  },
  *'nat-closewait-client'({ process }, options, logLine) {
    const { RemoteAddr = '', TimeoutSeconds = 0, PostFinTimeoutSeconds = 0 } = options
    const host = RemoteAddr.replace(/:\d+$/, '')
    const port = portOf(RemoteAddr)
    const { computer } = process
    const timeout = TimeoutSeconds > 0 ? seconds(TimeoutSeconds) : defaultConnectTimeout
    const connection = yield* wait(computer.network.connect(host, port, timeout))
    if (!connection.ok) return formatDialError(connection.fault, host, port)
    logLine('Connected to server')
    const protocolMessage = { protocol: 'text', session: `net ${process.pid}`, text: '' }
    const reply = yield* wait(computer.network.sendMessage(host, port, protocolMessage, timeout))
    if (reply.ok && reply.value !== '') return 'Got data but expected EOF'
    logLine(`Server has half-closed the connection, waiting ${PostFinTimeoutSeconds} seconds`)
    yield* wait(computer.sleep(seconds(PostFinTimeoutSeconds)))
    logLine('Done')
    return undefined
  },
}

function* execute(server: Server, name: string, text: string): Task<RunnerResult> {
  const runner = runners[name]
  if (!runner) return { log: '', error: `Invalid runner: '${name}', see --help` }
  let options: RunnerOptions
  try {
    options = JSON.parse(text) as RunnerOptions
  } catch {
    const reason = text === '' ? 'unexpected end of JSON input' : 'invalid character'
    return { log: '', error: `Invalid options JSON: ${reason}` }
  }
  goLog(server, `Options: ${JSON.stringify(options)}`)
  let log = ''
  const error = yield* runner(server, options, (line) => {
    log += `# ${line}\n`
  })
  return error === undefined ? { log } : { log, error }
}

/**
 * `agnhost net`: runs one end of a network test, either immediately (`--runner`) or on each HTTP
 * request (`--serve`).
 */
export function* net(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const [serve, runner] = [flags.text('serve'), flags.text('runner')]
  const server = new Server(process)
  if (serve === '' && runner === '') {
    goLog(server, 'Must set either --runner or --serve, see --help')
    server.exit(1)
    return yield* server.run()
  }
  if (serve === '') {
    server.enqueue(function* () {
      const { log, error } = yield* execute(server, runner, flags.text('options'))
      if (error !== undefined) goLog(server, `Error: ${error}`)
      server.print(`output:\n\n${log}`)
      server.exit(error === undefined ? 0 : 1)
    })
    return yield* server.run()
  }
  const port = portOf(serve)
  goLog(server, `Running server on ${serve}`)
  const isBound = server.listen(port, {
    name: 'net',
    http: (request) => {
      const [, run, name = ''] = pathOf(request).split('/')
      if (run !== 'run') return goNotFound
      const response = new Future<HttpResponse>()
      server.enqueue(function* () {
        const { log, error } = yield* execute(server, name, textOf(request.body))
        const text = error === undefined ? 'ok' : `Error from runner: ${error}`
        response.resolve(
          textResponse(`${text}\noutput:\n\n${log}`, error === undefined ? 200 : 500),
        )
      })
      return response
    },
  })
  if (!isBound) return yield* reportBindError(process, port)
  return yield* server.run()
}
