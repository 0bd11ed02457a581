import type { Peer, Service, StreamEnd } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import type { Task } from '../../sim/task'
import type { Micros } from '../../sim/time'
import { type Applier, operationsOf, type WriteRequest } from './applier'
import { ClusterService } from './cluster-service'
import { type DatabaseSize, requestBytesMax } from './database-size'
import { isTtlTooLarge, type Lessor } from './lessor'
import { log } from './log'
import { nodeIdOf } from './membership'
import type { KvStore } from './mvcc/store'
import { validatePutRequest, validateTxnRequest } from './mvcc/txn'
import type { Sender } from './peer-transport'
import type { Proposals } from './proposals'
import type { RaftDriver } from './raft-driver'
import type { ReadBarrier } from './read-barrier'
import type { SnapshotResponse } from './responses'
import {
  type ClientMessage,
  type EtcdError,
  type EtcdRequest,
  type EtcdResult,
  etcdFailure,
  type LeaseGrantRequest,
  type RequestOp,
  type ResponseHeader,
  type StatusResponse,
  type TxnRequest,
  type WatchClosed,
  type WatchRequest,
} from './rpc'
import type { TlsListener } from './tls'
import type { WatchHub } from './watch-hub'

const leaseIdsMax = 0x7fff_ffff

export interface ClientServiceDeps {
  readonly sender: Sender
  readonly listener: TlsListener
  readonly size: DatabaseSize
  readonly checksReconfiguration: boolean
  readonly version: string
  readonly store: KvStore
  readonly lessor: Lessor
  readonly hub: WatchHub
  readonly applier: Applier
  readonly proposals: Proposals
  readonly reads: ReadBarrier
  readonly driver: RaftDriver
  readonly isLearner: () => boolean
  /** Starts to defragment the database, and returns how long that takes. */
  readonly defragment: () => Micros
}

type Reply = (result: EtcdResult<unknown>) => void

const readTypes = [
  'range',
  'currentRevision',
  'status',
  'hashKv',
  'memberList',
  'alarmList',
  'leaseList',
  'snapshot',
] as const

export type ReadRequest = Extract<EtcdRequest, { type: (typeof readTypes)[number] }>

/**
 * Whether a read is linearizable, so that its response must reflect every write acknowledged before
 * it.
 */
export function needsBarrier(request: ReadRequest): boolean {
  if (request.type === 'range') return !request.request.serializable
  if (request.type === 'memberList') return !request.serializable
  return request.type === 'currentRevision' || request.type === 'alarmList'
}

export function isRead(request: EtcdRequest): request is ReadRequest {
  return (readTypes as readonly string[]).includes(request.type)
}

/** Whether a learner serves a request: etcd's `isRPCSupportedForLearner`. */
export function isServedByLearner(request: EtcdRequest): boolean {
  if (request.type === 'range') return request.request.serializable === true
  return request.type === 'status' || request.type === 'snapshot'
}

/**
 * A member's client API: linearizable reads wait for the read barrier, and writes go through the
 * Raft log. The counterpart of etcd's `etcdserver/v3_server.go`.
 */
export class ClientService implements Service {
  readonly #env: ProcessEnv
  readonly #deps: ClientServiceDeps
  readonly #cluster: ClusterService
  #isRaisingAlarm = false

  constructor(env: ProcessEnv, deps: ClientServiceDeps) {
    this.#env = env
    this.#deps = deps
    const propose = (request: WriteRequest, reply: Reply) => this.propose(request, reply)
    this.#cluster = new ClusterService(env, { ...deps, propose })
  }

  onCall(raw: unknown, reply: Reply, peer: Peer): void {
    const message = raw as ClientMessage<EtcdRequest>
    const { request } = message
    const refusal = this.#accept(message, peer)
    const isUnsupported = this.#deps.isLearner() && !isServedByLearner(request)
    const error = isUnsupported ? 'learner' : validateRequest(request)
    if (refusal) reply(etcdFailure('handshake', refusal))
    else if (error) reply(etcdFailure(error))
    else this.serve(request, reply)
  }

