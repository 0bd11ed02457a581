import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { parseGoDuration } from '../../../std/go-duration'
import type { HttpResponse, NetworkResult, SocketNetwork } from '../../net/network'
import type { Process } from '../../shell/process'
import { serverCertificate } from '../servers/certificate'
import { runAndCapture } from '../servers/execute'
import { formatDialError, GoFlags, type GoRoutes, reportBindError, serveMux } from '../servers/go'
import { clientPort, jsonResponse, queryOf, textResponse } from '../servers/http'
import { Server } from '../servers/server'
import { klogTime, plainTime } from '../servers/times'

const triesMax = 1_000
const dialTimeout = seconds(5)

/**
 * `agnhost netexec`: serves HTTP, UDP and SCTP, with endpoints that dial other servers and run
 * shell commands.
 */
export function* netexec(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const { computer, files } = process
  const port = flags.number('http-port', 8080)
  const udpPort = flags.text('udp-port') === '-1' ? 0 : flags.number('udp-port', 8081)
  const server = new Server(process)
  const handler = serveMux(routesOf(server))
  const override = flags.text('http-override')
  const certificate = flags.text('tls-cert-file')
  const certificateFile = certificate === '' ? undefined : files.read(certificate)
  computer.chargeMemory(6 * 2 ** 20, process.pid)
  log(server, `Started HTTP server on port ${port}`)
  const isBound = server.listen(port, {
    name: 'netexec',
    http: (request, from) => {
      const effectiveRequest =
        override === '' ? request : { ...request, method: 'GET', path: override }
      const response = handler(effectiveRequest, from)
      if (!certificateFile || response instanceof Future) return response
      return {
        ...response,
        certificate: serverCertificate(
          certificateFile.ok ? certificateFile.value : '',
          computer.hostname,
        ),
      }
    },
  })
  if (!isBound) return yield* reportBindError(process, port)
  const sctpPort = flags.number('sctp-port', -1)
  for (const [protocol, number] of [
    ['udp', udpPort],
    ['sctp', sctpPort],
  ] as const) {
    if (number <= 0) continue
    log(
      server,
      protocol === 'udp' ? `Started UDP server on port  ${number}` : 'Started SCTP server',
    )
    server.listen(number, {
      name: 'netexec',
      protocol,
      onMessage: ({ text }, from) => {
        const [, command = '', argument = ''] = /^(\S*)\s*([\s\S]*?)\s*$/.exec(text) ?? []
        if (/^hostname$/i.test(command)) return computer.hostname
        if (command.toLowerCase() === 'echo') return argument
        return command.toLowerCase() === 'clientip' ? `${from}:${clientPort(from, 1)}` : ''
      },
    })
  }
  return yield* server.run()
}

/** Logs a line. agnhost redirects Go's `log` package to klog. */
function log(server: Server, text: string): void {
  const { computer, pid } = server.process
  server.printError(`I${klogTime(computer.now())} ${String(pid).padStart(7)} log.go:245] ${text}\n`)
}

function routesOf(server: Server): GoRoutes {
  const { process } = server
  const { computer } = process
  let count = 0
  const hostname = (path: string) => () => {
    log(server, `GET ${path}`)
    return textResponse(computer.hostname)
  }
  return {
    '/': () => {
      log(server, 'GET /')
      return textResponse(`NOW: ${plainTime(computer.now())}.000000000 +0000 UTC m=+1.000000000`)
    },
    '/clientip': ({ from }) => {
      log(server, 'GET /clientip')
      return textResponse(`${from}:${clientPort(from, ++count)}`)
    },
    '/dial': ({ request }) => handleDial(server, queryOf(request)),
    '/echo': ({ request }) => {
      const query = queryOf(request)
      const [message, code] = [query.get('msg') ?? '', query.get('code') ?? '']
      log(server, `GET /echo?msg=${message}&code=${code}`)
      return textResponse(message, code === '' ? 200 : Number(code) || 200)
    },
    '/exit': ({ request }) => handleExit(server, queryOf(request)),
    '/healthz': () => {
      log(server, 'GET /healthz')
      return { status: 200, body: '' }
    },
    '/hostname': hostname('/hostname'),
    '/hostName': hostname('/hostName'),
    '/redirect': ({ request }) => {
      const query = queryOf(request)
      const [location, code] = [query.get('location') ?? '', query.get('code') ?? '']
      log(server, `GET /redirect?location=${location}&code=${code}`)
      return textResponse('', Number(code) || 302, { Location: location })
    },
    '/shell': ({ request }) => handleShell(server, queryOf(request)),
    '/shutdown': () => {
      log(server, 'GET /shutdown')
      server.exit(0)
      return textResponse('')
    },
    '/upload': ({ request }) => {
      log(server, 'GET /upload')
      const [, content] = /\r\n\r\n([\s\S]*)\r\n--/.exec(request.body) ?? []
      if (content === undefined) return jsonResponse({ error: 'Unable to upload file.' })
      const path = `/uploads/upload${computer.random(1_000_000_000)}`
      process.files.makeDirectory('/uploads')
      return process.files.write(path, content, 0o777).ok
        ? jsonResponse({ output: path })
        : jsonResponse({ error: 'Unable to open file for write' })
    },
  }
}

