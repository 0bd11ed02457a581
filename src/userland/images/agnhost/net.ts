import { Future, type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../files/bytes'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { bindFault, dialFault, GoFlags, goLog } from '../servers/go'
import { goNotFound, pathOf, textAnswer } from '../servers/http'
import { Server } from '../servers/server'

/** The connect timeout if none is set: about the time after which Linux stops retrying a SYN. */
const noLimit = seconds(130)

interface Options {
  readonly LocalAddr?: string
  readonly RemoteAddr?: string
  readonly TimeoutSeconds?: number
  readonly PostFinTimeoutSeconds?: number
}

interface Report {
  readonly log: string
  /** The runner's error message. Undefined if the runner succeeded. */
  readonly fault?: string
}

/** Runs one end of a network test. Returns an error message, or undefined on success. */
type Runner = (
  server: Server,
  options: Options,
  say: (text: string) => void,
) => Task<string | undefined>

const portOf = (address = ''): number => Number(/:(\d+)$/.exec(address)?.[1])

/**
 * The runners of `agnhost net`: the two ends of a connection that the server closes first. The
 * upstream e2e test uses them to check conntrack's timeout for `CLOSE_WAIT`.
 */
const runners: { readonly [name: string]: Runner } = {
  *'nat-closewait-server'({ process }, { LocalAddr = '', PostFinTimeoutSeconds = 0 }, say) {
    const { computer } = process
    const { network } = computer
    const port = portOf(LocalAddr)
    const called = new Future<void>()
    const talk = () => {
      if (!called.done) called.resolve()
      return ''
    }
    if (!network.listen(port, process.pid, { name: 'net', talk }))
      return `listen tcp ${LocalAddr}: bind: address already in use`
    say(`Server listening on ${LocalAddr}`)
    yield* wait(called)
    say('Client connected')
    say(`Server sent FIN, waiting ${PostFinTimeoutSeconds} seconds`)
    yield* wait(computer.sleep(seconds(PostFinTimeoutSeconds)))
    network.close(port)
    say('Done')
    return undefined
  },
  *'nat-closewait-client'({ process }, options, say) {
    const { RemoteAddr = '', TimeoutSeconds = 0, PostFinTimeoutSeconds = 0 } = options
    const host = RemoteAddr.replace(/:\d+$/, '')
    const port = portOf(RemoteAddr)
    const { computer } = process
    const limit = TimeoutSeconds > 0 ? seconds(TimeoutSeconds) : noLimit
    const met = yield* wait(computer.network.connect(host, port, limit))
    if (!met.ok) return dialFault(met.fault, host, port)
    say('Connected to server')
    const talk = { protocol: 'text', session: `net ${process.pid}`, text: '' }
    const heard = yield* wait(computer.network.talk(host, port, talk, limit))
    if (heard.ok && heard.value !== '') return 'Got data but expected EOF'
    say(`Server has half-closed the connection, waiting ${PostFinTimeoutSeconds} seconds`)
    yield* wait(computer.sleep(seconds(PostFinTimeoutSeconds)))
    say('Done')
    return undefined
  },
}

function* execute(server: Server, name: string, text: string): Task<Report> {
  const runner = runners[name]
  if (!runner) return { log: '', fault: `Invalid runner: '${name}', see --help` }
  let options: Options
  try {
    options = JSON.parse(text) as Options
  } catch {
    const why = text === '' ? 'unexpected end of JSON input' : 'invalid character'
    return { log: '', fault: `Invalid options JSON: ${why}` }
  }
  goLog(server, `Options: ${JSON.stringify(options)}`)
  let log = ''
  const fault = yield* runner(server, options, (line) => {
    log += `# ${line}\n`
  })
  return fault === undefined ? { log } : { log, fault }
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
    server.end(1)
    return yield* server.run()
  }
  if (serve === '') {
    server.do(function* () {
      const { log, fault } = yield* execute(server, runner, flags.text('options'))
      if (fault !== undefined) goLog(server, `Error: ${fault}`)
      server.print(`output:\n\n${log}`)
      server.end(fault === undefined ? 0 : 1)
    })
    return yield* server.run()
  }
  const port = portOf(serve)
  goLog(server, `Running server on ${serve}`)
  const isFree = server.listen(port, {
    name: 'net',
    http: (request) => {
      const [, run, name = ''] = pathOf(request).split('/')
      if (run !== 'run') return goNotFound
      const answer = new Future<HttpResponse>()
      server.do(function* () {
        const { log, fault } = yield* execute(server, name, textOf(request.body))
        const text = fault === undefined ? 'ok' : `Error from runner: ${fault}`
        answer.resolve(textAnswer(`${text}\noutput:\n\n${log}`, fault === undefined ? 200 : 500))
      })
      return answer
    },
  })
  if (!isFree) return yield* bindFault(process, port)
  return yield* server.run()
}
