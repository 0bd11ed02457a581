import type { Status } from '../../../api/generated/meta-v1'
import { put } from '../../../api/kinds/copy-on-write'
import { type KeyId, withEncryptionKey } from '../../../api/machinery/encryption-at-rest'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import {
  internalErrorStatus,
  requestTimeoutStatus,
  unknownErrorStatus,
} from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { RequestTrace } from '../../../api/request-trace'
import type { Task } from '../../../sim/task'
import type {
  Compare,
  EtcdClient,
  EtcdFailure,
  KeyValue,
  RequestOp,
  TxnRequest,
  TxnResponse,
} from '../../etcd/client'
import { storedKeys, withRevision } from '../cache/cache-event'
import type { CacheView } from '../cache/cache-view'
import { objectKey } from '../cache/ordered-objects'
import { decryptionError, type EncryptionRule, identity, keysFor } from './transformers'

/** The parts of an object's etcd key. */
export interface ObjectAddress {
  readonly prefix: string
  /** The object's namespace, or '' for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
  /** The trace of the request that writes the object. Undefined for the server's own writes. */
  readonly trace?: RequestTrace | undefined
}

/**
 * Comparisons and operations on other etcd keys ("companion keys") that commit in the same
 * transaction as an object's write.
 */
export interface CompanionOps {
  readonly compare: readonly Compare[]
  readonly ops: readonly RequestOp[]
}

/** The action that a write takes, given the object's current state. */
export type WriteDecision =
  | {
      readonly type: 'put'
      readonly object: KubeObject
      readonly companions?: CompanionOps
      /**
       * The ID of the etcd lease to attach the key to. Undefined for a key that does not expire.
       */
      readonly lease?: number
      /** Decides whether the write changes nothing. Defaults to `semanticEqual`. */
      readonly isEqual?: (next: KubeObject, current: KubeObject) => boolean
    }
  /** Deletes the object. The result is `response` if it is set, otherwise the deleted object. */
  | { readonly type: 'delete'; readonly companions?: CompanionOps; readonly response?: KubeObject }
  /** Skips the etcd write and responds with `object`, as for a dry run. */
  | { readonly type: 'answer'; readonly object: KubeObject }
  | {
      readonly type: 'refuse'
      readonly status: Status
      /**
       * Whether the write would also be rejected for any newer version of the object. If so, the
       * cached version need not be checked against etcd.
       */
      readonly final?: boolean
    }

/**
 * Decides what to write for an object, like the `tryUpdate` callback of `GuaranteedUpdate`; may be
 * called several times. `current` includes its resourceVersion, and is undefined if the object does
 * not exist. `companions` has the values that the previous failed transaction read at its other
 * etcd keys.
 */
export type DecideWrite = (
  current: KubeObject | undefined,
  companions: ReadonlyMap<string, KeyValue | undefined>,
) => PendingDecision

/** A decision, or a task that returns one after waiting, for example for a webhook. */
export type PendingDecision = WriteDecision | Task<WriteDecision>

export function mapDecision(
  pending: PendingDecision,
  change: (decision: WriteDecision) => WriteDecision,
): PendingDecision {
  return 'type' in pending ? change(pending) : mapTask(pending, change)
}

function* mapTask<T>(task: Task<T>, change: (value: T) => T): Task<T> {
  return change(yield* task)
}

export type WriteResult =
  | {
      readonly ok: true
      readonly object: KubeObject
      readonly done: 'created' | 'updated' | 'deleted' | 'unchanged' | 'answered'
    }
  | { readonly ok: false; readonly status: Status }

/** The most attempts of a write that keeps conflicting, before it fails with a timeout. */
const attemptsMax = 64
const nothingSeen: ReadonlyMap<string, KeyValue | undefined> = new Map()

interface CurrentState {
  readonly object: KubeObject | undefined
  readonly revision: number
  /** Whether the object was read from etcd rather than from the watch cache. */
  readonly isFromEtcd: boolean
}

/**
 * Reads and writes objects in etcd with optimistic concurrency: upstream's `storage/etcd3` store.
 */
export class ObjectStore {
  readonly #etcd: EtcdClient
  readonly #cache: CacheView
  /** The rules for encryption at rest. Undefined if the server has no configuration for it. */
  readonly #encryption: readonly EncryptionRule[] | undefined

