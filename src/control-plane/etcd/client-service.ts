import type { Service, StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { Applier, WriteRequest } from './applier'
import { isTtlTooLarge, type Lessor } from './lessor'
import type { KvStore } from './mvcc/store'
import { validatePutRequest, validateTxnRequest } from './mvcc/txn'
import type { Proposals } from './proposals'
import type { RaftDriver } from './raft-driver'
import type { ReadBarrier } from './read-barrier'
import {
  clientPort,
  type EtcdError,
  type EtcdRequest,
  type EtcdResult,
  etcdFailure,
  type LeaseGrantRequest,
  type RequestOp,
  type ResponseHeader,
  type TxnRequest,
  type WatchRequest,
} from './rpc'
import type { WatchHub } from './watch-hub'

const forwardTimeout: Micros = seconds(5)
const leaseIdsMax = 0x7fff_ffff

export interface ClientServiceDeps {
  readonly memberId: number
  readonly version: string
  readonly store: KvStore
  readonly lessor: Lessor
  readonly hub: WatchHub
  readonly applier: Applier
  readonly proposals: Proposals
  readonly reads: ReadBarrier
  readonly driver: RaftDriver
  readonly hostOf: (memberId: number) => string | undefined
}

type Reply = (result: EtcdResult<unknown>) => void

export type ReadRequest = Extract<
  EtcdRequest,
  { type: 'range' | 'currentRevision' | 'status' | 'hashKv' }
>

/**
 * Whether a read is linearizable, so that its response must reflect every write acknowledged before
 * it.
 */
export function needsBarrier(request: ReadRequest): boolean {
  if (request.type === 'range') return !request.request.serializable
  return request.type === 'currentRevision'
}

/**
 * A member's client API: linearizable reads wait for the read barrier, and writes go through the
 * Raft log. The counterpart of etcd's `etcdserver/v3_server.go`.
 */
export class ClientService implements Service {
  readonly #env: ProcessEnv
  readonly #deps: ClientServiceDeps

  constructor(env: ProcessEnv, deps: ClientServiceDeps) {
    this.#env = env
    this.#deps = deps
  }

  onCall(raw: unknown, reply: Reply): void {
    const request = raw as EtcdRequest
    const error = validateRequest(request)
    if (error) reply(etcdFailure(error))
    else this.#serve(request, reply)
  }

  onStream(raw: unknown, stream: StreamEnd): void {
    const request = raw as WatchRequest
    if (!request.requireLeader || this.#deps.driver.role.lead !== 0) {
      this.#deps.hub.open(request, stream)
      return
    }
    stream.send({ type: 'cancelled', reason: { reason: 'no leader' } })
    stream.close()
  }

  #serve(request: EtcdRequest, reply: Reply): void {
    switch (request.type) {
      case 'range':
      case 'currentRevision':
      case 'status':
      case 'hashKv': {
        const read = () => reply(this.read(request))
        if (needsBarrier(request)) this.#afterBarrier(reply, read)
        else read()
        return
      }
      case 'txn':
        this.#txn(request, reply)
        return
      case 'put':
      case 'deleteRange':
      case 'compact':
      case 'leaseRevoke':
        this.#propose(request, reply)
        return
      case 'leaseGrant': {
        const granted = { ...request.request, id: request.request.id || this.#newLeaseId() }
        this.#propose({ type: 'leaseGrant', request: granted }, reply)
        return
      }
      case 'leaseKeepAlive':
      case 'leaseTimeToLive':
        this.#serveLeaseRequest(request, reply)
        return
    }
  }

  /** Serves a read from this member's local store, without a read barrier. */
  read(request: ReadRequest): EtcdResult<unknown> {
    switch (request.type) {
      case 'range':
        return this.#range(request)
      case 'currentRevision':
        return { ok: true, value: { header: this.#header() } }
      case 'status':
        return { ok: true, value: this.#status() }
      case 'hashKv':
        return this.#hash(request.revision)
    }
  }

  #txn(request: Extract<EtcdRequest, { type: 'txn' }>, reply: Reply): void {
    const txn = request.request
    if (!isReadOnly(txn)) {
      this.#propose(request, reply)
      return
    }
    const { applier, driver } = this.#deps
    const read = () => reply(applier.read(txn, driver.term))
    if (isSerializable(txn)) read()
    else this.#afterBarrier(reply, read)
  }

  #propose(request: WriteRequest, reply: Reply): void {
    this.#deps.proposals.submit(request, this.#env.clock.monotonic(), reply)
    this.#deps.driver.work()
  }

  #afterBarrier(reply: Reply, action: () => void): void {
    this.#deps.reads.wait(this.#env.clock.monotonic(), (ok) => {
      if (ok) action()
      else reply(etcdFailure('timeout'))
    })
  }

  #range({ request }: Extract<EtcdRequest, { type: 'range' }>): EtcdResult<unknown> {
    const { store } = this.#deps
    const error = store.checkRevision(request.revision ?? 0)
    if (error) return etcdFailure(error)
    return { ok: true, value: { header: this.#header(), ...store.range(request) } }
  }

  /**
   * Serves a keepalive or a TTL request. Only the leader knows a lease's remaining time, so a
   * follower forwards the request, and the leader first confirms its leadership with a read
   * barrier.
   */
  #serveLeaseRequest(
    request: Extract<EtcdRequest, { type: 'leaseKeepAlive' | 'leaseTimeToLive' }>,
    reply: Reply,
  ): void {
    const { driver } = this.#deps
    if (!driver.isLeader) {
      const host = driver.role.lead === 0 ? undefined : this.#deps.hostOf(driver.role.lead)
      if (host === undefined) reply(etcdFailure('no leader'))
      else this.#env.spawn(this.#forward(host, request, reply))
      return
    }
    this.#afterBarrier(reply, () => {
      if (!driver.isLeader) reply(etcdFailure('no leader'))
      else if (request.type === 'leaseKeepAlive') reply(this.#renew(request.id))
      else reply(this.#timeToLive(request.id))
    })
  }

  *#forward(host: string, request: EtcdRequest, reply: Reply): Task<void> {
    const to = `${host}:${clientPort}`
    const call = this.#env.network.call(to, request, forwardTimeout, `etcd.${request.type}`)
    const result = yield* wait(call)
    reply(result.ok ? (result.value as EtcdResult<unknown>) : etcdFailure('timeout'))
  }

  #renew(id: number): EtcdResult<unknown> {
    const ttlSeconds = this.#deps.lessor.renew(id, this.#env.clock.monotonic())
    if (ttlSeconds === undefined) return etcdFailure('lease not found')
    return { ok: true, value: { header: this.#header(), id, ttlSeconds } }
  }

  #timeToLive(id: number): EtcdResult<unknown> {
    const { lessor, store } = this.#deps
    const lease = lessor.timeToLive(id, this.#env.clock.monotonic())
    if (!lease) return etcdFailure('lease not found')
    const { ttlSeconds, remainingSeconds } = lease
    const value = {
      header: this.#header(),
      id,
      ttlSeconds: remainingSeconds,
      grantedTtlSeconds: ttlSeconds,
      keys: store.keysOfLease(id),
    }
    return { ok: true, value }
  }

  #status() {
    const { driver, store, version, memberId } = this.#deps
    const status = driver.status()
    return {
      header: this.#header(),
      version,
      leader: status.lead,
      raftIndex: status.commit,
      raftAppliedIndex: driver.appliedIndex,
      isLearner: status.config.learners?.has(memberId) ?? false,
      keys: store.liveKeys,
      compactRevision: store.compactRevision,
    }
  }

  #hash(revision: number): EtcdResult<unknown> {
    const { store } = this.#deps
    const error = store.checkRevision(revision)
    if (error) return etcdFailure(error)
    const hashRevision = revision || store.revision
    const { compactRevision } = store
    const hash = store.hash(hashRevision)
    return { ok: true, value: { header: this.#header(), hash, hashRevision, compactRevision } }
  }

  #header(): ResponseHeader {
    const { memberId, store, driver } = this.#deps
    return { memberId, revision: store.revision, raftTerm: driver.term }
  }

  #newLeaseId(): number {
    let id = 0
    while (id === 0 || this.#deps.lessor.has(id)) id = this.#env.random.below(leaseIdsMax) + 1
    return id
  }
}

