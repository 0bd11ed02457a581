import type { Micros } from '../../sim/time'
import type { Entry } from '../raft'
import type { LeaseRecord, Lessor } from './lessor'
import type { KvStore, StoreSnapshot } from './mvcc/store'
import { deleteResponse, TxnExecutor } from './mvcc/txn'
import {
  type CompactResponse,
  type DeleteRangeResponse,
  type EtcdRequest,
  type EtcdResult,
  etcdFailure,
  type LeaseGrantRequest,
  type LeaseResponse,
  type PutRequest,
  type PutResponse,
  type ResponseHeader,
  type TxnRequest,
  type TxnResponse,
  type WatchEvent,
  type WriteOrigin,
} from './rpc'
import type { WatchHub } from './watch-hub'

type WriteType = 'put' | 'deleteRange' | 'txn' | 'compact' | 'leaseGrant' | 'leaseRevoke'

/** A request that is replicated through the Raft log. */
export type WriteRequest = Extract<EtcdRequest, { type: WriteType }>

export type WriteResponse =
  | PutResponse
  | DeleteRangeResponse
  | TxnResponse
  | CompactResponse
  | LeaseResponse

/** The data of a Raft log entry, like etcd's `InternalRaftRequest`. */
export interface Proposal {
  /**
   * The member that waits for the result. `id` is that member's number for the proposal, and is
   * never reused.
   */
  readonly memberId: number
  readonly id: number
  readonly request: WriteRequest
  /**
   * If set, the request is applied only if its entry has this term. Used for the requests that a
   * leader makes itself, such as revoking an expired lease.
   */
  readonly onlyInTerm?: number
}

/** A member's applied state, as stored in a Raft snapshot. */
export interface MemberSnapshot {
  readonly store: StoreSnapshot
  readonly leases: readonly LeaseRecord[]
}

/** A transaction that changed the store. */
export interface AppliedWrite {
  readonly origin: WriteOrigin
  readonly events: readonly WatchEvent[]
  readonly raftIndex: number
}

export interface ApplierDeps {
  readonly memberId: number
  readonly store: KvStore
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
  readonly #header = (): ResponseHeader => ({
    memberId: this.#deps.memberId,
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
  apply(entry: Entry, needsResponse: boolean): EtcdResult<WriteResponse> | undefined {
    const { request, onlyInTerm } = entry.data as Proposal
    if (onlyInTerm !== undefined && onlyInTerm !== entry.term) return undefined
    this.#term = entry.term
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
        const error = this.#deps.store.compact(request.revision)
        return error ? etcdFailure(error) : this.#headerOnlyResponse()
      }
      case 'leaseGrant':
        return this.#grant(request.request)
      case 'leaseRevoke':
        return this.#revoke(request.id)
    }
  }

  /** Executes a read-only transaction at the current revision, bypassing the log. */
  read(txn: TxnRequest, term: number): EtcdResult<TxnResponse> {
    this.#term = term
    return this.#txn(txn, true) as EtcdResult<TxnResponse>
  }

  snapshot(): MemberSnapshot {
    return { store: this.#deps.store.snapshot(), leases: this.#deps.lessor.snapshot() }
  }

  restore(snapshot: MemberSnapshot): void {
    const { store, lessor, hub, now } = this.#deps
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
    if (events) this.#deps.hub.add(events)
  }
}
