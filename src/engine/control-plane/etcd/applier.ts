import type { Micros } from '../../sim/time'
import type { RaftLogEntry } from '../raft'
import { costOf, type DatabaseSize } from './database-size'
import type { MemberIdentity } from './initial-cluster'
import type { LeaseRecord, Lessor } from './lessor'
import { applyMemberChange, type MemberChange, type Membership, toConfChange } from './membership'
import type { KvStore, StoreSnapshot } from './mvcc/store'
import { deleteResponse, TxnExecutor } from './mvcc/txn'
import {
  type AlarmResponse,
  type CompactResponse,
  type DeleteRangeResponse,
  type EtcdAlarm,
  type EtcdEvent,
  type EtcdRequest,
  type EtcdResult,
  etcdFailure,
  type LeaseGrantRequest,
  type LeaseResponse,
  type MemberListResponse,
  type PutRequest,
  type PutResponse,
  type RequestOp,
  type ResponseHeader,
  type TxnRequest,
  type TxnResponse,
  type WriteOrigin,
} from './rpc'
import type { WatchHub } from './watch-hub'

type WriteType =
  'put' | 'deleteRange' | 'txn' | 'compact' | 'leaseGrant' | 'leaseRevoke' | 'alarmDisarm'

/** A request that is replicated through the Raft log. */
export type WriteRequest =
  | Extract<EtcdRequest, { type: WriteType }>
  | { readonly type: 'memberChange'; readonly change: MemberChange }
  /** A member announces its name and its client URLs. */
  | {
      readonly type: 'publish'
      readonly id: string
      readonly name: string
      readonly clientUrls: readonly string[]
    }
  | { readonly type: 'alarm'; readonly alarm: EtcdAlarm }

export type WriteResponse =
  | PutResponse
  | DeleteRangeResponse
  | TxnResponse
  | CompactResponse
  | LeaseResponse
  | MemberListResponse
  | AlarmResponse

/** The data of a Raft log entry, like etcd's `InternalRaftRequest`. */
export interface RaftRequest {
  /**
   * The Raft node that waits for the result. `id` is that node's number for the proposal, and is
   * never reused.
   */
  readonly nodeId: number
  readonly id: number
  readonly request: WriteRequest
  /**
   * If set, the request is applied only if its entry has this term. Used for the requests that a
   * leader makes itself, such as revoking an expired lease.
   */
  readonly onlyInTerm?: number
}

/** Wraps a proposal in a log entry. A change of the members is the context of a conf change. */
export function toEntry(proposal: RaftRequest): RaftLogEntry {
  const { request } = proposal
  if (request.type !== 'memberChange') return { term: 0, index: 0, type: 'normal', data: proposal }
  const data = { ...toConfChange(request.change), context: proposal }
  return { term: 0, index: 0, type: 'confChange', data }
}

/** Returns the proposal in a log entry. Undefined for the empty entry of a new leader. */
export function proposalOf({ type, data }: RaftLogEntry): RaftRequest | undefined {
  return (type === 'normal' ? data : (data as { context: unknown }).context) as
    | RaftRequest
    | undefined
}

/** A member's applied state, as stored in a Raft snapshot. */
export interface MemberSnapshot {
  readonly store: StoreSnapshot
  readonly leases: readonly LeaseRecord[]
  readonly membership: Membership
  readonly alarms: readonly EtcdAlarm[]
}

/** A transaction that changed the store. */
export interface AppliedWrite {
  readonly origin: WriteOrigin
  readonly events: readonly EtcdEvent[]
  readonly raftIndex: number
}

export interface ApplierDeps {
  readonly identity: MemberIdentity
  readonly store: KvStore
  /** Undefined if the log is only replayed for reading. */
  readonly size?: DatabaseSize
  readonly lessor: Lessor
  readonly hub: WatchHub
  readonly now: () => Micros
  readonly onWrite?: ((write: AppliedWrite) => void) | undefined
}

/**
 * Applies committed requests, in log order, to the store, the leases and the watchers. etcd's
 * `applierV3backend`.
 */
