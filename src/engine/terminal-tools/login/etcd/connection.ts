// How `etcdctl` reaches its endpoints: `clientConfigFromCmd`, and the retries of etcd's client.

import { formatMicroTime } from '../../../api/machinery/time'
import { loadCertificates, loadKeyPair } from '../../../api/pki/files'
import { type ClientTls, EtcdClient } from '../../../control-plane/etcd/client'
import type { EtcdResponses } from '../../../control-plane/etcd/responses'
import {
  clientPort,
  type EtcdRequest,
  type EtcdResult,
  etcdFailure,
  type Member,
} from '../../../control-plane/etcd/rpc'
import { Future, type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { defineFlags } from '../../../std/pflag/flags'
import { errorText } from '../../../userland/files/errno'
import { lazyReader } from '../../../userland/files/lazy-file'
import { CliFailure } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import { badArgs } from './command-line'

export const connectionFlags = defineFlags({
  bool: 'debug insecure-skip-tls-verify insecure-transport',
  duration: 'command-timeout=5s dial-timeout keepalive-time keepalive-timeout',
  string: 'cacert cert key',
  strings: `endpoints=127.0.0.1:${clientPort}`,
})

export const deadlineExceeded = 'context deadline exceeded'
const timeoutMax: Micros = seconds(3_600)
const reconnectDelay: Micros = seconds(1)
const loopback = /^(localhost|127\.[\d.]+)$/

type ResultOf<R extends EtcdRequest> = EtcdResult<EtcdResponses[R['type']]>

export const endpointsOf = ({ flags }: MachineCall): readonly string[] => flags.list('endpoints')

/** The endpoints of the command line or, with `--cluster`, the client URLs of all members. */
export function* selectEndpoints(call: MachineCall): Task<readonly string[]> {
  if (!call.flags.is('cluster')) return endpointsOf(call)
  const result = yield* new EtcdConnection(call).try({ type: 'memberList' })
  if (result.ok) return sortMembers(result.value.members).flatMap(({ clientUrls }) => clientUrls)
  const reason = result.message
  throw new CliFailure(`failed to fetch endpoints from etcd cluster member list: ${reason}`)
}

export const sortMembers = (members: readonly Member[]): Member[] =>
  [...members].sort((a, b) => a.id.length - b.id.length || (a.id < b.id ? -1 : 1))

export class EtcdConnection {
  readonly #call: MachineCall
  readonly #endpoints: readonly string[]
  readonly #addresses: readonly string[]
  readonly #tls: ClientTls | undefined
  readonly #timeout: Micros

  constructor(call: MachineCall, endpoints = endpointsOf(call)) {
    this.#call = call
    this.#endpoints = endpoints
    this.#addresses = endpoints.map((url) => url.replace(/^https?:\/\/|\/$/g, ''))
    this.#tls = loadTls(call, endpoints[0] ?? '')
    this.#timeout = Math.min(call.flags.duration('command-timeout'), timeoutMax)
  }

  /** Returns a client without retries. */
  client(timeout = this.#timeout, addresses = this.#addresses): EtcdClient {
    const timeoutMs = Math.ceil(timeout / 1_000)
    return new EtcdClient(this.#call.env, addresses, { tls: this.#tls, timeoutMs })
  }

  /** Sends a request, and ends the command if it fails. */
  *send<R extends EtcdRequest>(request: R, exitCode = 1): Task<EtcdResponses[R['type']]> {
    const result = yield* this.try(request)
    if (!result.ok) throw new CliFailure(result.message, exitCode)
    return result.value
  }

  /** Sends a request, and logs a warning if it fails. */
  *try<R extends EtcdRequest>(request: R): Task<ResultOf<R>> {
    const { result, warning } = yield* this.attempt(request)
    yield* this.#call.process.errors.write(bytesOf(warning))
    return result
  }

  /**
   * Sends a request. Like gRPC, it reconnects until `--command-timeout` has passed, and then names
   * the cause only in `warning`, which is empty after a success.
   */
  *attempt<R extends EtcdRequest>(request: R): Task<{ result: ResultOf<R>; warning: string }> {
    const { clock } = this.#call.env
    const deadline = clock.monotonic() + this.#timeout
    let cause = deadlineExceeded
    for (let left = this.#timeout; left > 0; left = deadline - clock.monotonic()) {
      const result = yield* this.#sendOnce(request, left)
      if (result.ok) return { result, warning: '' }
      const isConnectionError = result.error === 'handshake' || result.error === 'unavailable'
      if (!isConnectionError && result.error !== 'timeout') {
        return { result, warning: this.#warningFor(result.message) }
      }
      if (isConnectionError) cause = describeConnectionError(result.message)
      // A request that a member may have received is not sent again.
      const mayResend = isConnectionError && !result.message.endsWith('reset')
      const remaining = Math.max(0, deadline - clock.monotonic())
      const delay = mayResend ? Math.min(reconnectDelay, remaining) : remaining
      yield* wait(clock.sleep(delay, 'etcdctl.retry'))
    }
    const warning = this.#warningFor(`rpc error: code = DeadlineExceeded desc = ${cause}`)
    return { result: etcdFailure('timeout', deadlineExceeded), warning }
  }

  *#sendOnce<R extends EtcdRequest>(request: R, timeout: Micros): Task<ResultOf<R>> {
    const addresses = yield* this.#reachableAddresses()
    const refused = `etcdserver: ${this.#addresses[0]}: connection refused`
    if (addresses.length === 0) return etcdFailure('unavailable', refused)
    const ready = addresses.length > 1 ? yield* this.#findReady(addresses) : undefined
    return yield* this.client(timeout, ready ? [ready] : addresses).call(request)
  }

  /** Connects to all addresses at once, as gRPC does. Undefined if none responds. */
  *#findReady(addresses: readonly string[]): Task<string | undefined> {
    const ready = new Future<string | undefined>()
    let pending = addresses.length
    for (const address of addresses) {
      this.#call.env.spawn(this.client(reconnectDelay, [address]).status()).onDone((status) => {
        const isReady = status.ok && !status.value.isLearner
        if (!ready.done && (isReady || --pending === 0))
          ready.resolve(isReady ? address : undefined)
      })
    }
    return yield* wait(ready)
  }

  /** Leaves out the addresses that a pod with its own network can't connect to. */
  *#reachableAddresses(): Task<readonly string[]> {
    const { env, process } = this.#call
    const { network } = process.computer
    if (network.address === env.self.ip) return this.#addresses
    const reachable: string[] = []
    for (const address of this.#addresses) {
      const [host = '', port] = address.split(':')
      if (loopback.test(host)) continue
      const result = yield* wait(network.connect(host, Number(port ?? clientPort), reconnectDelay))
      if (result.ok) reachable.push(address)
    }
    return reachable
  }

  #warningFor(error: string): string {
    const line = {
      level: 'warn',
      ts: formatMicroTime(this.#call.process.computer.now()),
      logger: 'etcd-client',
      caller: 'v3/retry_interceptor.go:65',
      msg: 'retrying of unary invoker failed',
      target: `etcd-endpoints://${this.#endpoints[0]?.replace(/^\w+:\/\//, '')}`,
      attempt: 0,
      error,
    }
    return `${JSON.stringify(line)}\n`
  }
}

