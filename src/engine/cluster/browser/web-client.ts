import { parseAddress } from '../../api/networking/address-range'
import type { Certificate } from '../../api/pki/certificate'
import { anyWorker } from '../../lab/commands/commands'
import type { BrowserError } from '../../lab/traffic/browser'
import type { Hop } from '../../lab/traffic/hops'
import type { LostForward } from '../../lab/traffic/port-forward'
import { redirectsMax } from '../../lab/traffic/web-page'
import { type HopTrace, isLoopbackHost } from '../../node/network/request-trace'
import type { Machine } from '../../sim/machine'
import type { ProcessEnv } from '../../sim/process'
import { firstOf, type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { encodeBase64 } from '../../std/base64'
import { bytesOf } from '../../std/bytes'
import { jsonEqual } from '../../std/json-equal'
import {
  type HttpRequest,
  type HttpResponse,
  headerOf,
  type NetworkError,
  type SocketNetwork,
} from '../../userland/net/network'
import { isPlaceholderCertificate } from '../../userland/net/placeholder-sites'
import { hostHeader, type ParsedUrl } from '../../userland/net/url'
import type { LabHost } from '../lab-program/lab-program'
import { chooseWorker } from '../traffic/any-worker'
import type { IngressHost } from '../traffic/ingress-hosts'
import { CookieJar } from './cookies'
import { originOf, parseWebUrl, resolveWebUrl } from './web-url'

export interface BrowserDeps {
  readonly env: ProcessEnv
  readonly lab: LabHost
  /** By local port. */
  readonly lostForwards: ReadonlyMap<number, LostForward>
  /** The network of the user's computer. */
  network(): SocketNetwork
  /** The network that `localhost` names. Undefined while an exam's machine is off. */
  localNetwork(): SocketNetwork | undefined
}

export interface WebRequest {
  readonly url: ParsedUrl
  readonly accept: string
  readonly form?: string | undefined
}

/** The last request after all redirects, with its result. */
export interface BrowserExchange {
  readonly url: ParsedUrl
  readonly result: HttpResponse | BrowserError
  readonly hops: readonly Hop[]
}

/** Both are those of the connection test. A real browser waits longer. */
const connectTimeout = seconds(5)
const responseTimeout = seconds(30)
const redirectStatuses = [301, 302, 303, 307, 308]

const networkErrors: { readonly [error in NetworkError]: BrowserError } = {
  refused: 'ERR_CONNECTION_REFUSED',
  timeout: 'ERR_CONNECTION_TIMED_OUT',
  reset: 'ERR_CONNECTION_RESET',
  unreachable: 'ERR_ADDRESS_UNREACHABLE',
  name: 'ERR_NAME_NOT_RESOLVED',
  again: 'ERR_NAME_NOT_RESOLVED',
}

/** Replicas of an ingress controller each make their own certificate, which should need one click. */
const identityOf = ({ issuer, names }: Certificate) => ({ issuer, names })

/** The browser's HTTP client, with its cookies and logins. Each request opens a new connection. */
export class WebClient {
  readonly #deps: BrowserDeps
  readonly #cookies = new CookieJar()
  /** The `Authorization` header for each origin. */
  readonly #logins = new Map<string, string>()
  /** The latest certificate that each host presented, and the one that the user accepted. */
  readonly #presented = new Map<string, Certificate>()
  readonly #accepted = new Map<string, Certificate | undefined>()
  #requestCount = 0

  constructor(deps: BrowserDeps) {
    this.#deps = deps
  }

  /** Stores the login of a URL that has one, and returns the URL as the address bar shows it. */
  takeLogin(text: string): string {
    const url = parseWebUrl(text)
    if (url?.user === undefined) return url?.text ?? text
    const login = bytesOf(url.user).replace(/%([\da-f]{2})/gi, (_, hex) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    )
    this.#logins.set(originOf(url), `Basic ${encodeBase64(login)}`)
    return url.text
  }

  certificateOf(host: string): Certificate | undefined {
    return this.#presented.get(host)
  }

  acceptCertificate(url: string): void {
    const host = parseWebUrl(url)?.host ?? ''
    this.#accepted.set(host, this.#presented.get(host))
  }

  /** Sends a request, and follows its redirects. */
  *fetch(first: WebRequest): Task<BrowserExchange> {
    let request = first
    for (let count = 0; count <= redirectsMax; count++) {
      const trace = this.#deps.lab.trafficDeps.requests.startTrace('internet')
      trace.open(request.url.host, 'forward')
      const result = yield* this.#send(request, trace)
      const exchange = { url: request.url, result, hops: trace.hops }
      if (typeof result === 'string' || !redirectStatuses.includes(result.status)) return exchange
      const location = headerOf(result, 'location')
      if (location === undefined) return exchange
      const url = resolveWebUrl(request.url, location)
      if (!url) return { ...exchange, result: 'ERR_INVALID_URL' }
      request = { ...request, url, form: result.status >= 307 ? request.form : undefined }
    }
    return { url: first.url, result: 'ERR_TOO_MANY_REDIRECTS', hops: [] }
  }

  *#send(request: WebRequest, trace: HopTrace): Task<BrowserExchange['result']> {
    const { url } = request
    const { env, network, localNetwork } = this.#deps
    const address = yield* this.#resolve(url, trace)
    if (address === undefined) return 'ERR_NAME_NOT_RESOLVED'
    const sender = isLoopbackHost(address) ? localNetwork() : network()
    if (!sender) return 'ERR_CONNECTION_REFUSED'
    const sent = sender.http(address, url.port, { ...this.#build(request), trace }, responseTimeout)
    // An exam's machine that loses power takes the request's own timer with it.
    yield* wait(firstOf(sent, env.clock.sleep(responseTimeout + connectTimeout)))
    const result = sent.value
    if (!result) return 'ERR_TIMED_OUT'
    if (!result.ok) return result.wasReceived ? 'ERR_TIMED_OUT' : networkErrors[result.fault]
    const { certificate, tlsAlert } = result.value
    if (url.scheme === 'https') {
      if (!certificate) return 'ERR_SSL_PROTOCOL_ERROR'
      this.#presented.set(url.host, certificate)
      if (!this.#trusts(url.host, certificate)) return 'ERR_CERT_AUTHORITY_INVALID'
      if (tlsAlert) return 'ERR_BAD_SSL_CLIENT_AUTH_CERT'
    }
    const cookie = headerOf(result.value, 'set-cookie')
    if (cookie) this.#cookies.store(url, cookie, env.clock.monotonic())
    return result.value
  }

  /** No public authority signs certificates here, so each needs the user's consent. */
  #trusts(host: string, certificate: Certificate): boolean {
    const accepted = this.#accepted.get(host)
    if (accepted) return jsonEqual(identityOf(accepted), identityOf(certificate))
    return isPlaceholderCertificate(certificate)
  }

  #build({ url, accept, form }: WebRequest): HttpRequest {
    const cookie = this.#cookies.headerFor(url, this.#deps.env.clock.monotonic())
    const authorization = this.#logins.get(originOf(url))
    const body = bytesOf(form ?? '')
    const headers = {
      host: hostHeader(url),
      'user-agent': 'Mozilla/5.0 (X11; Linux x86_64) Kubarium',
      accept,
      ...(cookie && { cookie }),
      ...(authorization && { authorization }),
      ...(form !== undefined && {
        'content-type': 'application/x-www-form-urlencoded',
        'content-length': String(body.length),
      }),
    }
    const method = form === undefined ? 'GET' : 'POST'
    const request = { method, path: url.path, headers, body, connectTimeout }
    if (url.scheme !== 'https') return request
    return { ...request, tls: url.host, acceptsServer: (one) => this.#trusts(url.host, one) }
  }

  /** Tries /etc/hosts and DNS, and then the hosts of Ingresses and Gateways, as Visitors do. */
  *#resolve({ host, port }: ParsedUrl, trace: HopTrace): Task<string | undefined> {
    const { env, lab, network } = this.#deps
    if (host === 'localhost' || host === '0.0.0.0') return '127.0.0.1'
    if (parseAddress(host) !== undefined) return host
    if (host === anyWorker)
      return chooseWorker(lab.sim.machine(env.self.ip) as Machine, port, this.#requestCount++)?.ip
    const found = yield* wait(network().resolve(host, connectTimeout, { isCheck: true }))
    if (found.ok) return found.value[0]
    const ingressHost = lab.trafficDeps.ingressHosts.resolve(host)
    if (!ingressHost && host.endsWith('.localhost')) return '127.0.0.1'
    const { address, ...gate }: IngressHost = ingressHost ?? { fault: 'unknown' }
    const addresses = address === undefined ? [] : [address]
    trace.add({ type: 'name', machine: 'internet', name: host, addresses, ...gate })
    return address
  }
}