export class Applier {
  readonly #deps: ApplierDeps
  readonly #executor: TxnExecutor
  #term = 0
  membership: Membership = { members: [], removed: [] }
  alarms: readonly EtcdAlarm[] = []
  readonly #header = (): ResponseHeader => ({
    clusterId: this.#deps.identity.clusterId,
    memberId: this.#deps.identity.memberId,
    revision: this.#deps.store.pendingRevision,
    raftTerm: this.#term,
  })

  constructor(deps: ApplierDeps) {
    this.#deps = deps
    this.#executor = new TxnExecutor(deps.store, deps.lessor)
  }

  /**
   * Applies one entry and returns its result. Undefined if the entry was skipped because of
   * `onlyInTerm`, and possibly if `needsResponse` is false.
   */
  apply(entry: RaftLogEntry, needsResponse: boolean): EtcdResult<WriteResponse> | undefined {
    const { request, onlyInTerm } = proposalOf(entry) as RaftRequest
    if (onlyInTerm !== undefined && onlyInTerm !== entry.term) return undefined
    this.#term = entry.term
    if (this.alarms.length > 0 && needsSpace(request)) return etcdFailure('no space')
    switch (request.type) {
      case 'put':
        return this.#put(request.request, needsResponse)
      case 'deleteRange': {
        const deleted = this.#executor.deleteRange(request.request)
        this.#commit()
        if (!needsResponse) return undefined
        return { ok: true, value: deleteResponse(request.request, deleted, this.#header()) }
      }
      case 'txn': {
        const { store, onWrite } = this.#deps
        const { origin } = request
        const revisionBefore = store.revision
        const result = this.#txn(request.request, needsResponse)
        if (origin && store.revision > revisionBefore) {
          onWrite?.({ origin, events: store.eventsAt(store.revision), raftIndex: entry.index })
        }
        return result
      }
      case 'compact': {
        this.#deps.size?.beforeCompaction(entry.index)
        const error = this.#deps.store.compact(request.revision)
        return error ? etcdFailure(error) : this.#headerOnlyResponse()
      }
      case 'leaseGrant':
        return this.#grant(request.request)
      case 'leaseRevoke':
        return this.#revoke(request.id)
      case 'memberChange':
        return this.#changeMembers(request.change)
      case 'publish': {
        const { id, name, clientUrls } = request
        const members = this.membership.members.map((member) =>
          member.id === id ? { ...member, name, clientUrls } : member,
        )
        this.membership = { ...this.membership, members }
        return this.#headerOnlyResponse()
      }
      case 'alarm': {
        const { alarm } = request
        this.alarms = [...this.alarms.filter(({ memberId }) => memberId !== alarm.memberId), alarm]
        return this.#headerOnlyResponse()
      }
      case 'alarmDisarm': {
        const { alarms } = this
        this.alarms = []
        return { ok: true, value: { header: this.#header(), alarms } }
      }
    }
  }

  #changeMembers(change: MemberChange): EtcdResult<MemberListResponse> {
    const membership = applyMemberChange(this.membership, change)
    if (typeof membership === 'string') return etcdFailure(membership)
    this.membership = membership
    const added = change.type === 'add' ? { member: change.member } : {}
    return { ok: true, value: { header: this.#header(), members: membership.members, ...added } }
  }

  /** Executes a read-only transaction at the current revision, bypassing the log. */
  read(txn: TxnRequest, term: number): EtcdResult<TxnResponse> {
    this.#term = term
    return this.#txn(txn, true) as EtcdResult<TxnResponse>
  }

  snapshot(): MemberSnapshot {
    const { store, lessor } = this.#deps
    const { membership, alarms } = this
    return { store: store.snapshot(), leases: lessor.snapshot(), membership, alarms }
  }

  restore(snapshot: MemberSnapshot): void {
    const { store, size, lessor, hub, now } = this.#deps
    this.membership = snapshot.membership
    this.alarms = snapshot.alarms
    size?.reset()
    store.restore(snapshot.store)
    lessor.restore(snapshot.leases, now())
    hub.resync()
  }

  #put(put: PutRequest, needsResponse: boolean): EtcdResult<PutResponse> | undefined {
    const error = this.#executor.checkPut(put)
    if (error) return etcdFailure(error)
    const previous = this.#executor.put(put)
    this.#commit()
    if (!needsResponse) return undefined
    return {
      ok: true,
      value: { header: this.#header(), prevKv: put.prevKv ? previous : undefined },
    }
  }

  #txn(txn: TxnRequest, needsResponse: boolean): EtcdResult<TxnResponse> | undefined {
    const path = this.#executor.compareToPath(txn)
    const error = this.#executor.checkTxn(txn, path)
    if (error) return etcdFailure(error)
    const value = this.#executor.txn(txn, path, needsResponse ? this.#header : undefined)
    this.#commit()
    return value && { ok: true, value }
  }

  #grant({ ttlSeconds, id = 0 }: LeaseGrantRequest): EtcdResult<LeaseResponse> {
    const { lessor, now } = this.#deps
    if (lessor.has(id)) return etcdFailure('lease exists')
    const granted = lessor.grant(id, ttlSeconds, now())
    return { ok: true, value: { header: this.#header(), id, ttlSeconds: granted } }
  }

  #revoke(id: number): EtcdResult<CompactResponse> {
    const { lessor, store } = this.#deps
    if (!lessor.revoke(id)) return etcdFailure('lease not found')
    for (const key of store.keysOfLease(id)) store.delete(key)
    this.#commit()
    return this.#headerOnlyResponse()
  }

  #headerOnlyResponse(): EtcdResult<CompactResponse> {
    return { ok: true, value: { header: this.#header() } }
  }

  #commit(): void {
    const events = this.#deps.store.commit()
    if (!events) return
    this.#deps.size?.count(events[0]?.kv.value)
    this.#deps.hub.add(events)
  }
}

/** Returns the operations of a request that may put keys. */
export function operationsOf(request: WriteRequest): readonly RequestOp[] {
  return request.type === 'put' || request.type === 'txn' ? [request] : []
}

/** Whether the NOSPACE alarm refuses a request: etcd's `applierV3Capped`. */
function needsSpace(request: WriteRequest): boolean {
  return request.type === 'leaseGrant' || costOf(operationsOf(request), 0) > 0
}
