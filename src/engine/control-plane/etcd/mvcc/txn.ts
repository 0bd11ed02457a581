import type {
  Compare,
  DeleteRangeRequest,
  DeleteRangeResponse,
  EtcdError,
  KeyValue,
  PutRequest,
  RequestOp,
  ResponseHeader,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from '../rpc'
import { rangeBound } from './key-index'
import type { KvStore } from './store'
import { sameValue } from './value'

/** The maximum number of operations in one branch of a transaction: etcd's `--max-txn-ops`. */
const txnOpsMax = 128

/** The part of the lessor that a transaction needs. */
export interface LeaseLookup {
  has(lease: number): boolean
}

/**
 * Validates a put without reading the store, like etcd's `checkPutRequest`. Undefined if it is
 * valid.
 */
export function validatePutRequest(put: PutRequest): EtcdError | undefined {
  if (put.key === '') return 'key not provided'
  if (put.ignoreValue && put.value !== undefined) return 'value provided'
  return put.ignoreLease && put.lease ? 'lease provided' : undefined
}

/**
 * Validates a transaction's size, operations and duplicate keys without reading the store, like
 * etcd's `checkTxnRequest`. Undefined if it is valid.
 */
export function validateTxnRequest(txn: TxnRequest): EtcdError | undefined {
  const { compare, success, failure } = txn
  if (Math.max(compare.length, success.length, failure.length) > txnOpsMax) {
    return 'too many operations'
  }
  for (const { key } of compare) if (key === '') return 'key not provided'
  for (const ops of [success, failure]) {
    for (const op of ops) {
      const error = validateOp(op)
      if (error) return error
    }
  }
  return hasDuplicateKey(success) || hasDuplicateKey(failure) ? 'duplicate key' : undefined
}

function validateOp(op: RequestOp): EtcdError | undefined {
  if (op.type === 'txn') return validateTxnRequest(op.request)
  if (op.type === 'put') return validatePutRequest(op.request)
  return op.request.key === '' ? 'key not provided' : undefined
}

interface Writes {
  readonly puts: Set<string>
  readonly deletes: DeleteRangeRequest[]
}

/**
 * Whether one branch, including its nested transactions, puts a key twice or both puts and deletes
 * it.
 */
function hasDuplicateKey(ops: readonly RequestOp[]): boolean {
  if (ops.length < 2 && ops[0]?.type !== 'txn') return false
  return writesOf(ops) === undefined
}

/** Collects the puts and deletes in one branch of a transaction. Undefined if they conflict. */
function writesOf(ops: readonly RequestOp[]): Writes | undefined {
  const all: Writes = { puts: new Set(), deletes: [] }
  for (const op of ops) {
    if (op.type === 'deleteRange') all.deletes.push(op.request)
    else if (op.type === 'put') {
      if (all.puts.has(op.request.key)) return undefined
      all.puts.add(op.request.key)
    } else if (op.type === 'txn') {
      const success = writesOf(op.request.success)
      const failure = writesOf(op.request.failure)
      if (!success || !failure) return undefined
      const nested = new Set([...success.puts, ...failure.puts])
      for (const key of nested) if (all.puts.has(key)) return undefined
      for (const key of nested) all.puts.add(key)
      all.deletes.push(...success.deletes, ...failure.deletes)
    }
  }
  for (const { key, rangeEnd } of all.deletes) {
    const bound = rangeBound(key, rangeEnd)
    for (const put of all.puts) {
      if (put >= key && (bound === undefined || put < bound)) return undefined
    }
  }
  return all
}

/** The branch that a transaction takes, and the branches that its nested transactions take. */
export interface TxnPath {
  readonly succeeded: boolean
  readonly nested: readonly TxnPath[]
}

/** Returns a response header that reflects the operations executed so far. */
type HeaderSource = () => ResponseHeader

export function deleteResponse(
  request: DeleteRangeRequest,
  deleted: readonly KeyValue[],
  header: ResponseHeader,
): DeleteRangeResponse {
  return { header, deleted: deleted.length, prevKvs: request.prevKv ? deleted : [] }
}

/**
 * Executes requests against a store, each one atomically. The counterpart of etcd's
 * `etcdserver/txn` package.
 */
export class TxnExecutor {
  readonly #store: KvStore
  readonly #leases: LeaseLookup

  constructor(store: KvStore, leases: LeaseLookup) {
    this.#store = store
    this.#leases = leases
  }

  /** Checks a put against the store's current keys and leases. Undefined if it can be applied. */
  checkPut(put: PutRequest): EtcdError | undefined {
    if ((put.ignoreValue || put.ignoreLease) && !this.#store.get(put.key)) return 'key not found'
    return put.lease && !this.#leases.has(put.lease) ? 'lease not found' : undefined
  }

  /**
   * Applies a put and returns the key's previous version. The caller must then call the store's
   * `commit`.
   */
  put(put: PutRequest): KeyValue | undefined {
    const store = this.#store
    const before = put.ignoreValue || put.ignoreLease ? store.get(put.key) : undefined
    const value = put.ignoreValue ? before?.value : put.value
    const lease = put.ignoreLease ? (before?.lease ?? 0) : (put.lease ?? 0)
    return store.put(put.key, value, lease)
  }

  deleteRange(request: DeleteRangeRequest): readonly KeyValue[] {
    return this.#store.deleteRange(request.key, request.rangeEnd)
  }

  /**
   * Evaluates the compares of a transaction and of its nested transactions, before any operation
   * runs, to choose their branches.
   */
  compareToPath(txn: TxnRequest): TxnPath {
    const succeeded = txn.compare.every((compare) => this.#compareHolds(compare))
    const nested: TxnPath[] = []
    for (const op of succeeded ? txn.success : txn.failure) {
      if (op.type === 'txn') nested.push(this.compareToPath(op.request))
    }
    return { succeeded, nested }
  }

  /**
   * Checks the operations in the chosen branches against the store. Undefined if all can be
   * applied.
   */
  checkTxn(txn: TxnRequest, path: TxnPath): EtcdError | undefined {
    let nested = 0
    for (const op of path.succeeded ? txn.success : txn.failure) {
      let error: EtcdError | undefined
      if (op.type === 'range') error = this.#store.checkRevision(op.request.revision ?? 0)
      else if (op.type === 'put') error = this.checkPut(op.request)
      else if (op.type === 'txn') {
        error = this.checkTxn(op.request, path.nested[nested++] as TxnPath)
      }
      if (error) return error
    }
    return undefined
  }

  /**
   * Executes the chosen branches. The caller must call `checkTxn` before and the store's `commit`
   * after. If `header` is undefined, no response is needed, so reads are skipped and the result is
   * undefined.
   */
  txn(txn: TxnRequest, path: TxnPath, header: HeaderSource | undefined): TxnResponse | undefined {
    const responses: ResponseOp[] = []
    let nested = 0
    for (const op of path.succeeded ? txn.success : txn.failure) {
      if (op.type === 'txn') {
        const response = this.txn(op.request, path.nested[nested++] as TxnPath, header)
        if (response) responses.push({ type: 'txn', response })
      } else {
        const response = this.#executeOp(op, header)
        if (response) responses.push(response)
      }
    }
    return header && { header: header(), succeeded: path.succeeded, responses }
  }

  #executeOp(
    op: Exclude<RequestOp, { type: 'txn' }>,
    header: HeaderSource | undefined,
  ): ResponseOp | undefined {
    switch (op.type) {
      case 'range': {
        if (!header) return undefined
        return { type: 'range', response: { header: header(), ...this.#store.range(op.request) } }
      }
      case 'put': {
        const previous = this.put(op.request)
        if (!header) return undefined
        const prevKv = op.request.prevKv ? previous : undefined
        return { type: 'put', response: { header: header(), prevKv } }
      }
      case 'deleteRange': {
        const prevKvs = this.deleteRange(op.request)
        if (!header) return undefined
        const response = deleteResponse(op.request, prevKvs, header())
        return { type: 'deleteRange', response }
      }
    }
  }

  #compareHolds(compare: Compare): boolean {
    if (compare.rangeEnd === undefined) return holdsFor(this.#store.get(compare.key), compare)
    const { kvs } = this.#store.range({ key: compare.key, rangeEnd: compare.rangeEnd })
    if (kvs.length === 0) return holdsFor(undefined, compare)
    return kvs.every((kv) => holdsFor(kv, compare))
  }
}

function holdsFor(kv: KeyValue | undefined, { target, result, value }: Compare): boolean {
  if (target === 'value' && !kv) return false
  const actual = targetOf(kv, target)
  switch (result) {
    case '=':
      return sameValue(actual, value)
    case '!=':
      return !sameValue(actual, value)
    case '>':
      return comparable(actual, value) && (actual as string) > (value as string)
    case '<':
      return comparable(actual, value) && (actual as string) < (value as string)
  }
}

function targetOf(kv: KeyValue | undefined, target: Compare['target']): unknown {
  switch (target) {
    case 'version':
      return kv?.version ?? 0
    case 'create':
      return kv?.createRevision ?? 0
    case 'mod':
      return kv?.modRevision ?? 0
    case 'lease':
      return kv?.lease ?? 0
    case 'value':
      return kv?.value
  }
}

function comparable(a: unknown, b: unknown): boolean {
  return typeof a === typeof b && (typeof a === 'string' || typeof a === 'number')
}