function validateRequest(request: EtcdRequest): EtcdError | undefined {
  switch (request.type) {
    case 'range':
    case 'deleteRange':
      return request.request.key === '' ? 'key not provided' : undefined
    case 'put':
      return request.request.key === '' ? 'key not provided' : validatePutRequest(request.request)
    case 'txn':
      return validateTxnRequest(request.request)
    case 'leaseGrant':
      return validateLeaseGrant(request.request)
    default:
      return undefined
  }
}

function validateLeaseGrant({ ttlSeconds }: LeaseGrantRequest): EtcdError | undefined {
  return isTtlTooLarge(ttlSeconds) ? 'lease ttl too large' : undefined
}

function isReadOnly({ success, failure }: TxnRequest): boolean {
  return success.every(isReadOnlyOp) && failure.every(isReadOnlyOp)
}

const isReadOnlyOp = (op: RequestOp): boolean =>
  op.type === 'range' || (op.type === 'txn' && isReadOnly(op.request))

function isSerializable({ success, failure }: TxnRequest): boolean {
  return success.every(isSerializableOp) && failure.every(isSerializableOp)
}

const isSerializableOp = (op: RequestOp): boolean =>
  op.type === 'range'
    ? op.request.serializable === true
    : op.type === 'txn' && isSerializable(op.request)
