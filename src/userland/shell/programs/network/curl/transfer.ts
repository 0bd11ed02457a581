import { type Task, wait } from '../../../../../sim/task'
import { type Micros, seconds } from '../../../../../sim/time'
import type { HttpRequest, HttpResponse, Network, NetworkError } from '../../../../net/network'
import type { Process } from '../../../process'
import { familyOf } from '../addresses'
import { certificateFault } from '../trust'
import { hostHeader, type WebAddress } from '../url'
import type { CurlOptions } from './options'

export interface Transfer {
  readonly answer: HttpResponse
  readonly address: string
}

/** A failure of curl: its exit code and its error message. */
export interface CurlFault {
  readonly code: number
  readonly text: string
  readonly isRefused?: boolean
}

/** Roughly how long Linux retries a TCP SYN before `connect` times out. */
const kernelPatience = seconds(130)
const noLimit = seconds(86_400)

/**
 * Resolves the host, connects and sends one request. With `-v`, prints each step to standard error.
 */
export function* transfer(
  process: Process,
  options: CurlOptions,
  to: WebAddress,
  request: HttpRequest,
): Task<Transfer | CurlFault> {
  const { computer } = process
  const { network } = computer
  const began = computer.now()
  const spent = () => computer.now() - began
  const total = timeOf(options.value('max-time')) ?? noLimit
  const patience = Math.min(timeOf(options.value('connect-timeout')) ?? kernelPatience, total)
  const tell = (text: string) => (options.has('verbose') ? process.errors.write(text) : nothing())
  const { host, port } = resolvedTo(options, to)

  const found = yield* wait(network.resolve(host, patience))
  const all = found.ok ? found.value : []
  const [six, four] = [6, 4].map((family) => all.filter((one) => familyOf(one) === family))
  const usable = options.has('ipv6') ? six : options.has('ipv4') ? four : all
  const address = usable?.[0]
  if (address === undefined) {
    const isSlow = !found.ok && found.fault === 'timeout'
    const text = isSlow
      ? `Resolving timed out after ${millisOf(spent())} milliseconds`
      : `Could not resolve host: ${to.host}`
    yield* tell(`* ${text}\n* closing connection #0\n`)
    return { code: isSlow ? 28 : 6, text }
  }
  if (address !== host)
    yield* tell(
      `* Host ${host}:${port} was resolved.\n* IPv6: ${listOf(six)}\n* IPv4: ${listOf(four)}\n`,
    )
  const shown = address.includes(':') ? `[${address}]` : address
  yield* tell(`*   Trying ${shown}:${port}...\n`)
  const connected = yield* wait(network.connect(address, port, patience - spent()))
  if (!connected.ok) {
    const fault = connectFault(connected.fault, to, spent(), patience < kernelPatience)
    yield* tell(
      `* connect to ${address} port ${port} from ${own(network, address)} port 43210 failed: ${why[connected.fault]}\n* ${fault.text}\n* closing connection #0\n`,
    )
    return fault
  }
  yield* tell(`* Connected to ${to.host} (${address}) port ${port}\n`)
  const outcome = yield* wait(network.http(address, port, request, total - spent()))
  if (!outcome.ok) return answerFault(outcome.fault, spent())
  const answer = outcome.value
  if (to.scheme === 'https') {
    const fault = certificateFault(process, answer.certificate, to.host, options.value('cacert'))
    const isTrusted = options.has('insecure') || !fault
    yield* tell(tlsText(answer, isTrusted, fault))
    if (!answer.certificate) {
      return {
        code: 35,
        text: 'TLS connect error: error:0A0000C6:SSL routines::packet length too long',
      }
    }
    if (!isTrusted) return { code: 60, text: `SSL certificate problem: ${fault}` }
  }
  yield* tell(requestText(request, to))
  return { answer, address }
}

function* nothing(): Task<void> {}

const listOf = (addresses: readonly string[] = []) => addresses.join(', ') || '(none)'

/** Returns the local address that is used to reach `remote`: the address of the same IP family. */
const own = ({ address, address6 }: Network, other: string) =>
  other.includes(':') ? (address6 ?? '::') : address

/**
 * Applies `--resolve host:port:address` and `--connect-to host:port:host:port`, and returns the
 * host and port to connect to.
 */