  constructor(etcd: EtcdClient, cache: CacheView, encryption?: readonly EncryptionRule[]) {
    this.#etcd = etcd
    this.#cache = cache
    this.#encryption = encryption
  }

  /**
   * Returns the error for a request that reads an object which none of the server's keys can
   * decrypt. An empty `name` or `namespace` selects all. Undefined if every object is readable.
   */
  checkDecryption({ prefix, namespace, name }: ObjectAddress): Status | undefined {
    const { objects, hasEncrypted } = this.#cache.resource(prefix)
    if (!hasEncrypted && !this.#encryption) return undefined
    const keys = keysFor(this.#encryption ?? [], prefix)
    if (!hasEncrypted && keys.includes(identity)) return undefined
    const selected = name
      ? [objects.get(namespace, name) ?? []].flat()
      : objects.list(namespace || undefined)
    for (const object of selected) {
      const error = decryptionError(keys, storedKeys.get(object) ?? identity)
      if (error === undefined) continue
      const key = prefix + objectKey(object.metadata.namespace ?? '', object.metadata.name ?? '')
      return internalErrorStatus(name ? error : `unable to transform key "${key}": ${error}`)
    }
    return undefined
  }

  /** Reads an object from etcd, bypassing the watch cache. */
  *read(address: ObjectAddress): Task<{ ok: true; object: KubeObject | undefined } | Rejected> {
    const read = yield* this.#readCurrent(etcdKeyOf(address))
    return read.ok ? { ok: true, object: read.current.object } : read
  }

  *#readCurrent(key: string): Task<{ ok: true; current: CurrentState } | Rejected> {
    const result = yield* this.#etcd.range({ key })
    if (!result.ok) return { ok: false, status: etcdFailureStatus(result) }
    return { ok: true, current: currentOf(result.value.kvs[0]) }
  }

  /**
   * Upstream's `GuaranteedUpdate`, used here for creates and deletes too. Calls `decide` with the
   * cached object, and again with etcd's object after each conflict. A rejection or no-op is
   * returned only after etcd confirms the object that it was based on, unless the rejection is
   * `final`.
   */
  *write(address: ObjectAddress, decide: DecideWrite): Task<WriteResult> {
    const key = etcdKeyOf(address)
    let current = this.#cached(address)
    let seen = nothingSeen
    const { trace } = address
    const [writeKey = identity] = this.#encryption ? keysFor(this.#encryption, address.prefix) : []
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      trace?.enter('etcd')
      const pending = decide(current.object, seen)
      const decision = 'type' in pending ? pending : yield* pending
      const unwritten = resultWithoutWrite(decision, current, writeKey)
      if (unwritten) {
        if (current.isFromEtcd || (decision.type === 'refuse' && decision.final)) return unwritten
        const decidedAt = trace?.stage ?? 'etcd'
        trace?.enter('etcd')
        const read = yield* this.#readCurrent(key)
        if (!read.ok) return read
        trace?.enter(decidedAt)
        if (read.current.revision === current.revision) return unwritten
        current = read.current
        continue
      }
      const change = toStored(decision as Change, writeKey)
      trace?.enter('etcd')
      const result = yield* this.#etcd.txn(buildTxn(key, current.revision, change))
      if (!result.ok) return { ok: false, status: etcdFailureStatus(result) }
      const { succeeded, header } = result.value
      if (succeeded) {
        trace?.markStored()
        return resultOfWrite(change, current, header.revision)
      }
      current = currentOf(firstKv(result.value, 0))
      seen = seenCompanionKeys(result.value, change.companions)
    }
    return { ok: false, status: requestTimeoutStatus() }
  }

  #cached(address: ObjectAddress): CurrentState {
    const object = this.#cache.resource(address.prefix).objects.get(address.namespace, address.name)
    const revision = object ? Number(object.metadata.resourceVersion) : 0
    return { object, revision, isFromEtcd: false }
  }
}

type Change = Extract<WriteDecision, { type: 'put' | 'delete' }>
type Rejected = { readonly ok: false; readonly status: Status }

/**
 * Builds the transaction for a change: it writes if all compared keys are unchanged, and otherwise
 * reads their current values.
 */