function handleShell(server: Server, query: ReadonlyMap<string, string>): Future<HttpResponse> {
  const command = query.get('shellCommand') || query.get('cmd') || ''
  log(server, `GET /shell?cmd=${command}`)
  const response = new Future<HttpResponse>()
  runAndCapture(server.process, ['/bin/sh', '-c', command]).onDone(({ output, code }) => {
    const result = {
      ...(code === 0 ? {} : { error: `exit status ${code}` }),
      ...(output === '' ? {} : { output }),
    }
    const entries = Object.entries(result).map(([name, value]) => `${name}:${value}`)
    log(server, `Output: map[${entries.join(' ')}]`)
    response.resolve(jsonResponse(result))
  })
  return response
}

function handleExit(server: Server, query: ReadonlyMap<string, string>): HttpResponse {
  const [code = '', timeout = '', wait = ''] = ['code', 'timeout', 'wait'].map(
    (name) => query.get(name) ?? '',
  )
  log(server, `GET /exit?code=${code}&timeout=${timeout}&wait=${wait}`)
  const formatDuration = (text: string) => (text === '' ? '0s' : text)
  log(
    server,
    `Will begin shutdown in ${formatDuration(wait)}, allowing ${formatDuration(timeout)} for connections to close, then will exit with ${Number(code) || 0}`,
  )
  server.process.computer
    .sleep(parseDurationOrZero(wait))
    .onDone(() => server.exit(Number(code) || 0))
  return textResponse('')
}

/**
 * Parses a Go duration into whole microseconds. Returns 0 if the duration is missing, invalid or
 * negative.
 */
export function parseDurationOrZero(text: string): number {
  const micros = parseGoDuration(text)
  return typeof micros === 'number' ? Math.max(0, Math.round(micros)) : 0
}

/**
 * Handles netexec's `/dial`: sends `tries` requests to another server, one at a time, and responds
 * with all responses and errors.
 */
function handleDial(
  server: Server,
  query: ReadonlyMap<string, string>,
): HttpResponse | Future<HttpResponse> {
  const value = (name: string) => query.get(name) ?? ''
  const [host, port, request, protocol] = [
    value('host'),
    Number(value('port')),
    value('request'),
    value('protocol').toLowerCase(),
  ]
  log(
    server,
    `GET /dial?host=${host}&protocol=${protocol}&port=${value('port')}&request=${request}&tries=${value('tries')}`,
  )
  if (request === '') return textResponse('request parameter not specified. <nil>\n', 400)
  if (!/^(http|udp|sctp|)$/.test(protocol))
    return textResponse(`unsupported protocol. ${protocol}\n`, 400)
  const tries = Math.min(triesMax, value('tries') === '' ? 1 : Number(value('tries')))
  const response = new Future<HttpResponse>()
  const responses: string[] = []
  const errors: string[] = []
  const { network } = server.process.computer
  const attempt = (remaining: number): void => {
    if (remaining <= 0) {
      response.resolve(
        jsonResponse({
          ...(errors.length > 0 ? { errors } : {}),
          ...(responses.length > 0 ? { responses } : {}),
        }),
      )
      return
    }
    dialOnce(network, protocol, { host, port, request }).onDone((outcome) => {
      if (outcome.ok) responses.push(outcome.value)
      else if (protocol === 'udp')
        errors.push("reading from udp connection failed. err:'read udp: i/o timeout'")
      else
        errors.push(
          `Get "http://${host}:${port}/${request}": ${formatDialError(outcome.fault, host, port)}`,
        )
      attempt(remaining - 1)
    })
  }
  attempt(tries)
  return response
}

function dialOnce(
  network: SocketNetwork,
  protocol: string,
  { host, port, request }: { host: string; port: number; request: string },
): Future<NetworkResult<string>> {
  if (protocol === 'udp' || protocol === 'sctp') {
    return network.sendMessage(host, port, { protocol, session: '', text: request }, dialTimeout)
  }
  const reply = new Future<NetworkResult<string>>()
  const headers = { host: `${host}:${port}`, 'user-agent': 'Go-http-client/1.1' }
  network
    .http(host, port, { method: 'GET', path: `/${request}`, headers, body: '' }, dialTimeout)
    .onDone((outcome) =>
      reply.resolve(outcome.ok ? { ok: true, value: outcome.value.body } : outcome),
    )
  return reply
}
