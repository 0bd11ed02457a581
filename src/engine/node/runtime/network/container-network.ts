import { Future } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { bytesOf, textOf } from '../../../std/bytes'
import { parseIpv4 } from '../../../std/ipv4'
import { TcpConnection } from '../../../userland/net/connection'
import {
  closedError,
  connectionOf,
  type DialOptions,
  type HttpRequest,
  type HttpResponse,
  type NetworkError,
  type NetworkPayload,
  type NetworkResult,
  type PortService,
  type ProtocolMessage,
  type ResolveOptions,
  type Socket,
  type SocketNetwork,
  transportOf,
  type UnseenFailure,
} from '../../../userland/net/network'
import type { HttpOutcome } from '../../../userland/net/pod-port'
import type { PortReply } from '../../../userland/net/refusals'
import { RequestChain } from '../../../userland/net/request-chain'
import type { Computer } from '../../../userland/shell/process'
import type { ProcessTable } from '../../../userland/shell/process-table'
import type { ContainerCpu } from '../resources/container-cpu'
import { serveOnCpu } from '../resources/request-cpu'
import { CallLog } from './call-log'
import { CallTracer } from './call-tracer'
import { isPacket, type ServedPort } from './dispatch'
import { OpenConnections } from './open-connections'
import type { PodNetworkPlugin } from './pod-network'
import type { PortOwner, Protocol, Sockets } from './sockets'
import { StubResolver, type StubResolverDeps } from './stub-resolver'

export interface NetworkOwner extends PortOwner {
  /** Writes a line to the container's log. */
  log(line: string): void
  /** Ends the container after an exception in one of its programs, and returns the message. */
  crash(error: unknown): string
}

export interface ContainerNetworkDeps extends StubResolverDeps {
  readonly plugin: Pick<
    PodNetworkPlugin,
    'request' | 'otherFamily' | 'routersBetween' | 'startTrace'
  >
  /** The pod, as `namespace/name`. Absent outside containers. */
  readonly pod?: string
  readonly sandboxId: string
  readonly sockets: Sockets
  readonly owner: NetworkOwner
  /** The CPU on which servers handle their requests. Absent outside containers. */
  readonly cpu?: ContainerCpu
  readonly processes?: () => ProcessTable
  /** The power of the container's machine. Absent outside containers. */
  readonly computer?: Pick<Computer, 'watchPower'>
  /** Receives the log at the container's first call. Absent outside containers. */
  readonly onCallLog?: (log: CallLog) => void
}

type RequestContext = Pick<HttpRequest, 'chain' | 'trace'>

const connectionsMax = 256
const loopMessage =
  'kubarium: dropped a request that servers forward in a loop. Check where this one sends its requests.'

/** The pod's network, as the programs of one container see it. */
export class ContainerNetwork implements SocketNetwork {
  readonly #deps: ContainerNetworkDeps
  #dns: StubResolver | undefined
  /** The server address of each open connection. A name is resolved only to open a connection. */
  #peers: Map<string, string> | undefined
  /**
   * The context of the request that a program is handling, which links it to the requests that it
   * causes, for traces and to detect proxy loops. Undefined between requests.
   */
  #context: RequestContext | undefined
  #lazyTracer: CallTracer | undefined
  #lazyCallLog: CallLog | undefined
  /** The connections of each process, by PID. */
  #connections: Map<number, OpenConnections> | undefined
  #connectionCount = 0
  /** Whether the container has exited, so that its programs' callbacks must not run. */
  #hasEnded = false
  /** Whether a program has sent a request or resolved a name. */
  hasSentRequests = false
  /** Whether a program has read the pod's IP address. */
  hasReadAddress = false
  /**
   * When the container opened its first and its latest port, on the monotonic clock. Undefined if
   * it has opened none.
   */
  opened: { readonly first: Micros; readonly last: Micros } | undefined

  constructor(deps: ContainerNetworkDeps) {
    this.#deps = deps
  }

