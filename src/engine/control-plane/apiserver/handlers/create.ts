import {
  alreadyExistsStatus,
  generateNameConflictStatus,
  serverTimeoutStatus,
} from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import { recordComponentGap } from '../../../sim/notices'
import type { Task } from '../../../sim/task'
import { parseJson } from '../../../std/json'
import { freshnessTimeout } from '../cache/watch-cache'
import { objectResponse } from '../response'
import { serviceCompanions } from '../service/pools'
import {
  type CompanionOps,
  etcdFailureStatus,
  type PendingDecision,
  type WriteDecision,
  type WriteResult,
} from '../storage/object-store'
import { uuid } from '../uuid'
import {
  type AdmissionResult,
  admitNew,
  namespacesPrefix,
  rejectionResponse,
  type SeenKeys,
  servicesPrefix,
} from './admit'
import { type Backend, errorResponse, type ResourceRequest, stalenessStatus } from './backend'
import { isDryRun } from './body'
import { withInitialManagedFields } from './field-managers'
import { checkPodLimit } from './pod-limit'
import { chargeNamespaceQuotas, lockQuotas } from './quota'
import { withWarnings } from './warnings'
import { writeForRequest } from './write'

/** The most names to try for `generateName` before a create fails. */
const nameAttemptsMax = 8
/** The most attempts of a create whose namespace keeps changing between admission and the write. */
const namespaceAttemptsMax = 4

/**
 * Serves POST on a collection, like upstream's `Store.Create`: admits and stores a new object. With
 * `generateName`, retries with another name if the name is taken.
 */
export function* createObject(
  backend: Backend,
  request: ResourceRequest,
  body: unknown,
): Task<ApiResponse> {
  const input = isDryRun(request) ? withoutResourceVersion(body) : body
  for (let attempt = 1; ; attempt++) {
    const create = { body: input, uid: uuid(backend.env), seen: nothingSeen }
    let admitted = backend.cache.ready ? yield* admitNew(backend, request, create) : undefined
    if (!admitted || mayBeCacheMiss(admitted)) {
      admitted = yield* admitWithFreshCache(backend, request, create)
    }
    if (!admitted.ok) return rejectionResponse(admitted)
    const { object, warnings } = admitted
    const guard = namespaceGuard(backend, request)
    const unlock = yield* lockQuotas(backend, request)
    let result: WriteResult
    try {
      result = yield* insertObject(backend, request, { object, body, guard })
    } finally {
      unlock()
    }
    if (result.ok) {
      const gap = isDryRun(request) ? undefined : backend.creationGap?.(object.kind)
      const all = gap ? [...warnings, recordComponentGap(backend.env, gap)] : warnings
      return withWarnings(objectResponse(request, result.object, 201), all)
    }
    const isNameGenerated = object.metadata.generateName !== undefined && !nameIn(body)
    if (result.status.reason !== 'AlreadyExists' || !isNameGenerated)
      return errorResponse(result.status)
    if (attempt >= nameAttemptsMax) {
      const { name } = object.metadata
      return errorResponse(generateNameConflictStatus(request.resource.groupResource, name))
    }
  }
}

/**
 * Removes the resourceVersion from the body of a dry-run create. Upstream rejects that field only
 * in the storage layer, which a dry run does not reach.
 */
function withoutResourceVersion(body: unknown): unknown {
  if (typeof body === 'string') {
    if (!body.includes('"resourceVersion"')) return body
    const parsed = parseJson(body)
    return parsed.ok && parsed.duplicates.length === 0 ? withoutResourceVersion(parsed.value) : body
  }
  if (typeof body !== 'object' || body === null) return body
  const { metadata } = body as { readonly metadata?: { readonly resourceVersion?: unknown } }
  if (typeof metadata?.resourceVersion !== 'string') return body
  const { resourceVersion: _, ...rest } = metadata
  return { ...body, metadata: rest }
}

/**
 * Waits for a fresh watch cache, then runs admission. An object that admission needs may have just
 * been created through another server.
 */
