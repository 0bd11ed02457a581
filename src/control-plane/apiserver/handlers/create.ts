import type { Status } from '../../../api/generated/meta-v1'
import type { Admitted } from '../../../api/kinds/pipeline'
import { parseJson } from '../../../api/machinery/json'
import {
  alreadyExistsStatus,
  generateNameConflictStatus,
  serverTimeoutStatus,
} from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { freshnessTimeout } from '../cache/watch-cache'
import { objectBody } from '../response'
import { serviceCompanions } from '../service/pools'
import {
  type Companions,
  type Decision,
  etcdFailureStatus,
  type WriteResult,
} from '../storage/object-store'
import { admitNew, namespacesPrefix, type SeenKeys, servicesPrefix } from './admit'
import { type Backend, errorResponse, type ResourceRequest, stalenessStatus } from './backend'
import { isDryRun } from './body'
import { managedFromBirth } from './field-managers'
import { checkPodLimit } from './pod-limit'
import { chargedQuotas, quotaTurn } from './quota'
import { withWarnings } from './warnings'
import { writeAt } from './write'

/** The most names to try for `generateName` before a create fails. */
const namesMax = 8
/** The most attempts of a create whose namespace keeps changing between admission and the write. */
const roundsMax = 4

/**
 * Serves POST on a collection, like upstream's `Store.Create`: admits and stores a new object. With
 * `generateName`, retries with another name if the name is taken.
 */
export function* createObject(
  backend: Backend,
  request: ResourceRequest,
  body: unknown,
): Task<ApiResponse> {
  const sent = isDryRun(request) ? withoutVersion(body) : body
  for (let tries = 1; ; tries++) {
    const create = { body: sent, uid: uuid(backend.env), seen: nothingSeen }
    let admitted = backend.cache.ready ? admitNew(backend, request, create) : undefined
    if (!admitted || (!admitted.ok && isLookup(admitted.status))) {
      admitted = yield* admitFreshly(backend, request, create)
    }
    if (!admitted.ok) return errorResponse(admitted.status)
    const { object, warnings } = admitted
    const guard = namespaceGuard(backend, request)
    const done = yield* quotaTurn(backend, request)
    const result = yield* insertNamed(backend, request, { object, body, guard })
    done()
    if (result.ok) return withWarnings(objectBody(request, result.object, 201), warnings)
    const generated = object.metadata.generateName !== undefined && !nameIn(body)
    if (result.status.reason !== 'AlreadyExists' || !generated) return errorResponse(result.status)
    if (tries >= namesMax) {
      const { name } = object.metadata
      return errorResponse(generateNameConflictStatus(request.resource.groupResource, name))
    }
  }
}

/**
 * Removes the resourceVersion from the body of a dry-run create. Upstream rejects that field only
 * in the storage layer, which a dry run does not reach.
 */
