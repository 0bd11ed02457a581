// The subcommands of `agnhost` that are too short for a file of their own.
import { selfSignedCertificate } from '../../../api/pki/self-signed'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import type { Process } from '../../shell/process'
import { readResolverSettings } from '../../shell/programs/network/addresses'
import { fileServer } from '../servers/file-server'
import { formatDialError, GoFlags, goLog, reportBindError, serveMux } from '../servers/go'
import { clientPort, queryOf, textResponse } from '../servers/http'
import { Server } from '../servers/server'
import { klogTime } from '../servers/times'
import { readServiceAccountToken, requestApiServer } from './in-cluster'
import { parseDurationOrZero } from './netexec'

type Subcommand = (process: Process, args: readonly string[]) => Task<number>

/** The connect timeout if none is set: about the time after which Linux stops retrying a SYN. */
const defaultConnectTimeout = seconds(130)
const healthySeconds = 10

export const connect: Subcommand = function* (process, args) {
  const flags = new GoFlags(args)
  const [target = ''] = flags.rest
  const { network } = process.computer
  const fail = function* (text: string): Task<number> {
    yield* process.errors.write(`${text}\n`)
    return 1
  }
  const [, host = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(target) ?? []
  if (port === undefined) return yield* fail(`UNKNOWN: address ${target}: missing port in address`)
  const timeout = parseDurationOrZero(flags.text('timeout')) || defaultConnectTimeout
  const found = yield* wait(network.resolve(host, timeout))
  if (!found.ok || found.value.length === 0) return yield* fail(`DNS: lookup ${host}: no such host`)
  const outcome = yield* wait(network.connect(host, Number(port), timeout))
  if (outcome.ok) return 0
  if (outcome.fault === 'timeout') return yield* fail('TIMEOUT')
  if (outcome.fault === 'refused') return yield* fail('REFUSED')
  return yield* fail(`OTHER: ${formatDialError(outcome.fault, host, Number(port))}`)
}

export const dnsSuffix: Subcommand = function* (process) {
  yield* process.print(`${readResolverSettings(process.files).search.join(',')}\n`)
  return 0
}

export const dnsServerList: Subcommand = function* (process) {
  const read = process.files.read('/etc/resolv.conf')
  const servers = (read.ok ? textOf(read.value) : '').match(/(?<=^\s*nameserver\s+)\S+/gm) ?? []
  yield* process.print(`${servers.join(',')}\n`)
  return 0
}

export const etcHosts: Subcommand = function* (process) {
  const read = process.files.read('/etc/hosts')
  yield* process.write(`${read.ok ? read.value : ''}\n`)
  return 0
}

export const effectiveUser: Subcommand = function* (process) {
  yield* process.print(`Effective uid: ${process.files.user.uid}\n`)
  return 0
}

/** `agnhost entrypoint-tester`: prints its arguments, including `argv[0]`. */
export const entrypointTester: Subcommand = function* (process) {
  yield* process.print(`[${process.args.join(' ')}]\n`)
  return 0
}

export const pause: Subcommand = function* (process) {
  yield* process.print('Paused\n')
  const server = new Server(process)
  server.exitOnSignal(['INT'], 1)
  server.exitOnSignal(['TERM'], 2)
  return yield* server.run()
}

const methods = ['GET', 'POST', 'PUT']
const namespaces = ['kube-system', 'default', 'ns']
const podNameAlphabet = 'bcdfghjklmnpqrstvwxz2456789'

/**
 * `agnhost logs-generator`: prints random lines that resemble an API server's log, spread evenly
 * over `--run-duration`.
 */
export const logsGenerator: Subcommand = function* (process, args) {
  const { computer, pid } = process
  const expandedArgs = args.flatMap((arg) => {
    const [, name, value] = /^-([td])=?(.*)$/.exec(arg) ?? []
    if (name === undefined) return [arg]
    const longFlag = name === 't' ? '--log-lines-total' : '--run-duration'
    return value ? [`${longFlag}=${value}`] : [longFlag]
  })
  const flags = new GoFlags(expandedArgs)
  const total = flags.number('log-lines-total', 0)
  const duration = parseDurationOrZero(flags.text('run-duration'))
  const line = (severity: string, text: string) =>
    `${severity}${klogTime(computer.now())} ${String(pid).padStart(7)} logs_generator.go:76] ${text}\n`
  if (total <= 0 || duration <= 0) {
    const text = total <= 0 ? `Invalid total number of lines: ${total}` : 'Invalid duration: 0s'
    yield* process.errors.write(line('F', text))
    return 255
  }
  const pick = <T>(list: ArrayLike<T>) => list[computer.random(list.length)] as T
  for (let id = 0; id < total; id++) {
    const pod = Array.from({ length: 3 + computer.random(2) }, () => pick(podNameAlphabet)).join('')
    const path = `/api/v1/namespaces/${pick(namespaces)}/pods/${pod}`
    yield* process.errors.write(
      line('I', `${id} ${pick(methods)} ${path} ${200 + computer.random(400)}`),
    )
    yield* wait(computer.sleep(Math.max(1, Math.floor(duration / total))))
  }
  return 0
}

/** `agnhost liveness`: `/healthz` succeeds for ten seconds and fails from then on. */
export const liveness: Subcommand = function* (process) {
  const { computer } = process
  const server = new Server(process)
  const startedAt = computer.now()
  const age = () => (computer.now() - startedAt) / 1_000_000
  const http = serveMux({
    '/healthz': () =>
      age() > healthySeconds ? textResponse(`error: ${age()}`, 500) : textResponse('ok'),
    '/redirect': ({ request }) => {
      const location = queryOf(request).get('loc') ?? ''
      return textResponse(`<a href="${location}">Found</a>.\n\n`, 302, { Location: location })
    },
    '/started': () => textResponse(`${age()}s`),
  })
  if (!server.listen(8080, { name: 'liveness', http })) return yield* reportBindError(process, 8080)
  return yield* server.run()
}

export const serveHostname: Subcommand = function* (process, args) {
  const flags = new GoFlags(args, 'tcp udp http close')
  const port = flags.number('port', 9376)
  const [tcp, udp] = [flags.boolean('tcp'), flags.boolean('udp')]
  const server = new Server(process)
  const { hostname } = process.computer
  if (flags.boolean('http', true) && (tcp || udp)) {
    goLog(server, "Can't server TCP/UDP mode and HTTP mode at the same time")
    server.exit(1)
    return yield* server.run()
  }
  let count = 0
  const logRequest = (kind: string, from: string) =>
    goLog(server, `${kind} request from ${from}:${clientPort(from, ++count)}`)
  if (udp) {
    const onMessage = (_: unknown, from: string) => {
      logRequest('UDP', from)
      return hostname
    }
    server.listen(port, { name: 'serve-hostname', protocol: 'udp', onMessage })
  }
  if (!udp || tcp) {
    const isBound = server.listen(port, {
      name: 'serve-hostname',
      http: (_, from) => {
        logRequest(tcp ? 'TCP' : 'HTTP', from)
        return textResponse(hostname)
      },
      onMessage: (_, from) => {
        logRequest('TCP', from)
        return hostname
      },
    })
    if (!isBound) return yield* reportBindError(process, port)
  }
  goLog(server, `Serving on port ${port}.`)
  server.exitOnSignal(['TERM'], 0, 1, () =>
    goLog(server, 'Shutting down after receiving signal: terminated.'),
  )
  return yield* server.run()
}

/**
 * `agnhost porter`: for each environment variable such as `SERVE_PORT_80=text`, listens on that
 * port and responds with the text.
 */
export const porter: Subcommand = function* (process, args) {
  const flags = new GoFlags(args, 'json-response')
  const server = new Server(process)
  for (const [name, value] of process.variables) {
    const [, kind, digits] =
      /^SERVE_(PORT|TCP_PORT|UDP_PORT|TLS_PORT|SCTP_PORT)_(\d+)$/.exec(name) ?? []
    const port = Number(digits)
    if (kind === undefined) continue
    if (kind === 'UDP_PORT' || kind === 'SCTP_PORT') {
      const protocol = kind === 'UDP_PORT' ? 'udp' : 'sctp'
      server.listen(port, { name: 'porter', protocol, onMessage: () => value })
      continue
    }
    const certificate = selfSignedCertificate([['O', 'Acme Co']], ['127.0.0.1'])
    server.listen(port, {
      name: 'porter',
      http: ({ method }) => {
        const response = textResponse(
          flags.boolean('json-response') ? JSON.stringify({ Method: method, Body: value }) : value,
        )
        return kind === 'TLS_PORT' ? { ...response, certificate } : response
      },
    })
  }
  return yield* server.run()
}

export const testWebserver: Subcommand = function* (process, args) {
  const port = new GoFlags(args).number('port', 80)
  const server = new Server(process)
  const http = fileServer(process.files, '/')
  if (!server.listen(port, { name: 'test-webserver', http }))
    return yield* reportBindError(process, port)
  return yield* server.run()
}

export const fakeGitServer: Subcommand = function* (process) {
  const server = new Server(process)
  const http = () => textResponse('I am a fake git server')
  if (!server.listen(8000, { name: 'fake-gitserver', http }))
    return yield* reportBindError(process, 8000)
  return yield* server.run()
}

/**
 * `agnhost grpc-health-checking`: serves the gRPC health check. A simulated `grpc` message contains
 * only the service name, and the reply is the serving status.
 */
export const grpcHealthChecking: Subcommand = function* (process, args) {
  const flags = new GoFlags(args)
  const [port, httpPort] = [flags.number('port', 5000), flags.number('http-port', 8080)]
  const delay = flags.text('delay-unhealthy-sec', '-1')
  const { computer } = process
  const server = new Server(process)
  const startedAt = computer.now()
  let forcedHealth: boolean | undefined
  const isHealthy = () => {
    if (forcedHealth !== undefined) return forcedHealth
    return Number(delay) < 0 || computer.now() - startedAt < seconds(Number(delay))
  }
  const force = (value: boolean) => () => {
    goLog(server, `Mark as ${value ? 'healthy' : 'unhealthy'}`)
    forcedHealth = value
    return textResponse(`${(computer.now() - startedAt) / 1_000_000}s`)
  }
  goLog(server, `Http server starting to listen on :${httpPort}`)
  server.listen(httpPort, {
    name: 'grpc-health-checking',
    http: serveMux({ '/make-not-serving': force(false), '/make-serving': force(true) }),
  })
  const isBound = server.listen(port, {
    name: 'grpc-health-checking',
    onMessage: ({ text }) => {
      goLog(server, 'Serving the Check request for health check')
      if (text !== flags.text('service')) return 'SERVICE_UNKNOWN'
      return isHealthy() ? 'SERVING' : 'NOT_SERVING'
    },
  })
  if (!isBound) return yield* reportBindError(process, port)
  goLog(server, `gRPC server starting to listen on :${port}`)
  return yield* server.run()
}

export const inClusterClient: Subcommand = function* (process, args) {
  const { computer, pid } = process
  const pollInterval = seconds(new GoFlags(args).number('poll-interval', 30))
  const log = (severity: string, text: string) =>
    process.errors.write(
      `${severity}${klogTime(computer.now())} ${String(pid).padStart(7)} main.go:61] ${text}\n`,
    )
  yield* log('I', 'started')
  for (;;) {
    yield* wait(computer.sleep(pollInterval))
    yield* log('I', 'calling /healthz')
    const token = readServiceAccountToken(process)
    if (token === undefined) yield* log('E', 'authz_header=<empty>')
    else yield* log('I', `authz_header=${hashToken(token)}`)
    const outcome = yield* wait(requestApiServer(process, '/healthz'))
    if (!outcome.ok || outcome.value.status >= 400) yield* log('E', 'status=failed')
  }
}

/** Returns a short hash of a token, so that the log shows when the token is rotated. */
function hashToken(text: string): string {
  let hash = 7
  for (let i = 0; i < text.length; i++) hash = (hash * 31 + text.charCodeAt(i)) % 1_000_000_007
  return `tok${hash.toString(36).padStart(40, 'x')}`
}
