// Apart from `rpc.ts`, because a snapshot's database is built from that file's types.
import type { Database } from './member-data'
import type {
  AlarmResponse,
  CompactResponse,
  CurrentRevisionResponse,
  DeleteRangeResponse,
  HashKvResponse,
  LeaseResponse,
  LeaseTimeToLiveResponse,
  MemberAddResponse,
  MemberListResponse,
  PutResponse,
  RangeResponse,
  ResponseHeader,
  StatusResponse,
  TxnResponse,
} from './rpc'

export interface SnapshotResponse {
  readonly version: string
  readonly database: Database
}

/** The response type of each request type. */
export interface EtcdResponses {
  readonly range: RangeResponse
  readonly put: PutResponse
  readonly deleteRange: DeleteRangeResponse
  readonly txn: TxnResponse
  readonly compact: CompactResponse
  readonly leaseGrant: LeaseResponse
  readonly leaseRevoke: CompactResponse
  readonly leaseKeepAlive: LeaseResponse
  readonly leaseTimeToLive: LeaseTimeToLiveResponse
  readonly currentRevision: CurrentRevisionResponse
  readonly status: StatusResponse
  readonly hashKv: HashKvResponse
  readonly leaseList: { readonly header: ResponseHeader; readonly ids: readonly number[] }
  readonly memberList: MemberListResponse
  readonly memberAdd: MemberAddResponse
  readonly memberPromote: MemberListResponse
  readonly memberRemove: MemberListResponse
  readonly memberUpdate: MemberListResponse
  readonly moveLeader: object
  readonly alarmList: AlarmResponse
  readonly alarmDisarm: AlarmResponse
  readonly defragment: object
  readonly snapshot: SnapshotResponse
}
