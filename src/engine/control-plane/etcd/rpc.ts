// The requests and responses of etcd's v3 API, after `api/etcdserverpb/rpc.proto`.
import type { EventCause } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import type { ClientTls } from './tls'

/** The port on which an etcd member serves clients. */
export const clientPort = 2379
/** The port on which an etcd member receives Raft messages from its peers. */
export const peerPort = 2380

/** The `rangeEnd` that selects every key from `key` on, like `clientv3.WithFromKey`. */
export const fromKeyRangeEnd = '\0'

/** Returns the `rangeEnd` that selects all keys with a prefix, when `key` is that prefix. */
export function prefixEnd(prefix: string): string {
  const last = prefix.length - 1
  if (last < 0) return fromKeyRangeEnd
  return prefix.slice(0, last) + String.fromCharCode(prefix.charCodeAt(last) + 1)
}

/**
 * One version of one key. In the tombstone of a deleted key, only `key` and `modRevision` are set.
 */
export interface KeyValue {
  readonly key: string
  readonly value: unknown
  /** The revision of the put that created the key, or 0 in a tombstone. */
  readonly createRevision: number
  readonly modRevision: number
  /** The number of puts since the key was created, starting at 1. It is 0 in a tombstone. */
  readonly version: number
  /** The id of the key's lease, or 0 if it has none. */
  readonly lease: number
}

/** Cluster and member IDs are 64-bit numbers in hexadecimal, without leading zeros. */
export interface ResponseHeader {
  readonly clusterId: string
  readonly memberId: string
  /** The store's revision when the request was applied. */
  readonly revision: number
  readonly raftTerm: number
}

/**
 * Requests the keys in [key, rangeEnd), sorted by key, or only `key` if `rangeEnd` is undefined.
 */
export interface RangeRequest {
  readonly key: string
  readonly rangeEnd?: string
  /** The maximum number of keys to return. 0 or undefined means no limit. */
  readonly limit?: number
  /** The revision to read at. 0 or undefined means the current revision. */
  readonly revision?: number
  /** Serves the read from the member's local state, which may be stale. */
  readonly serializable?: boolean
  readonly keysOnly?: boolean
  readonly countOnly?: boolean
}

export interface RangeResponse {
  readonly header: ResponseHeader
  readonly kvs: readonly KeyValue[]
  /** The total number of keys in the range, regardless of `limit`. */
  readonly count: number
  readonly more: boolean
}

export interface PutRequest {
  readonly key: string
  /** The value to store, as frozen data. It is stored by reference. */
  readonly value?: unknown
  readonly lease?: number
  readonly prevKv?: boolean
  /** Keeps the key's current value and changes only its lease. */
  readonly ignoreValue?: boolean
  readonly ignoreLease?: boolean
}

export interface PutResponse {
  readonly header: ResponseHeader
  readonly prevKv?: KeyValue
}

export interface DeleteRangeRequest {
  readonly key: string
  readonly rangeEnd?: string
  readonly prevKv?: boolean
}

export interface DeleteRangeResponse {
  readonly header: ResponseHeader
  readonly deleted: number
  readonly prevKvs: readonly KeyValue[]
}

export type CompareResult = '=' | '>' | '<' | '!='
export type CompareTarget = 'version' | 'create' | 'mod' | 'value' | 'lease'

/**
 * A condition of a transaction. A missing key has a version, create revision and mod revision of 0,
 * and fails every comparison of its value. With `rangeEnd`, every key in the range must satisfy the
 * condition. Values are compared deeply; `>` and `<` can hold only between two strings or two
 * numbers.
 */
export interface Compare {
  readonly key: string
  readonly rangeEnd?: string
  readonly target: CompareTarget
  readonly result: CompareResult
  readonly value: unknown
}

export type RequestOp =
  | { readonly type: 'range'; readonly request: RangeRequest }
  | { readonly type: 'put'; readonly request: PutRequest }
  | { readonly type: 'deleteRange'; readonly request: DeleteRangeRequest }
  | { readonly type: 'txn'; readonly request: TxnRequest }

export type ResponseOp =
  | { readonly type: 'range'; readonly response: RangeResponse }
  | { readonly type: 'put'; readonly response: PutResponse }
  | { readonly type: 'deleteRange'; readonly response: DeleteRangeResponse }
  | { readonly type: 'txn'; readonly response: TxnResponse }

/**
 * A transaction. It runs `success` if every condition in `compare` holds, and `failure` otherwise,
 * all at one revision.
 */
export interface TxnRequest {
  readonly compare: readonly Compare[]
  readonly success: readonly RequestOp[]
  readonly failure: readonly RequestOp[]
}