  get address(): string {
    this.hasReadAddress = true
    return this.#deps.address
  }

  get address6(): string | undefined {
    return this.#deps.plugin.otherFamily(this.address)
  }

  routersTo(address: string): number {
    return this.#deps.plugin.routersBetween?.(this.address, address) ?? 0
  }

  get sockets(): readonly Socket[] {
    return this.#deps.sockets.all
  }

  get #tracer(): CallTracer {
    const { now, plugin, pod } = this.#deps
    this.#lazyTracer ??= new CallTracer({
      now,
      startTrace: () => plugin.startTrace?.(pod),
      servedTrace: () => this.#context?.trace,
    })
    return this.#lazyTracer
  }

  get #callLog(): CallLog {
    if (!this.#lazyCallLog) {
      this.#lazyCallLog = new CallLog(this.#deps.now)
      this.#deps.onCallLog?.(this.#lazyCallLog)
    }
    return this.#lazyCallLog
  }

  /** Whether a process of the container's own command is running at this instant. */
  get #isOwnProgram(): boolean {
    const { onCallLog, processes } = this.#deps
    return !!onCallLog && processes?.().stepping?.isFromExec === false
  }

  noteFailedCall(call: UnseenFailure): void {
    if (this.#deps.processes?.().stepping?.isFromExec) return
    this.#callLog.add({ ...call, isForRequest: !!this.#context })
  }

  resolve(
    name: string,
    timeout: Micros,
    { isCheck, nameServers, trace: forwarded }: ResolveOptions = {},
  ): Future<NetworkResult<readonly string[]>> {
    const trace = isCheck
      ? undefined
      : (forwarded?.open(name, 'forward') ?? this.#tracer.open(name))
    const result = this.#resolve(name, timeout, { trace, nameServers })
    if (!isCheck && !this.#context && this.#isOwnProgram)
      result.onDone(this.#callLog.beginLookup(name))
    result.onDone((found) => {
      if (!trace || !found.ok) return
      this.#tracer.recordStep({ type: 'lookup', host: name, addresses: found.value, trace })
    })
    return result
  }

  #resolve(
    name: string,
    timeout: Micros,
    { trace, nameServers }: ResolveOptions,
  ): Future<NetworkResult<readonly string[]>> {
    this.hasSentRequests = true
    this.#dns ??= new StubResolver({
      ...this.#deps,
      isDual: this.#deps.plugin.otherFamily(this.#deps.address) !== undefined,
    })
    const result = new Future<NetworkResult<readonly string[]>>()
    const resolve = this.#resolveInContext(result)
    this.#dns.resolve(name, timeout, { trace, nameServers }).onDone((found) => {
      if (!found.ok) trace?.recordLookupFailure(found.fault === 'name' ? 'unknown' : 'silent')
      resolve(found)
    })
    return result
  }

  connect(
    host: string,
    port: number,
    timeout: Micros,
    { isCheck }: DialOptions = {},
  ): Future<NetworkResult<undefined>> {
    const call = isCheck ? undefined : this.#tracer.continue(host, port, {})
    return this.#send(host, port, { trace: call?.trace }, timeout, () => {
      if (call) this.#tracer.recordStep({ ...call, type: 'connect', addresses: [host] })
      return undefined
    })
  }

  http(
    host: string,
    port: number,
    request: HttpRequest,
    timeout: Micros,
  ): Future<NetworkResult<HttpResponse>> {
    const convert = ({
      status,
      headers,
      certificate,
      tlsAlert,
      body,
    }: HttpOutcome): HttpResponse => ({
      status,
      body,
      ...(headers ? { headers } : {}),
      ...(certificate ? { certificate } : {}),
      ...(tlsAlert ? { tlsAlert } : {}),
    })
    const chain = this.#extendChain(request.chain)
    if (!chain) return this.#dropLoop('reset')
    const { trace } = this.#tracer.continue(host, port, { http: request })
    return this.#send(host, port, { http: { ...request, chain, trace }, trace }, timeout, convert)
  }

  sendMessage(
    host: string,
    port: number,
    protocolMessage: ProtocolMessage,
    timeout: Micros,
  ): Future<NetworkResult<string>> {
    const convert = isPacket(protocolMessage) ? ({ body }: HttpOutcome) => body : bodyText
    const chain = this.#extendChain(protocolMessage.chain)
    if (!chain) return this.#dropLoop(isPacket(protocolMessage) ? 'timeout' : 'reset')
    const { trace } = this.#tracer.continue(host, port, { protocolMessage })
    return this.#send(
      host,
      port,
      { protocolMessage: { ...protocolMessage, chain }, trace },
      timeout,
      convert,
    )
  }

  openConnection(pid: number): TcpConnection {
    const { computer, now } = this.#deps
    // The time keeps the id apart from those of the pod's other containers.
    const id = `${pid}.${now()}.${++this.#connectionCount}`
    const connection = new TcpConnection(id, computer?.watchPower?.())
    this.#connectionsOf(pid).addOpened(connection)
    return connection
  }

  drain(pid: number): Future<void> {
    return this.#connectionsOf(pid).drain()
  }

  #connectionsOf(pid: number): OpenConnections {
    this.#connections ??= new Map()
    const found = this.#connections.get(pid) ?? new OpenConnections(this.#deps.now)
    this.#connections.set(pid, found)
    return found
  }

  listen(port: number, pid: number, handlers: PortService): boolean {
    if (this.#hasEnded) return true
    const service = this.#guard(handlers, pid)
    const { sandboxId, sockets, owner } = this.#deps
    const address = service.isLoopbackOnly ? '127.0.0.1' : this.#deps.address
    const { protocol = 'tcp', routes } = service
    const last = this.#deps.now()
    this.opened = { first: this.opened?.first ?? last, last }
    return sockets.open({ protocol, address, port, pid, service, owner, sandboxId, routes })
  }

  close(port: number, protocol: Protocol = 'tcp'): void {
    this.#deps.sockets.close(
      (listener) =>
        listener.port === port &&
        listener.protocol === protocol &&
        listener.owner === this.#deps.owner,
    )
  }

  /** Closes the sockets of a process that has exited, or of the container if `pid` is undefined. */
  closeAll(pid?: number): void {
    this.#deps.sockets.close(
      (listener) =>
        listener.owner === this.#deps.owner && (pid === undefined || listener.pid === pid),
    )
    this.#hasEnded ||= pid === undefined
    for (const owner of pid === undefined ? (this.#connections?.keys() ?? []) : [pid]) {
      this.#connections?.get(owner)?.closeAll()
      this.#connections?.delete(owner)
    }
  }

  #extendChain(parent = this.#context?.chain): RequestChain | undefined {
    return parent ? parent.extend() : new RequestChain()
  }

  #dropLoop<T>(fault: NetworkError): Future<NetworkResult<T>> {
    this.#deps.owner.log(loopMessage)
    return Future.resolved({ ok: false, fault })
  }

  /**
   * Runs a program's callback in a request's context. If the callback throws, the container crashes
   * and `fallback` provides the result.
   */
  #run<T>(
    context: RequestContext | undefined,
    callback: () => T,
    fallback: (message: string) => T,
  ): T {
    const outer = this.#context
    this.#context = context
    try {
      return callback()
    } catch (error) {
      return fallback(this.#deps.owner.crash(error))
    } finally {
      this.#context = outer
    }
  }

  #guard(service: PortService, pid: number): ServedPort {
    const { http, onMessage } = service
    const { cpu, processes } = this.#deps
    const guarded = { ...service, cpu, connections: this.#connectionsOf(pid) }
    const server = cpu && { cpu, process: processes?.().find(pid) }
    if (http) {
      guarded.http = (request, from) =>
        serveOnCpu(server, () =>
          this.#run(request, () => http.call(service, request, from), internalError),
        )
    }
    if (onMessage) {
      guarded.onMessage = (message, from) =>
        serveOnCpu(server, () =>
          this.#run(
            message,
            () => onMessage.call(service, message, from),
            () => '',
          ),
        )
    }
    return guarded
  }

  /**
   * Returns a function that resolves `future` with the current request context restored, so that
   * requests sent from its callbacks belong to the same trace and proxy loop limit.
   */
  #resolveInContext<T>(future: Future<T>): (value: T) => void {
    const context = this.#context
    return (value) => {
      if (this.#hasEnded) return
      this.#run(
        context,
        () => future.resolve(value),
        () => {},
      )
    }
  }

  #send<T extends PortReply>(
    host: string,
    port: number,
    payload: NetworkPayload,
    timeout: Micros,
    convert: (outcome: HttpOutcome) => T,
  ): Future<NetworkResult<T>> {
    const kept = connectionOf(payload)
    if (kept && !kept.isOpen) {
      payload.trace?.discard()
      return Future.resolved({ ok: false, fault: 'reset' })
    }
    const result = new Future<NetworkResult<T>>()
    const isForRequest = !!this.#context
    // Neither a ping, which has no port, nor a datagram shows whether a server listens.
    const isOwn = !isForRequest && port > 0 && transportOf(payload) === 'tcp' && this.#isOwnProgram
    if ((isForRequest || isOwn) && !payload.http?.call)
      result.onDone(this.#callLog.begin({ host, port, isForRequest }, payload))
    if (kept) result.onDone(({ ok }) => ok || kept.close())
    this.hasSentRequests = true
    const resolve = this.#resolveInContext(result)
    const { plugin, now } = this.#deps
    const until = now() + timeout
    const session = transportOf(payload) === 'tcp' && (kept?.id ?? payload.protocolMessage?.session)
    const connection = session ? `${session} ${host}` : undefined
    const sendTo = (address: string) => {
      const left = Math.max(0, until - now())
      plugin.request(this.address, { host: address, port }, payload, left).onDone((outcome) => {
        if (connection) this.#setPeer(connection, outcome.error === undefined ? address : undefined)
        if (outcome.error === undefined) resolve({ ok: true, value: convert(outcome) })
        else resolve(failureOf(outcome))
      })
    }
    const isAddress = host === 'localhost' || host.includes(':') || parseIpv4(host) !== undefined
    const known = (connection && this.#peers?.get(connection)) || payload.http?.call?.address
    const peer = isAddress ? host : known
    if (peer) sendTo(peer)
    else {
      this.#resolve(host, timeout, payload).onDone((found) => {
        if (found.ok) sendTo(found.value[0] as string)
        else resolve(found)
      })
    }
    return result
  }

  /** Records a connection's server address, or that the connection has failed if it is undefined. */
  #setPeer(connection: string, address: string | undefined): void {
    this.#peers ??= new Map()
    this.#peers.delete(connection)
    if (this.#peers.size >= connectionsMax)
      this.#peers.delete(this.#peers.keys().next().value ?? '')
    if (address !== undefined) this.#peers.set(connection, address)
  }
}

const internalError = (message: string): HttpResponse => ({
  status: 500,
  body: bytesOf(`${message}\n`),
})

const bodyText = ({ body }: HttpOutcome) => textOf(body)

const errorPatterns: readonly (readonly [RegExp, NetworkError])[] = [
  [/refused/, 'refused'],
  [/timed out/, 'timeout'],
  [/reset/, 'reset'],
  [/resolve host/, 'name'],
]

function failureOf({ error = '', wasReceived }: HttpOutcome): NetworkResult<never> {
  if (wasReceived) return { ok: false, fault: 'timeout', wasReceived }
  if (error.startsWith(closedError)) {
    return { ok: false, fault: 'reset', reason: error.slice(`${closedError}: `.length) }
  }
  const fault = errorPatterns.find(([pattern]) => pattern.test(error))?.[1] ?? 'unreachable'
  return { ok: false, fault }
}