  onStream(raw: unknown, stream: StreamEnd, peer: Peer): void {
    const message = raw as ClientMessage<WatchRequest>
    const { driver, hub, isLearner } = this.#deps
    const cancel = (reason: WatchClosed) => {
      stream.send({ type: 'cancelled', reason })
      stream.close()
    }
    if (this.#accept(message, peer) || isLearner()) cancel({ reason: 'unavailable' })
    else if (message.request.requireLeader && driver.role.lead === 0)
      cancel({ reason: 'no leader' })
    else hub.open(message.request, stream)
  }

  /** Returns the error for a client whose TLS handshake fails. Undefined if it succeeds. */
  #accept({ tls, host }: ClientMessage<unknown>, peer: Peer): string | undefined {
    const failure = this.#deps.listener.accept(tls, host)
    if (!failure) return undefined
    const msg = 'rejected connection on client endpoint'
    log(this.#env, 'warn', { msg, 'remote-addr': peer.ip, error: failure.serverError })
    return failure.clientError
  }

  /** Serves a valid request of a client, or one that another member has forwarded. */
  serve(request: EtcdRequest, reply: Reply): void {
    if (isRead(request)) {
      const read = () => reply(this.read(request))
      if (needsBarrier(request)) this.#afterBarrier(reply, read)
      else read()
      return
    }
    switch (request.type) {
      case 'txn':
        this.#txn(request, reply)
        return
      case 'put':
      case 'deleteRange':
      case 'compact':
      case 'leaseRevoke':
      case 'alarmDisarm':
        this.propose(request, reply)
        return
      case 'leaseGrant': {
        const granted = { ...request.request, id: request.request.id || this.#newLeaseId() }
        this.propose({ type: 'leaseGrant', request: granted }, reply)
        return
      }
      case 'leaseKeepAlive':
      case 'leaseTimeToLive':
        this.#serveLeaseRequest(request, reply)
        return
      case 'defragment': {
        const done = () => reply({ ok: true, value: {} })
        this.#env.clock.after(this.#deps.defragment(), done, 'etcd.defragment')
        return
      }
      default:
        this.#spawn(this.#cluster.serve(request), reply)
    }
  }

  /** Serves a read from this member's local store, without a read barrier. */
  read(request: ReadRequest): EtcdResult<unknown> {
    const { applier, lessor } = this.#deps
    switch (request.type) {
      case 'range':
        return this.#range(request)
      case 'currentRevision':
        return { ok: true, value: { header: this.#header() } }
      case 'status':
        return { ok: true, value: this.#status() }
      case 'hashKv':
        return this.#hash(request.revision)
      case 'memberList':
        return { ok: true, value: { header: this.#header(), members: applier.membership.members } }
      case 'alarmList':
        return { ok: true, value: { header: this.#header(), alarms: applier.alarms } }
      case 'leaseList': {
        const ids = lessor.snapshot().map(({ id }) => id)
        return { ok: true, value: { header: this.#header(), ids } }
      }
      case 'snapshot':
        return { ok: true, value: this.#snapshot() }
    }
  }

  #txn(request: Extract<EtcdRequest, { type: 'txn' }>, reply: Reply): void {
    const txn = request.request
    if (!isReadOnly(txn)) {
      this.propose(request, reply)
      return
    }
    const { applier, driver } = this.#deps
    const read = () => reply(applier.read(txn, driver.term))
    if (isSerializable(txn)) read()
    else this.#afterBarrier(reply, read)
  }

  /** Appends a request to the log, unless it would exceed the space quota. */
  propose(request: WriteRequest, reply: Reply): void {
    const { size, proposals, driver } = this.#deps
    if (!size.admit(operationsOf(request))) {
      reply(etcdFailure('no space'))
      this.#raiseAlarm()
      return
    }
    proposals.submit(request, this.#env.clock.monotonic(), reply)
    driver.work()
  }

  #raiseAlarm(): void {
    const { applier, sender } = this.#deps
    const { memberId } = sender
    if (this.#isRaisingAlarm || applier.alarms.some((alarm) => alarm.memberId === memberId)) return
    this.#isRaisingAlarm = true
    log(this.#env, 'warn', { msg: 'alarm raised', alarm: 'NOSPACE', from: memberId })
    this.propose({ type: 'alarm', alarm: { memberId, type: 'NOSPACE' } }, () => {
      this.#isRaisingAlarm = false
    })
  }

  #spawn(task: Task<EtcdResult<unknown>>, reply: Reply): void {
    this.#env.whenDone(this.#env.spawn(task), reply)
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
      this.#spawn(this.#cluster.forwardToLeader(request), reply)
      return
    }
    this.#afterBarrier(reply, () => {
      if (!driver.isLeader) reply(etcdFailure('no leader'))
      else if (request.type === 'leaseKeepAlive') reply(this.#renew(request.id))
      else reply(this.#timeToLive(request.id))
    })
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

  #status(): StatusResponse {
    const { driver, store, size, applier, version, isLearner } = this.#deps
    const status = driver.status()
    const leader = applier.membership.members.find(({ id }) => nodeIdOf(id) === status.lead)
    return {
      header: this.#header(),
      version,
      leader: leader?.id ?? '0',
      raftIndex: status.commit,
      raftAppliedIndex: driver.appliedIndex,
      isLearner: isLearner(),
      keys: store.liveKeys,
      compactRevision: store.compactRevision,
      dbBytes: size.bytes,
      dbBytesInUse: size.bytesInUse,
      quotaBytes: size.quotaBytes,
      alarms: applier.alarms,
    }
  }

  #snapshot(): SnapshotResponse {
    const { driver, applier, size, version } = this.#deps
    const { appliedIndex: index, appliedTerm: term } = driver
    return { version, database: { state: applier.snapshot(), index, term, bytes: size.bytes } }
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
    const { sender, store, driver } = this.#deps
    const { clusterId, memberId } = sender
    return { clusterId, memberId, revision: store.revision, raftTerm: driver.term }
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
    case 'put': {
      const { key, value } = request.request
      const isTooLarge = typeof value === 'string' && key.length + value.length > requestBytesMax
      return isTooLarge ? 'too large' : validatePutRequest(request.request)
    }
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
