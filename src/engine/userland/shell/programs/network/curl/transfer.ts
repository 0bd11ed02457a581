import { formatName } from '../../../../../api/pki/name'
import { type Task, wait } from '../../../../../sim/task'
import { type Micros, seconds } from '../../../../../sim/time'
import type { TcpConnection } from '../../../../net/connection'
import type {
  HttpRequest,
  HttpResponse,
  NetworkError,
  NetworkResult,
  SocketNetwork,
} from '../../../../net/network'
import { placeholderAddress } from '../../../../net/placeholder-sites'
import { hostHeader, type ParsedUrl } from '../../../../net/url'
import type { Process } from '../../../process'
import { familyOf, printHostAdvice } from '../addresses'
import { recordPlaceholderSite, reportNoInternet } from '../download'
import { transferFromInternet } from './download'
import type { CurlOptions } from './options'
import type { CurlError, Transfer } from './result'
import { loadTlsConfig, withTls } from './tls'

/** Roughly how long Linux retries a TCP SYN before `connect` times out. */
const tcpConnectTimeout = seconds(130)
const noLimit = seconds(86_400)

/** One run of curl, with the connections that it keeps by scheme, host and port. */
export interface CurlSession {
  readonly process: Process
  readonly options: CurlOptions
  readonly connections: Map<
    string,
    { readonly connection: TcpConnection; readonly address: string }
  >
}

/**
 * Sends one request over a kept connection, or else resolves the host and connects first. With
 * `-v`, prints each step to standard error.
 */
export function* transfer(
  session: CurlSession,
  to: ParsedUrl,
  request: HttpRequest,
  startTime = session.process.computer.now(),
): Task<Transfer | CurlError> {
  const { process, options, connections } = session
  const { network } = process.computer
  const elapsed = () => process.computer.now() - startTime
  const maxTime = parseTimeout(options.value('max-time')) ?? noLimit
  const { host, port } = connectTarget(options, to)
  const download =
    host === to.host && (yield* transferFromInternet(process, to, { request, options }))
  if (download) return download

  const key = `${to.scheme} ${to.host} ${to.port}`
  const isReused = connections.get(key)?.connection.isOpen === true
  if (isReused) {
    yield* printVerbose(
      session,
      `* Re-using existing ${to.scheme}: connection with host ${to.host}\n`,
    )
  } else {
    const address = yield* connect(session, to, elapsed)
    if (typeof address !== 'string') return address
    connections.set(key, { connection: network.openConnection(process.pid), address })
  }
  const { connection, address } = connections.get(key)!
  const tls = to.scheme === 'https' ? loadTlsConfig(process, options, to.host) : undefined
  if (tls && 'code' in tls) return tls
  const outgoing = tls ? withTls(request, tls, options.has('insecure')) : request
  const outcome = yield* wait(
    network.http(address, port, { ...outgoing, connection }, maxTime - elapsed()),
  )
  if (isReused && !outcome.ok && outcome.fault === 'reset') {
    yield* printVerbose(session, '* Connection died, retrying a fresh connect (retry count: 1)\n')
    return yield* transfer(session, to, request, startTime)
  }
  if (!outcome.ok) return toReceiveError(outcome, elapsed())
  if (request.headers.connection === 'close' || options.has('http1.0')) connection.close()
  const response = outcome.value
  recordPlaceholderSite(process, to, address)
  if (tls) {
    const error = tls.verify(response.certificate)
    const isTrusted = options.has('insecure') || !error
    yield* printVerbose(
      session,
      formatTlsLog(response, { isTrusted, error, version: tls.versions.at(-1) }),
    )
    if (!response.certificate) {
      const reason =
        alertReasons[response.tlsAlert ?? ''] ?? '0C6:SSL routines::packet length too long'
      return { code: 35, text: `TLS connect error: error:0A000${reason}` }
    }
    if (!isTrusted) return { code: 60, text: `SSL certificate problem: ${error}` }
    if (response.tlsAlert) return toAlertError(response.tlsAlert)
  }
  yield* printVerbose(session, formatRequestLog(request, to))
  return { response, address, isReused, isKept: connection.isOpen }
}