function withoutVersion(body: unknown): unknown {
  if (typeof body === 'string') {
    if (!body.includes('"resourceVersion"')) return body
    const parsed = parseJson(body)
    return parsed.ok && parsed.duplicates.length === 0 ? withoutVersion(parsed.value) : body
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
function* admitFreshly(
  backend: Backend,
  request: ResourceRequest,
  create: { readonly body: unknown; readonly uid: string; readonly seen: SeenKeys },
): Task<Admitted> {
  if (!(yield* backend.cache.waitUntilReady(freshnessTimeout))) {
    return { ok: false, status: stalenessStatus({ ok: false, initializing: true }) }
  }
  const fresh = yield* backend.cache.waitUntilFresh()
  if (!fresh.ok) return { ok: false, status: stalenessStatus(fresh) }
  return admitNew(backend, request, create)
}

const nothingSeen: SeenKeys = new Map()

function nameIn(body: unknown): unknown {
  const plain = typeof body === 'string' ? JSON.parse(body) : body
  return (plain as Partial<KubeObject>).metadata?.name
}

/** An object that has passed admission and is about to be created. */
interface Newcomer {
  /** The object as admission returned it. */
  readonly object: KubeObject
  /** The request body, retained in case admission has to run again. */
  readonly body: unknown
  /**
   * The comparison that fails the transaction if the namespace has changed since admission.
   * Undefined for a cluster-scoped object.
   */
  readonly guard: Companions | undefined
}

/**
 * Stores an admitted object under its final name. Repeats admission if the namespace changes in the
 * meantime.
 */
function* insertNamed(
  backend: Backend,
  request: ResourceRequest,
  given: Newcomer,
): Task<WriteResult> {
  const { resource } = request
  let newcomer = given
  const { name } = newcomer.object.metadata
  const lease = leaseAtHand(backend, request) ?? (yield* leaseFor(backend, request))
  if (!lease.ok) return lease
  for (let round = 1; ; round++) {
    let namespaceChanged = false
    const result = yield* writeAt(backend, request, name, (current, seen) => {
      const decision = decideCreate(backend, request, { newcomer, current, seen, lease: lease.id })
      if (decision !== 'namespace changed') return decision
      namespaceChanged = true
      const status = serverTimeoutStatus(resource.groupResource, 'create', 1)
      return { type: 'refuse', status, final: true }
    })
    if (!namespaceChanged || round >= roundsMax) return result
    const fresh = yield* backend.cache.waitUntilFresh()
    if (!fresh.ok) return { ok: false, status: stalenessStatus(fresh) }
    const { uid = '' } = newcomer.object.metadata
    const again = admitNew(backend, request, { body: namedBody(newcomer), uid, seen: nothingSeen })
    if (!again.ok) return again
    newcomer = { ...newcomer, object: again.object, guard: namespaceGuard(backend, request) }
  }
}

/**
 * Returns the request body with the admitted object's name, so that repeating admission does not
 * generate another name.
 */
function namedBody({ object, body }: Newcomer): unknown {
  const plain = (typeof body === 'string' ? JSON.parse(body) : body) as KubeObject
  return { ...plain, metadata: { ...plain.metadata, name: object.metadata.name } }
}

/**
 * Whether an admission error may come from a stale cache, such as a missing namespace or service
 * account.
 */
function isLookup(status: Status): boolean {
  return status.code === 403 || status.code === 404
}

type KeyLease = { readonly ok: true; readonly id: number | undefined }
const noLease: KeyLease = { ok: true, id: undefined }

/**
 * Returns the etcd lease for the request's object without waiting. Only Events have a lease.
 * Undefined if a new lease must be granted first.
 */
export function leaseAtHand(backend: Backend, request: ResourceRequest): KeyLease | undefined {
  if (request.resource.prefix !== '/registry/events/' || isDryRun(request)) return noLease
  const id = backend.eventLeases.takeAtHand()
  return id === undefined ? undefined : { ok: true, id }
}

/**
 * Returns the etcd lease for the request's object, and grants a new lease if needed. Only Events
 * have a lease.
 */
export function* leaseFor(
  backend: Backend,
  request: ResourceRequest,
): Task<KeyLease | Extract<WriteResult, { ok: false }>> {
  if (request.resource.prefix !== '/registry/events/') return noLease
  const lease = yield* backend.eventLeases.take()
  if (!lease.ok) return { ok: false, status: etcdFailureStatus(lease) }
  return { ok: true, id: lease.value }
}

function decideCreate(
  backend: Backend,
  request: ResourceRequest,
  state: {
    readonly newcomer: Newcomer
    readonly current: KubeObject | undefined
    readonly seen: SeenKeys
    readonly lease: number | undefined
  },
): Decision | 'namespace changed' {
  const { resource } = request
  const { newcomer, current, seen, lease } = state
  if (current) {
    const { name } = newcomer.object.metadata
    return { type: 'refuse', status: alreadyExistsStatus(resource.groupResource, name) }
  }
  const { guard } = newcomer
  const compare = guard?.compare[0]
  if (compare && seen.has(compare.key)) {
    if (seen.get(compare.key)?.modRevision !== compare.value) return 'namespace changed'
  }
  let { object } = newcomer
  if (seen.size > 0 && resource.prefix === servicesPrefix) {
    const { uid = '' } = object.metadata
    const again = admitNew(backend, request, { body: namedBody(newcomer), uid, seen })
    if (!again.ok) return { type: 'refuse', status: again.status, final: true }
    object = again.object
  }
  const overLimit = checkPodLimit(backend, request, object)
  if (overLimit) return { type: 'refuse', status: overLimit, final: true }
  object = managedFromBirth(backend, request, object)
  const charged = chargedQuotas(backend, request, { object, old: undefined, seen })
  if (!charged.ok) return { type: 'refuse', status: charged.status, final: true }
  if (isDryRun(request)) return { type: 'answer', object }
  const own = joined(companionsFor(backend, request, undefined, object), charged.companions)
  return { type: 'put', object, companions: joined(guard, own), lease }
}

/**
 * Returns a comparison on the namespace's revision, so that a create fails if the namespace has
 * changed since admission.
 */
function namespaceGuard(backend: Backend, request: ResourceRequest): Companions | undefined {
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
): Companions | undefined {
  if (request.resource.prefix !== servicesPrefix) return undefined
  const uid = uuid(backend.env)
  const creationTimestamp = formatTime(backend.env.clock.wall())
  return serviceCompanions(before, after, { uid, creationTimestamp })
}

export function joined(
  a: Companions | undefined,
  b: Companions | undefined,
): Companions | undefined {
  if (!a || !b) return a ?? b
  return { compare: [...a.compare, ...b.compare], ops: [...a.ops, ...b.ops] }
}

const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

/** Formats the low 16 bits of a number as four hex digits. */
function hex16(value: number): string {
  return `${hexBytes[(value >>> 8) & 0xff]}${hexBytes[value & 0xff]}`
}

/**
 * Returns a random (version 4) UUID. Uses `join` because V8 retains the parts of a string built
 * with `+`.
 */
export function uuid({ random }: ProcessEnv): string {
  const a = random.next32()
  const b = random.next32()
  const c = random.next32()
  const d = random.next32()
  const version = 0x4000 | (b & 0xfff)
  const variant = 0x8000 | (random.below(4) << 12) | ((c >>> 16) & 0xfff)
  const high = `${hex16(a >>> 16)}${hex16(a)}`
  const node = `${hex16(c)}${hex16(d >>> 16)}${hex16(d)}`
  return [high, hex16(b >>> 16), hex16(version), hex16(variant), node].join('-')
}