function describeConnectionError(message: string): string {
  const [, address, reason] = /^etcdserver: (\S+): connection (.+)$/.exec(message) ?? []
  const text = reason === 'no route' ? 'no route to host' : `connection ${reason}`
  const dialError = `transport: Error while dialing: dial tcp ${address}: connect: ${text}`
  return `latest balancer error: connection error: desc = "${address ? dialError : message}"`
}

/** Loads the files that the TLS flags name. Undefined if the endpoint is plain HTTP. */
function loadTls({ process, flags }: MachineCall, endpoint: string): ClientTls | undefined {
  const [ca, certificate, key] = ['cacert', 'cert', 'key'].map((name) => {
    const path = flags.get(name)
    if (path === undefined) return undefined
    if (path === '') throw badArgs(`empty string is passed to --${name} option`)
    const opened = process.files.open(path, 'read')
    if (!opened.ok) throw badArgs(`open ${path}: ${errorText(opened.error).toLowerCase()}`)
    return lazyReader(process.files)(path) ?? ''
  })
  if ((certificate === undefined) !== (key === undefined)) {
    const paths = `key: ${flags.get('key') ?? ''}, cert: ${flags.get('cert') ?? ''}`
    throw badArgs(`KeyFile and CertFile must both be present[${paths}]`)
  }
  const pair = certificate === undefined ? undefined : loadKeyPair(certificate, key)
  if (typeof pair === 'string') throw badArgs(pair)
  const hasFiles = ca !== undefined || pair !== undefined
  if (endpoint.startsWith('http://') || !(hasFiles || endpoint.startsWith('https://'))) {
    return undefined
  }
  const authorities = flags.is('insecure-skip-tls-verify') ? undefined : loadCertificates(ca)
  return { certificate: pair?.certificate, authorities }
}