function* admitWithFreshCache(
  backend: Backend,
  request: ResourceRequest,
  create: { readonly body: unknown; readonly uid: string; readonly seen: SeenKeys },
): Task<AdmissionResult> {
  request.trace?.restartAdmission()
  request.trace?.enter('etcd')
  if (!(yield* backend.cache.waitUntilReady(freshnessTimeout))) {
    return { ok: false, status: stalenessStatus({ ok: false, initializing: true }), warnings: [] }
  }
  const fresh = yield* backend.cache.waitUntilFresh()
  if (!fresh.ok) return { ok: false, status: stalenessStatus(fresh), warnings: [] }
  return yield* admitNew(backend, request, create)
}

const nothingSeen: SeenKeys = new Map()

function nameIn(body: unknown): unknown {
  const parsedBody = typeof body === 'string' ? JSON.parse(body) : body
  return (parsedBody as Partial<KubeObject>).metadata?.name
}

/** An object that has passed admission and is about to be created. */
interface PendingCreate {
  /** The object as admission returned it. */
  readonly object: KubeObject
  /** The request body, retained in case admission has to run again. */
  readonly body: unknown
  /**
   * The comparison that fails the transaction if the namespace has changed since admission.
   * Undefined for a cluster-scoped object.
   */
  readonly guard: CompanionOps | undefined
}

/**
 * Stores an admitted object under its final name. Repeats admission if the namespace changes in the
 * meantime.
 */
function* insertObject(
  backend: Backend,
  request: ResourceRequest,
  initial: PendingCreate,
): Task<WriteResult> {
  const { resource } = request
  let pending = initial
  const { name } = pending.object.metadata
  const lease = reusableLeaseFor(backend, request) ?? (yield* acquireLeaseFor(backend, request))
  if (!lease.ok) return lease
  for (let attempt = 1; ; attempt++) {
    let namespaceChanged = false
    const result = yield* writeForRequest(backend, request, name, (current, seen) => {
      if (current || !hasGuardFailed(pending.guard, seen)) {
        return decideCreate(backend, request, { pending, current, seen, lease: lease.id })
      }
      namespaceChanged = true
      const status = serverTimeoutStatus(resource.groupResource, 'create', 1)
      return { type: 'refuse', status, final: true }
    })
    if (!namespaceChanged || attempt >= namespaceAttemptsMax) return result
    const fresh = yield* backend.cache.waitUntilFresh()
    if (!fresh.ok) return { ok: false, status: stalenessStatus(fresh) }
    const { uid = '' } = pending.object.metadata
    const readmitted = yield* admitNew(backend, request, {
      body: bodyWithName(pending),
      uid,
      seen: nothingSeen,
    })
    if (!readmitted.ok) return readmitted
    pending = { ...pending, object: readmitted.object, guard: namespaceGuard(backend, request) }
  }
}

/**
 * Returns the request body with the admitted object's name, so that repeating admission does not
 * generate another name.
 */
function bodyWithName({ object, body }: PendingCreate): unknown {
  const parsedBody = (typeof body === 'string' ? JSON.parse(body) : body) as KubeObject
  return { ...parsedBody, metadata: { ...parsedBody.metadata, name: object.metadata.name } }
}

/**
 * Whether an admission error may come from a stale cache, such as a missing namespace or service
 * account. A request that has waited for a webhook or an account is not admitted again.
 */
function mayBeCacheMiss(result: AdmissionResult): boolean {
  if (result.ok || result.hasWaited) return false
  return result.status.code === 403 || result.status.code === 404
}

type KeyLease = { readonly ok: true; readonly id: number | undefined }
const noLease: KeyLease = { ok: true, id: undefined }

/**
 * Returns the etcd lease for the request's object without waiting. Only Events have a lease.
 * Undefined if a new lease must be granted first.
 */
export function reusableLeaseFor(backend: Backend, request: ResourceRequest): KeyLease | undefined {
  if (request.resource.prefix !== '/registry/events/' || isDryRun(request)) return noLease
  const id = backend.eventLeases.tryReuse()
  return id === undefined ? undefined : { ok: true, id }
}

/**
 * Returns the etcd lease for the request's object, and grants a new lease if needed. Only Events
 * have a lease.
 */