export interface TxnResponse {
  readonly header: ResponseHeader
  readonly succeeded: boolean
  readonly responses: readonly ResponseOp[]
}

export interface CompactResponse {
  readonly header: ResponseHeader
}

export interface LeaseGrantRequest {
  readonly ttlSeconds: number
  /** The id for the new lease. If it is 0 or undefined, the member chooses one. */
  readonly id?: number
}

export interface LeaseResponse {
  readonly header: ResponseHeader
  readonly id: number
  /** The number of seconds until the lease expires, unless it is renewed. */
  readonly ttlSeconds: number
}

export interface LeaseTimeToLiveResponse extends LeaseResponse {
  readonly grantedTtlSeconds: number
  /** The keys attached to the lease, sorted. */
  readonly keys: readonly string[]
}

export interface StatusResponse {
  readonly header: ResponseHeader
  readonly version: string
  /** The leader's member ID, or `0` if there is no leader. */
  readonly leader: string
  readonly raftIndex: number
  readonly raftAppliedIndex: number
  readonly isLearner: boolean
  /** The number of live keys in the store. */
  readonly keys: number
  readonly compactRevision: number
  /** The size of the database file, and the part of it that holds data. */
  readonly dbBytes: number
  readonly dbBytesInUse: number
  readonly quotaBytes: number
  readonly alarms: readonly EtcdAlarm[]
}

export interface Member {
  readonly id: string
  /** Empty, like `clientUrls`, until a member that was added has started. */
  readonly name: string
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  readonly isLearner: boolean
}

export interface MemberListResponse {
  readonly header: ResponseHeader
  readonly members: readonly Member[]
}

export interface MemberAddResponse extends MemberListResponse {
  readonly member: Member
}

/** An alarm that one member has raised. It holds for the whole cluster. */
export interface EtcdAlarm {
  readonly memberId: string
  readonly type: 'NOSPACE'
}

export interface AlarmResponse {
  readonly header: ResponseHeader
  readonly alarms: readonly EtcdAlarm[]
}

export interface HashKvResponse {
  readonly header: ResponseHeader
  /** A hexadecimal hash of the retained history up to the requested revision. */
  readonly hash: string
  readonly hashRevision: number
  readonly compactRevision: number
}

export interface CurrentRevisionResponse {
  readonly header: ResponseHeader
}

/** A write's sender and cause, like the trace context in a gRPC call. It never affects the result. */
export interface WriteOrigin {
  readonly machine: string
  readonly sentAt: Micros
  readonly cause: EventCause
}

/** What a client sends to `clientPort`: an `EtcdRequest` as a call, or a `WatchRequest` as a stream. */
export interface ClientMessage<R> {
  readonly request: R
  /** The host that the client connected to. */
  readonly host: string
  /** Undefined if the client uses plain HTTP. */
  readonly tls: ClientTls | undefined
}

/** A client's request. The response is an `EtcdResult`. */
export type EtcdRequest =
  | { readonly type: 'range'; readonly request: RangeRequest }
  | { readonly type: 'put'; readonly request: PutRequest }
  | { readonly type: 'deleteRange'; readonly request: DeleteRangeRequest }
  | { readonly type: 'txn'; readonly request: TxnRequest; readonly origin?: WriteOrigin }
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'leaseGrant'; readonly request: LeaseGrantRequest }
  | { readonly type: 'leaseRevoke'; readonly id: number }
  | { readonly type: 'leaseKeepAlive'; readonly id: number }
  | { readonly type: 'leaseTimeToLive'; readonly id: number }
  | { readonly type: 'currentRevision' }
  | { readonly type: 'status' }
  /** Hashes the store up to `revision`; 0 means the current revision. */
  | { readonly type: 'hashKv'; readonly revision: number }
  | { readonly type: 'leaseList' }
  | { readonly type: 'memberList'; readonly serializable?: boolean }
  | {
      readonly type: 'memberAdd'
      readonly peerUrls: readonly string[]
      readonly isLearner: boolean
    }
  | { readonly type: 'memberPromote'; readonly id: string }
  | { readonly type: 'memberRemove'; readonly id: string }
  | { readonly type: 'memberUpdate'; readonly id: string; readonly peerUrls: readonly string[] }
  | { readonly type: 'moveLeader'; readonly id: string }
  | { readonly type: 'alarmList' }
  /** Clears all alarms. The response lists those that were active. */
  | { readonly type: 'alarmDisarm' }
  | { readonly type: 'defragment' }
  | { readonly type: 'snapshot' }

/**
 * etcd's message for each error, from `api/v3rpc/rpctypes`. `unavailable` and `handshake` are
 * connection errors, which are not defined there.
 */
