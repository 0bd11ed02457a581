import type { CallResult, StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import type { EtcdResponses } from './responses'
import {
  type ClientMessage,
  type CompactResponse,
  clientPort,
  type DeleteRangeRequest,
  type DeleteRangeResponse,
  type EtcdEvent,
  type EtcdRequest,
  type EtcdResult,
  etcdFailure,
  type HashKvResponse,
  type LeaseResponse,
  type LeaseTimeToLiveResponse,
  type PutRequest,
  type PutResponse,
  type RangeRequest,
  type RangeResponse,
  type StatusResponse,
  type TxnRequest,
  type TxnResponse,
  type WatchClosed,
  type WatchCommand,
  type WatchMessage,
  type WatchRequest,
  watchAckEvents,
} from './rpc'
import type { ClientTls } from './tls'

export type {
  Compare,
  EtcdEvent,
  EtcdFailure,
  EtcdResult,
  KeyValue,
  RangeRequest,
  RangeResponse,
  RequestOp,
  TxnRequest,
  TxnResponse,
  WatchClosed,
  WatchRequest,
} from './rpc'
export { prefixEnd } from './rpc'
export type { ClientTls } from './tls'

export interface EtcdClientOptions {
  /**
   * The timeout of each request. The default of 8 s is longer than a member's own timeout of 7 s,
   * so that the client receives the member's error.
   */
  readonly timeoutMs?: number
  /** Undefined for plain HTTP. */
  readonly tls?: ClientTls | undefined
  /** Called for each request that can't connect to the member at `address`. */
  readonly onConnectionError?: ((address: string, error: ConnectionError) => void) | undefined
}

/** Why a client can't connect. For a failed handshake, it has gRPC's description. */
export type ConnectionError = 'refused' | 'no route' | { readonly handshake: string }

/**
 * A watch's callbacks. They are called in this order: `onCreated`, then any number of `onEvents`
 * and `onProgress`, then at most one `onClosed`.
 */
export interface EtcdWatchSink {
  /**
   * Receives the events of complete revisions, in ascending order. `revision` is the last revision
   * that the batch covers.
   */
  onEvents(events: readonly EtcdEvent[], revision: number): void
  /** Reports that every event up to `revision` has been delivered. */
  onProgress(revision: number): void
  /** Receives the member's revision at the time the watch was created. */
  onCreated?(revision: number): void
  /**
   * Called when the watch ends. The caller can watch again from after the last revision it
   * received, or must list first if that history was compacted.
   */
  onClosed(closed: WatchClosed): void
}

export interface EtcdWatchHandle {
  /** Cancels the watch. The sink receives no further calls. */
  close(): void
  /**
   * Requests an `onProgress` call, which follows all events up to the member's current revision.
   */
  requestProgress(): void
}

/**
 * A process's client for an etcd cluster, like etcd's `clientv3.Client`. Endpoints are `host` or
 * `host:port`, and the client moves to the next one after a connection failure.
 */
export class EtcdClient {
  readonly #env: ProcessEnv
  readonly #endpoints: readonly string[]
  readonly #hosts: readonly string[]
  readonly #tls: ClientTls | undefined
  readonly #timeout: Micros
  readonly #onConnectionError: EtcdClientOptions['onConnectionError']
  #current = 0
  #barrier: Future<EtcdResult<number>> | undefined
  #nextBarrier: Future<EtcdResult<number>> | undefined

  constructor(env: ProcessEnv, endpoints: readonly string[], options: EtcdClientOptions = {}) {
    this.#env = env
    this.#endpoints = endpoints.map((e) => (e.includes(':') ? e : `${e}:${clientPort}`))
    this.#hosts = this.#endpoints.map((endpoint) => endpoint.replace(/:\d+$/, ''))
    this.#tls = options.tls
    this.#onConnectionError = options.onConnectionError
    this.#timeout = millis(options.timeoutMs ?? 8_000)
  }

  /** Sends any request, such as `memberAdd`. It is retried only if no member has accepted it. */
  call<R extends EtcdRequest>(request: R): Task<EtcdResult<EtcdResponses[R['type']]>> {
    return this.#call(request, false)
  }

  /**
   * Reads a key or a range of keys. The read is linearizable unless `serializable` is set. Can fail
   * with `compacted` or `future revision`.
   */
  range(request: RangeRequest): Task<EtcdResult<RangeResponse>> {
    return this.#call({ type: 'range', request }, true)
  }

  /**
   * Writes a key. Can fail with `lease not found`, or with `key not found` if `ignoreValue` or
   * `ignoreLease` is set.
   */
  put(request: PutRequest): Task<EtcdResult<PutResponse>> {
    return this.#call({ type: 'put', request }, false)
  }

  deleteRange(request: DeleteRangeRequest): Task<EtcdResult<DeleteRangeResponse>> {
    return this.#call({ type: 'deleteRange', request }, false)
  }

  /**
   * Runs a transaction. Can fail with `too many operations` (more than 128), `duplicate key`, or
   * the error of one of its operations.
   */
  txn(request: TxnRequest): Task<EtcdResult<TxnResponse>> {
    const { self, clock, causes } = this.#env
    const origin = { machine: self.machine, sentAt: clock.monotonic(), cause: causes.current }
    return this.#call({ type: 'txn', request, origin }, false)
  }

  /** Discards the history before `revision`. Can fail with `compacted` or `future revision`. */
  compact(revision: number): Task<EtcdResult<CompactResponse>> {
    return this.#call({ type: 'compact', revision }, false)
  }

  /** Creates a lease. The granted TTL may be longer than the requested TTL. */
  leaseGrant(ttlSeconds: number, id = 0): Task<EtcdResult<LeaseResponse>> {
    return this.#call({ type: 'leaseGrant', request: { ttlSeconds, id } }, false)
  }

  /** Revokes a lease and deletes all its keys at one revision. */
  leaseRevoke(id: number): Task<EtcdResult<CompactResponse>> {
    return this.#call({ type: 'leaseRevoke', id }, false)
  }

  leaseKeepAlive(id: number): Task<EtcdResult<LeaseResponse>> {
    return this.#call({ type: 'leaseKeepAlive', id }, true)
  }

  leaseTimeToLive(id: number): Task<EtcdResult<LeaseTimeToLiveResponse>> {
    return this.#call({ type: 'leaseTimeToLive', id }, true)
  }

  /** Returns the status of the member that serves the request. Works without a quorum. */
  status(): Task<EtcdResult<StatusResponse>> {
    return this.#call({ type: 'status' }, true)
  }

  /**
   * Returns a hash of the serving member's history up to `revision`, or of all its history if
   * `revision` is 0.
   */
  hashKv(revision = 0): Task<EtcdResult<HashKvResponse>> {
    return this.#call({ type: 'hashKv', revision }, true)
  }

  /**
   * Returns a revision at or after every write acknowledged before the call, as a linearizable read
   * barrier. Concurrent callers share one request.
   */
  *currentRevision(): Task<EtcdResult<number>> {
    if (!this.#barrier) {
      this.#barrier = this.#env.spawn(this.#readRevision())
      return yield* wait(this.#barrier)
    }
    if (!this.#nextBarrier) {
      const next = new Future<EtcdResult<number>>()
      this.#nextBarrier = next
      this.#barrier.onDone(() => {
        this.#barrier = next
        this.#nextBarrier = undefined
        this.#env.spawn(this.#readRevision()).onDone((result) => next.resolve(result))
      })
    }
    return yield* wait(this.#nextBarrier)
  }

  /**
   * Watches a key or a range from `startRevision` on. The client doesn't resume a closed watch; see
   * `WatchSink.onClosed`.
   */
  watch(request: WatchRequest, sink: EtcdWatchSink): EtcdWatchHandle {
    const stream = this.#env.network.stream(
      this.#endpoint(),
      this.#wrap({ requireLeader: true, ...request }),
      'etcd.watch',
    )
    let unacknowledged = 0
    stream.onMessage = (raw) => {
      const message = raw as WatchMessage
      if (message.type === 'events') {
        unacknowledged += message.events.length
        if (unacknowledged >= watchAckEvents) {
          sendCommand(stream, { type: 'ack', events: unacknowledged })
          unacknowledged = 0
        }
        sink.onEvents(message.events, message.revision)
      } else if (message.type === 'progress') sink.onProgress(message.revision)
      else if (message.type === 'created') sink.onCreated?.(message.revision)
      else {
        stream.close()
        if (message.reason.reason !== 'compacted') this.#nextEndpoint()
        sink.onClosed(message.reason)
      }
    }
    stream.onClose = (reason) => {
      this.#nextEndpoint()
      const reset = reason === 'closed' || reason === 'reset'
      sink.onClosed({ reason: reset ? 'reset' : 'unavailable' })
    }
    return {
      close: () => stream.close(),
      requestProgress: () => sendCommand(stream, { type: 'progress' }),
    }
  }

  *#readRevision(): Task<EtcdResult<number>> {
    const result = yield* this.#call({ type: 'currentRevision' }, true)
    // Stop sharing this revision request with later callers, because its response may predate their
    // writes.
    if (!this.#nextBarrier) this.#barrier = undefined
    return result.ok ? { ok: true, value: result.value.header.revision } : result
  }

  /**
   * Sends one request. After a connection error it retries on the next endpoint, unless that could
   * apply a write twice. A timeout is not retried.
   */
  *#call<R extends EtcdRequest>(
    request: R,
    isIdempotent: boolean,
  ): Task<EtcdResult<EtcdResponses[R['type']]>> {
    for (let attempt = 1; ; attempt++) {
      const to = this.#endpoint()
      const kind = callKinds[request.type] ?? `etcd.${request.type}`
      const call = this.#env.network.call(to, this.#wrap(request), this.#timeout, kind)
      const result = (yield call) as CallResult
      if (result.ok) {
        const response = result.value as EtcdResult<EtcdResponses[R['type']]>
        if (response.ok) return response
        if (response.error === 'handshake')
          this.#onConnectionError?.(to, { handshake: response.message })
        const isRefused = response.error === 'handshake' || response.error === 'learner'
        if (!isRefused || attempt >= this.#endpoints.length) return response
      } else if (result.error === 'refused' || result.error === 'no route') {
        this.#onConnectionError?.(to, result.error)
      }
      this.#nextEndpoint()
      if (result.ok) continue
      if (result.error === 'timeout') return etcdFailure('timeout', 'context deadline exceeded')
      const canRetry = isIdempotent || result.error !== 'reset'
      if (!canRetry || attempt >= this.#endpoints.length) {
        return etcdFailure('unavailable', `etcdserver: ${to}: connection ${result.error}`)
      }
    }
  }

  #wrap<R>(request: R): ClientMessage<R> {
    const host = this.#hosts[this.#current % this.#hosts.length] as string
    return { request, host, tls: this.#tls }
  }

  #endpoint(): string {
    return this.#endpoints[this.#current % this.#endpoints.length] as string
  }

  #nextEndpoint(): void {
    this.#current++
  }
}

/** The trace event kinds of the frequent requests, which saves building a string for each. */
const callKinds: { readonly [type in EtcdRequest['type']]?: string } = {
  range: 'etcd.range',
  txn: 'etcd.txn',
  currentRevision: 'etcd.currentRevision',
}

function sendCommand(stream: StreamEnd, message: WatchCommand): void {
  stream.send(message)
}