export function* acquireLeaseFor(
  backend: Backend,
  request: ResourceRequest,
): Task<KeyLease | Extract<WriteResult, { ok: false }>> {
  if (request.resource.prefix !== '/registry/events/') return noLease
  request.trace?.enter('etcd')
  const lease = yield* backend.eventLeases.acquire()
  if (!lease.ok) return { ok: false, status: etcdFailureStatus(lease) }
  return { ok: true, id: lease.value }
}

/** Whether the last transaction found the namespace changed since admission. */
function hasGuardFailed(guard: CompanionOps | undefined, seen: SeenKeys): boolean {
  const compare = guard?.compare[0]
  return !!compare && seen.has(compare.key) && seen.get(compare.key)?.modRevision !== compare.value
}

interface CreateState {
  readonly pending: PendingCreate
  readonly current: KubeObject | undefined
  readonly seen: SeenKeys
  readonly lease: number | undefined
}

function decideCreate(
  backend: Backend,
  request: ResourceRequest,
  state: CreateState,
): PendingDecision {
  const { resource } = request
  const { pending, current, seen } = state
  if (current) {
    const { name } = pending.object.metadata
    return { type: 'refuse', status: alreadyExistsStatus(resource.groupResource, name) }
  }
  const mustReallocate = seen.size > 0 && resource.prefix === servicesPrefix
  return mustReallocate ? reallocate(backend, request, state) : decidePut(backend, request, state)
}

/** Admits a Service again after another request took its cluster IP or a node port. */
function* reallocate(
  backend: Backend,
  request: ResourceRequest,
  state: CreateState,
): Task<WriteDecision> {
  const { pending, seen } = state
  const { uid = '' } = pending.object.metadata
  const readmitted = yield* admitNew(backend, request, { body: bodyWithName(pending), uid, seen })
  if (!readmitted.ok) return { type: 'refuse', status: readmitted.status, final: true }
  const { object } = readmitted
  return decidePut(backend, request, { ...state, pending: { ...pending, object } })
}

function decidePut(backend: Backend, request: ResourceRequest, state: CreateState): WriteDecision {
  const { pending, seen, lease } = state
  const { guard } = pending
  let { object } = pending
  const overLimit = checkPodLimit(backend, request, object)
  if (overLimit) return { type: 'refuse', status: overLimit, final: true }
  object = withInitialManagedFields(backend, request, object)
  const charged = chargeNamespaceQuotas(backend, request, { object, old: undefined, seen })
  if (!charged.ok) return { type: 'refuse', status: charged.status, final: true }
  if (isDryRun(request)) return { type: 'answer', object }
  const companionOps = mergeCompanions(
    companionsFor(backend, request, undefined, object),
    charged.companions,
  )
  return { type: 'put', object, companions: mergeCompanions(guard, companionOps), lease }
}

/**
 * Returns a comparison on the namespace's revision, so that a create fails if the namespace has
 * changed since admission.
 */
function namespaceGuard(backend: Backend, request: ResourceRequest): CompanionOps | undefined {
  if (!request.resource.namespaced) return undefined
  const { namespace } = request.info
  const found = backend.cache.resource(namespacesPrefix).objects.get('', namespace)
  if (!found) return undefined
  const value = Number(found.metadata.resourceVersion)
  const key = namespacesPrefix + namespace
  return { compare: [{ key, target: 'mod', result: '=', value }], ops: [] }
}

/**
 * Returns the operations on a Service's cluster IP and node port keys that commit with the Service.
 * Undefined for other resources.
 */
export function companionsFor(
  backend: Backend,
  request: ResourceRequest,
  before: KubeObject | undefined,
  after: KubeObject | undefined,
): CompanionOps | undefined {
  if (request.resource.prefix !== servicesPrefix) return undefined
  const uid = uuid(backend.env)
  const creationTimestamp = formatTime(backend.env.clock.wall())
  return serviceCompanions(before, after, { uid, creationTimestamp })
}

export function mergeCompanions(
  a: CompanionOps | undefined,
  b: CompanionOps | undefined,
): CompanionOps | undefined {
  if (!a || !b) return a ?? b
  return { compare: [...a.compare, ...b.compare], ops: [...a.ops, ...b.ops] }
}