/** Resolves the host and connects to it. Returns its address. */
function* connect(
  session: CurlSession,
  to: ParsedUrl,
  elapsed: () => Micros,
): Task<string | CurlError> {
  const { process, options } = session
  const { network } = process.computer
  const { host, port } = connectTarget(options, to)
  const connectTimeout = Math.min(
    parseTimeout(options.value('connect-timeout')) ?? tcpConnectTimeout,
    parseTimeout(options.value('max-time')) ?? noLimit,
  )
  // curl asks no resolver for a name below localhost (RFC 6761).
  const isLocal = /\.localhost\.?$/i.test(host)
  const found = yield* wait(network.resolve(isLocal ? 'localhost' : host, connectTimeout))
  if (host === to.host) yield* reportNoInternet(process, to, found)
  const addresses = found.ok ? found.value : []
  const [ipv6, ipv4] = [6, 4].map((family) =>
    addresses.filter((address) => familyOf(address) === family),
  )
  const usable = options.has('ipv6') ? ipv6 : options.has('ipv4') ? ipv4 : addresses
  const address = usable?.[0]
  if (address === undefined) {
    const hasTimedOut = !found.ok && found.fault === 'timeout'
    const text = hasTimedOut
      ? `Resolving timed out after ${millisOf(elapsed())} milliseconds`
      : `Could not resolve host: ${to.host}`
    yield* printVerbose(session, `* ${text}\n* closing connection #0\n`)
    yield* printHostAdvice(process, to, 'curl')
    return { code: hasTimedOut ? 28 : 6, text }
  }
  if (address === placeholderAddress) yield* printHostAdvice(process, to, 'curl')
  if (address !== host)
    yield* printVerbose(
      session,
      `* Host ${host}:${port} was resolved.\n* IPv6: ${formatAddresses(ipv6)}\n* IPv4: ${formatAddresses(ipv4)}\n`,
    )
  const displayAddress = address.includes(':') ? `[${address}]` : address
  yield* printVerbose(session, `*   Trying ${displayAddress}:${port}...\n`)
  const connected = yield* wait(network.connect(address, port, connectTimeout - elapsed()))
  if (!connected.ok) {
    const error = toConnectError(connected.fault, to, elapsed(), connectTimeout < tcpConnectTimeout)
    yield* printVerbose(
      session,
      `* connect to ${address} port ${port} from ${localAddressFor(network, address)} port 43210 failed: ${errorMessages[connected.fault]}\n* ${error.text}\n* closing connection #0\n`,
    )
    if (isLocal) yield* printHostAdvice(process, to, 'curl')
    return error
  }
  yield* printVerbose(session, `* Connected to ${to.host} (${address}) port ${port}\n`)
  return address
}

function* printVerbose({ process, options }: CurlSession, text: string): Task<void> {
  if (options.has('verbose')) yield* process.errors.write(text)
}

/** OpenSSL's reason code and text for each alert with which a server refuses a client. */
const alertReasons: { readonly [alert: string]: string } = {
  'certificate required': '45C:SSL routines::tlsv13 alert certificate required',
  'unknown certificate authority': '418:SSL routines::tlsv1 alert unknown ca',
  'protocol version': '42E:SSL routines::tlsv1 alert protocol version',
  'internal error': '438:SSL routines::tlsv1 alert internal error',
  'expired certificate': '415:SSL routines::ssl/tls alert certificate expired',
}

function toAlertError(alert: string) {
  const reason = alertReasons[alert] ?? '412:SSL routines::ssl/tls alert bad certificate'
  return { code: 56, text: `OpenSSL SSL_read: error:0A000${reason}, errno 0` }
}

const formatAddresses = (addresses: readonly string[] = []) => addresses.join(', ') || '(none)'

/** Returns the local address that is used to reach `remote`: the address of the same IP family. */
const localAddressFor = ({ address, address6 }: SocketNetwork, remote: string) =>
  remote.includes(':') ? (address6 ?? '::') : address

/**
 * Applies `--resolve host:port:address` and `--connect-to host:port:host:port`, and returns the
 * host and port to connect to.
 */
function connectTarget(options: CurlOptions, to: ParsedUrl): { host: string; port: number } {
  for (const rule of options.values('resolve')) {
    const [name, port, address = ''] = rule.replace(/^[+]/, '').split(':')
    const isMatch = (name === to.host || name === '*') && Number(port) === to.port
    if (isMatch) return { host: address.split(',')[0] as string, port: to.port }
  }
  for (const rule of options.values('connect-to')) {
    const [name, port, host, toPort] = rule.split(':')
    const isMatch = (!name || name === to.host) && (!port || Number(port) === to.port)
    if (isMatch) return { host: host || to.host, port: Number(toPort) || to.port }
  }
  return to
}