export const etcdErrorMessages = {
  unavailable: 'etcdserver: member is not reachable',
  handshake: 'transport: authentication handshake failed',
  timeout: 'etcdserver: request timed out',
  'timeout due to leader failure':
    'etcdserver: request timed out, possibly due to previous leader failure',
  'no leader': 'etcdserver: no leader',
  'too many requests': 'etcdserver: too many requests',
  compacted: 'etcdserver: mvcc: required revision has been compacted',
  'future revision': 'etcdserver: mvcc: required revision is a future revision',
  'lease not found': 'etcdserver: requested lease not found',
  'lease exists': 'etcdserver: lease already exists',
  'lease ttl too large': 'etcdserver: too large lease TTL',
  'key not provided': 'etcdserver: key is not provided',
  'key not found': 'etcdserver: key not found',
  'value provided': 'etcdserver: value is provided',
  'lease provided': 'etcdserver: lease is provided',
  'too many operations': 'etcdserver: too many operations in txn request',
  'duplicate key': 'etcdserver: duplicate key given in txn request',
  'too large': 'etcdserver: request is too large',
  'no space': 'etcdserver: mvcc: database space exceeded',
  'member exists': 'etcdserver: member ID already exist',
  'peer url exists': 'etcdserver: Peer URLs already exists',
  'bad member urls': 'etcdserver: given member URLs are invalid',
  'member not found': 'etcdserver: member not found',
  'member not learner': 'etcdserver: can only promote a learner member',
  'learner not ready': 'etcdserver: can only promote a learner member which is in sync with leader',
  'too many learners': 'etcdserver: too many learner members in cluster',
  'not enough started members':
    'etcdserver: re-configuration failed due to not enough started members',
  unhealthy: 'etcdserver: unhealthy cluster',
  'not leader': 'etcdserver: not leader',
  'bad transferee': 'etcdserver: bad leader transferee',
  learner: 'etcdserver: rpc not supported for learner',
} as const

export type EtcdError = keyof typeof etcdErrorMessages

export interface EtcdFailure {
  readonly ok: false
  readonly error: EtcdError
  readonly message: string
}

/**
 * The result of an etcd request. After a timeout or `unavailable`, a write may have been applied or
 * may still be applied later. Any other error means that nothing changed.
 */
export type EtcdResult<T> = { readonly ok: true; readonly value: T } | EtcdFailure

export function etcdFailure(
  error: EtcdError,
  message: string = etcdErrorMessages[error],
): EtcdFailure {
  return { ok: false, error, message }
}

/**
 * A change to one key. For a delete, `kv` is the tombstone, whose `modRevision` is the revision of
 * the deletion.
 */
export interface EtcdEvent {
  readonly type: 'put' | 'delete'
  readonly kv: KeyValue
  readonly prevKv?: KeyValue
}

/** The request with which a client opens a watch stream to `clientPort`. */
export interface WatchRequest {
  readonly key: string
  readonly rangeEnd?: string
  /**
   * The first revision to deliver, which may be in the future. If it is 0 or undefined, the watch
   * starts after the current revision.
   */
  readonly startRevision?: number
  /** Requests periodic progress notifications while the watch has no events. */
  readonly progressNotify?: boolean
  readonly prevKv?: boolean
  readonly noPut?: boolean
  readonly noDelete?: boolean
  /** Cancels the watch if the member has had no leader for three election timeouts. */
  readonly requireLeader?: boolean
}

/**
 * A message from the member on a watch stream. All events of one revision are in the same message.
 */
export type WatchMessage =
  | { readonly type: 'created'; readonly revision: number }
  | { readonly type: 'events'; readonly events: readonly EtcdEvent[]; readonly revision: number }
  | { readonly type: 'progress'; readonly revision: number }
  | { readonly type: 'cancelled'; readonly reason: WatchClosed }

/** A message from the client on a watch stream. */
export type WatchCommand =
  | { readonly type: 'progress' }
  /** Flow control: the client has received `events` events since its last acknowledgement. */
  | { readonly type: 'ack'; readonly events: number }

export type WatchClosed =
  /** The next revision that the watch needs has been compacted, so the client must list again. */
  | { readonly reason: 'compacted'; readonly compactRevision: number }
  /** The member has no leader, so the client should try another member. */
  | { readonly reason: 'no leader' }
  /** The member is down or unreachable, is a learner, or has refused the connection. */
  | { readonly reason: 'reset' | 'unavailable' }

/**
 * A client acknowledges watch events each time it has received this many. A member keeps about four
 * times as many in flight at most.
 */
export const watchAckEvents = 1_000
