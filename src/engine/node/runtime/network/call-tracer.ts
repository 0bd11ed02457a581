import type { Micros } from '../../../sim/time'
import type { HopSink, NetworkPayload } from '../../../userland/net/network'
import { nfsPort } from '../../../userland/net/nfs'

/** The ports of ping, DNS, NFS, the API server and the kubelet, whose traffic is not an app's. */
const infrastructurePorts = new Set([0, 53, nfsPort, 6443, 10_250])

const connectionsMax = 64

/** A successful step toward a request. */
interface DialStep {
  readonly type: 'lookup' | 'connect'
  /** The host that the program began with. */
  readonly host: string
  readonly addresses: readonly string[]
  readonly trace: HopSink | undefined
}

interface CallTracerDeps {
  now(): Micros
  startTrace(): HopSink | undefined
  /** Returns the trace of the request that a program is serving. Undefined between requests. */
  servedTrace(): HopSink | undefined
}

/**
 * Chooses the traces of a container's outgoing requests. A program such as curl resolves a name,
 * connects to the address and then sends. Such steps count as one request to that name, if each
 * begins at the instant at which the previous one ended.
 */
export class CallTracer {
  readonly #deps: CallTracerDeps
  #lastStep: (DialStep & { readonly at: Micros }) | undefined
  /** The names of the connections that programs opened by address, by session and address. */
  readonly #connectionHosts = new Map<string, string>()

  constructor(deps: CallTracerDeps) {
    this.#deps = deps
  }

  /** Opens a trace, inside that of the request that is being forwarded or served, if any. */
  open(host: string, { http }: NetworkPayload = {}): HopSink | undefined {
    const nested =
      http && 'trace' in http
        ? http.trace?.open(host, 'forward')
        : this.#deps.servedTrace()?.open(host, http?.call?.isOptional ? 'optional' : 'dependency')
    return nested ?? this.#deps.startTrace()?.open(host, 'forward')
  }

  /** Returns a payload's trace, and the name that `host` was resolved from, or else `host`. */
  continue(host: string, port: number, payload: NetworkPayload): Pick<DialStep, 'host' | 'trace'> {
    if (payload.http?.call?.isConnectOnly) return { host, trace: undefined }
    if (payload.http?.call) return { host, trace: this.open(host, payload) }
    if (infrastructurePorts.has(port)) return { host, trace: undefined }
    const step = this.#lastStep
    this.#lastStep = undefined
    const session = payload.http?.connection?.id ?? payload.protocolMessage?.session
    const connection = session ? `${session} ${host}` : ''
    const hosts = this.#connectionHosts
    if (step?.at !== this.#deps.now() || !step.addresses.includes(host)) {
      return { host, trace: this.open(hosts.get(connection) ?? host, payload) }
    }
    if (connection) hosts.set(connection, step.host)
    if (hosts.size > connectionsMax) hosts.delete(hosts.keys().next().value ?? '')
    if (step.type === 'lookup') return step
    if (payload.http || payload.protocolMessage) step.trace?.discard()
    return { host: step.host, trace: this.open(step.host, payload) }
  }

  recordStep(step: DialStep): void {
    this.#lastStep = { ...step, at: this.#deps.now() }
  }
}