function buildTxn(key: string, revision: number, change: Change): TxnRequest {
  const objectCompare: Compare = { key, target: 'mod', result: '=', value: revision }
  const write: RequestOp =
    change.type === 'put'
      ? { type: 'put', request: { key, value: change.object, lease: change.lease ?? 0 } }
      : { type: 'deleteRange', request: { key } }
  if (!change.companions) {
    return { compare: [objectCompare], success: [write], failure: [readOpFor(objectCompare)] }
  }
  const { compare, ops } = change.companions
  return {
    compare: [objectCompare, ...compare],
    success: [write, ...ops],
    failure: [readOpFor(objectCompare), ...compare.map(readOpFor)],
  }
}

/** Returns the operation that reads a compared key when the transaction fails. */
function readOpFor({ key }: Compare): RequestOp {
  return { type: 'range', request: { key } }
}

export function etcdKeyOf(address: ObjectAddress): string {
  return address.prefix + objectKey(address.namespace, address.name)
}

export function objectFromKv(kv: KeyValue): KubeObject {
  return withRevision(kv.value as KubeObject, kv.modRevision)
}

/**
 * Converts an etcd failure to a Status as upstream does: 504 for an exceeded deadline, otherwise
 * 500 with etcd's message.
 */
export function etcdFailureStatus(failure: EtcdFailure): Status {
  if (failure.error === 'timeout' && failure.message === 'context deadline exceeded') {
    return requestTimeoutStatus()
  }
  return unknownErrorStatus(failure.message)
}

/**
 * Returns the result of a `WriteDecision` that leaves etcd unchanged, such as a rejection.
 * Undefined if the decision requires a write.
 */
function resultWithoutWrite(
  decision: WriteDecision,
  current: CurrentState,
  writeKey: KeyId,
): WriteResult | undefined {
  switch (decision.type) {
    case 'refuse':
      return { ok: false, status: decision.status }
    case 'answer':
      return { ok: true, object: decision.object, done: 'answered' }
    case 'put':
      if (!current.object || !(decision.isEqual ?? semanticEqual)(decision.object, current.object))
        return undefined
      // An equal object is written again if it is stored with another key.
      if ((storedKeys.get(current.object) ?? identity) !== writeKey) return undefined
      return { ok: true, object: current.object, done: 'unchanged' }
    case 'delete':
      return undefined
  }
}

function resultOfWrite(change: Change, current: CurrentState, revision: number): WriteResult {
  if (change.type === 'put') {
    const done = current.revision === 0 ? 'created' : 'updated'
    return { ok: true, object: withRevision(change.object, revision), done }
  }
  const object = change.response ?? withRevision(current.object as KubeObject, revision)
  return { ok: true, object, done: 'deleted' }
}

/**
 * Removes the resourceVersion from an object before it is stored. Reads restore it from the key's
 * mod revision.
 */
function withoutRevision(change: Change): Change {
  if (change.type !== 'put' || change.object.metadata.resourceVersion === undefined) return change
  const { resourceVersion: _, ...metadata } = change.object.metadata
  return put(change, 'object', put(change.object, 'metadata', metadata))
}

function toStored(decided: Change, writeKey: KeyId): Change {
  const change = withoutRevision(decided)
  if (change.type !== 'put' || writeKey === identity) return change
  return { ...change, object: withEncryptionKey(change.object, writeKey) }
}

function currentOf(kv: KeyValue | undefined): CurrentState {
  return { object: kv && objectFromKv(kv), revision: kv?.modRevision ?? 0, isFromEtcd: true }
}

function firstKv(response: TxnResponse, position: number): KeyValue | undefined {
  const opResponse = response.responses[position]
  return opResponse?.type === 'range' ? opResponse.response.kvs[0] : undefined
}

function seenCompanionKeys(
  response: TxnResponse,
  companions: CompanionOps | undefined,
): ReadonlyMap<string, KeyValue | undefined> {
  if (!companions || companions.compare.length === 0) return nothingSeen
  const seen = new Map<string, KeyValue | undefined>()
  companions.compare.forEach(({ key }, i) => {
    seen.set(key, firstKv(response, i + 1))
  })
  return seen
}