const errorMessages: { readonly [error in NetworkError]: string } = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  reset: 'Connection reset by peer',
  unreachable: 'No route to host',
  name: 'Name does not resolve',
  again: 'Name does not resolve',
}

function toConnectError(
  error: NetworkError,
  { host, port }: ParsedUrl,
  elapsed: Micros,
  hasUserTimeout: boolean,
): CurlError {
  if (error === 'timeout' && hasUserTimeout) {
    return { code: 28, text: `Connection timed out after ${millisOf(elapsed)} milliseconds` }
  }
  const text = `Failed to connect to ${host} port ${port} after ${millisOf(elapsed)} ms: Could not connect to server`
  return { code: error === 'timeout' ? 28 : 7, text, isRefused: error === 'refused' }
}

function toReceiveError(
  { fault, reason }: NetworkResult<never> & { ok: false },
  elapsed: Micros,
): CurlError {
  if (fault === 'timeout') {
    const text = `Operation timed out after ${millisOf(elapsed)} milliseconds with 0 bytes received`
    return { code: 28, text }
  }
  return fault === 'reset' && reason === undefined
    ? { code: 56, text: 'Recv failure: Connection reset by peer' }
    : { code: 52, text: 'Empty reply from server' }
}

function formatTlsLog(
  { certificate }: HttpResponse,
  {
    isTrusted,
    error,
    version,
  }: { isTrusted: boolean; error: string | undefined; version: string | undefined },
): string {
  if (!certificate) return ''
  const cipher = version === 'TLSv1.3' ? 'TLS_AES_256_GCM_SHA384' : 'ECDHE-RSA-AES256-GCM-SHA384'
  return [
    `* SSL connection using ${version} / ${cipher} / X25519 / RSASSA-PSS`,
    '* ALPN: server accepted h2',
    '* Server certificate:',
    `*  subject: ${formatName(certificate.subject, '; ', '=')}`,
    `*  issuer: ${formatName(certificate.issuer, '; ', '=')}`,
    error
      ? `*  SSL certificate verify result: ${error}${isTrusted ? ', continuing anyway.' : ''}`
      : '*  SSL certificate verify ok.',
    '',
  ].join('\n')
}

function formatRequestLog(request: HttpRequest, to: ParsedUrl): string {
  const lines = Object.entries(request.headers).map(
    ([name, value]) => `> ${capitalizeHeader(name)}: ${value}\r\n`,
  )
  const version = to.scheme === 'https' ? 'HTTP/2' : 'HTTP/1.1'
  return `> ${request.method} ${request.path} ${version}\r\n${lines.join('')}> \r\n* Request completely sent off\n`
}

/** Capitalizes a header name: `user-agent` becomes `User-Agent`. */
function capitalizeHeader(name: string): string {
  return name.replace(
    /(^|-)([a-z])/g,
    (_, sign: string, letter: string) => sign + letter.toUpperCase(),
  )
}

export function buildRequest(
  options: CurlOptions,
  to: ParsedUrl,
  method: string,
  extraHeaders: { readonly [name: string]: string },
  body: string,
): HttpRequest {
  const headers: { [name: string]: string } = { host: hostHeader(to) }
  const userHeaders = options.values('header').map((line) => {
    const [, name = line, value = ''] = /^([^:;]*)[:;]\s*([\s\S]*)$/.exec(line) ?? []
    return [name.toLowerCase(), value] as const
  })
  const agent = options.value('user-agent') ?? 'curl/8.14.1'
  const defaultHeaders = { 'user-agent': agent, accept: '*/*', ...extraHeaders }
  for (const [name, value] of [...Object.entries(defaultHeaders), ...userHeaders]) {
    if (value === '') delete headers[name]
    else headers[name] = value
  }
  const request = { method, path: to.path, headers, body }
  return to.scheme === 'https' ? { ...request, tls: to.host } : request
}

/** Parses a timeout in seconds. Undefined if it is missing or not positive. */
function parseTimeout(text: string | undefined): Micros | undefined {
  const number = Number(text)
  return text === undefined || !(number > 0) ? undefined : Math.round(seconds(number))
}

function millisOf(time: Micros): number {
  return Math.round(time / 1_000)
}