function resolvedTo(options: CurlOptions, to: WebAddress): { host: string; port: number } {
  for (const rule of options.values('resolve')) {
    const [name, port, address = ''] = rule.replace(/^[+]/, '').split(':')
    const isMeant = (name === to.host || name === '*') && Number(port) === to.port
    if (isMeant) return { host: address.split(',')[0] as string, port: to.port }
  }
  for (const rule of options.values('connect-to')) {
    const [name, port, host, other] = rule.split(':')
    const isMeant = (!name || name === to.host) && (!port || Number(port) === to.port)
    if (isMeant) return { host: host || to.host, port: Number(other) || to.port }
  }
  return to
}

const why: { readonly [fault in NetworkError]: string } = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  reset: 'Connection reset by peer',
  unreachable: 'No route to host',
  name: 'Name does not resolve',
  again: 'Name does not resolve',
}

function connectFault(
  fault: NetworkError,
  { host, port }: WebAddress,
  spent: Micros,
  isLimited: boolean,
): CurlFault {
  if (fault === 'timeout' && isLimited) {
    return { code: 28, text: `Connection timed out after ${millisOf(spent)} milliseconds` }
  }
  const text = `Failed to connect to ${host} port ${port} after ${millisOf(spent)} ms: Could not connect to server`
  return { code: fault === 'timeout' ? 28 : 7, text, isRefused: fault === 'refused' }
}

function answerFault(fault: NetworkError, spent: Micros): CurlFault {
  if (fault === 'timeout') {
    const text = `Operation timed out after ${millisOf(spent)} milliseconds with 0 bytes received`
    return { code: 28, text }
  }
  return fault === 'reset'
    ? { code: 56, text: 'Recv failure: Connection reset by peer' }
    : { code: 52, text: 'Empty reply from server' }
}

function tlsText({ certificate }: HttpResponse, isTrusted: boolean, fault?: string): string {
  if (!certificate) return ''
  return [
    '* SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384 / X25519 / RSASSA-PSS',
    '* ALPN: server accepted h2',
    '* Server certificate:',
    `*  subject: ${certificate.subject.replaceAll(' = ', '=').replaceAll(', ', '; ')}`,
    `*  issuer: ${certificate.issuer.replaceAll(' = ', '=').replaceAll(', ', '; ')}`,
    fault
      ? `*  SSL certificate verify result: ${fault}${isTrusted ? ', continuing anyway.' : ''}`
      : '*  SSL certificate verify ok.',
    '',
  ].join('\n')
}

function requestText(request: HttpRequest, to: WebAddress): string {
  const lines = Object.entries(request.headers).map(
    ([name, value]) => `> ${headerName(name)}: ${value}\r\n`,
  )
  const version = to.scheme === 'https' ? 'HTTP/2' : 'HTTP/1.1'
  return `> ${request.method} ${request.path} ${version}\r\n${lines.join('')}> \r\n* Request completely sent off\n`
}

/** Capitalizes a header name: `user-agent` becomes `User-Agent`. */
function headerName(name: string): string {
  return name.replace(
    /(^|-)([a-z])/g,
    (_, sign: string, letter: string) => sign + letter.toUpperCase(),
  )
}

export function requestFor(
  options: CurlOptions,
  to: WebAddress,
  method: string,
  more: { readonly [name: string]: string },
  body: string,
): HttpRequest {
  const headers: { [name: string]: string } = { host: hostHeader(to) }
  const given = options.values('header').map((line) => {
    const [, name = line, value = ''] = /^([^:;]*)[:;]\s*([\s\S]*)$/.exec(line) ?? []
    return [name.toLowerCase(), value] as const
  })
  const agent = options.value('user-agent') ?? 'curl/8.14.1'
  const usual = { 'user-agent': agent, accept: '*/*', ...more }
  for (const [name, value] of [...Object.entries(usual), ...given]) {
    if (value === '') delete headers[name]
    else headers[name] = value
  }
  const request = { method, path: to.path, headers, body }
  return to.scheme === 'https' ? { ...request, tls: to.host } : request
}

/** Parses a timeout in seconds. Undefined if it is missing or not positive. */
function timeOf(text: string | undefined): Micros | undefined {
  const number = Number(text)
  return text === undefined || !(number > 0) ? undefined : Math.round(seconds(number))
}

function millisOf(time: Micros): number {
  return Math.round(time / 1_000)
}
