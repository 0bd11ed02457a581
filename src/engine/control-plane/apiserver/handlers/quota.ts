import type { ResourceQuota } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { chargeQuotas, resourceQuota } from '../../../api/kinds/admission/plugins/resource-quota'
import { changesScope } from '../../../api/kinds/policy/quota-usage'
import { forbiddenStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import { Future, type Task, wait } from '../../../sim/task'
import { type CompanionOps, etcdKeyOf, objectFromKv } from '../storage/object-store'
import type { SeenKeys } from './admit'
import type { Backend, ResourceRequest } from './backend'

const prefix = '/registry/resourcequotas/'

function quotasIn(backend: Backend, request: ResourceRequest): readonly ResourceQuota[] {
  if (!request.resource.namespaced || request.info.namespace === '') return []
  const { objects } = backend.cache.resource(prefix)
  const quotas = objects.list(request.info.namespace) as readonly ResourceQuota[]
  return quotas.length === 0 || backend.admission.includes(resourceQuota) ? quotas : []
}

/** Whether quotas apply to an update: `Handles` of the quota evaluators. */
export function mayIncreaseQuotaUsage(
  { resource, info }: ResourceRequest,
  object: KubeObject,
  old: KubeObject,
): boolean {
  if (info.subresource !== '') return info.subresource === 'resize'
  const { name } = resource.groupResource
  return (
    name === 'services' || name === 'persistentvolumeclaims' || changesScope(resource, object, old)
  )
}

type QuotaChargeResult =
  | { readonly ok: true; readonly companions: CompanionOps | undefined }
  | { readonly ok: false; readonly status: Status }

/**
 * The ResourceQuota admission plugin: charges an object's usage to its namespace's quotas, in the
 * same transaction that stores the object. Quotas in `seen` were read by a failed attempt and
 * replace the cached ones.
 */
export function chargeNamespaceQuotas(
  backend: Backend,
  request: ResourceRequest,
  change: {
    readonly object: KubeObject
    readonly old: KubeObject | undefined
    readonly seen: SeenKeys
  },
): QuotaChargeResult {
  const cached = quotasIn(backend, request)
  if (cached.length === 0) return { ok: true, companions: undefined }
  const { resource } = request
  const quotas = cached.flatMap((quota) => {
    const key = keyOf(quota)
    if (!change.seen.has(key)) return quota
    const found = change.seen.get(key)
    return found ? (objectFromKv(found) as ResourceQuota) : []
  })
  const { object, old } = change
  const charge = chargeQuotas(quotas, { ref: resource, object, old, now: request.now })
  if (!charge.ok) {
    request.trace?.enter('Validating admission')
    const { name } = resourceQuota
    request.trace?.addAdmission({ phase: 'validating', type: 'plugin', name, outcome: 'denied' })
    const status = forbiddenStatus(resource.groupResource, object.metadata.name, charge.reason)
    return { ok: false, status }
  }
  if (charge.charged.length === 0) return { ok: true, companions: undefined }
  const compare = charge.charged.map((quota) => {
    const value = Number(quota.metadata.resourceVersion)
    return { key: keyOf(quota), target: 'mod', result: '=', value } as const
  })
  const ops = charge.charged.map((quota) => {
    const { resourceVersion: _, ...metadata } = quota.metadata
    const value = { ...quota, metadata }
    return { type: 'put', request: { key: keyOf(quota), value } } as const
  })
  return { ok: true, companions: { compare, ops } }
}

const keyOf = ({ metadata: { namespace = '', name } }: ResourceQuota): string =>
  etcdKeyOf({ prefix, namespace, name })

/**
 * The last queued create in each namespace that has a ResourceQuota, per API server. The future
 * resolves when that create releases the lock.
 */
const turns = new WeakMap<Backend, Map<string, Future<void>>>()

/**
 * Serializes creates in a namespace that has quotas, because concurrent creates would conflict on
 * the same ResourceQuota. Returns the function that releases the lock.
 */
export function* lockQuotas(backend: Backend, request: ResourceRequest): Task<() => void> {
  if (quotasIn(backend, request).length === 0) return noUnlock
  const lastLocks = turns.get(backend) ?? new Map<string, Future<void>>()
  turns.set(backend, lastLocks)
  const { namespace } = request.info
  const previous = lastLocks.get(namespace)
  const released = new Future<void>()
  lastLocks.set(namespace, released)
  if (previous) yield* wait(previous)
  return () => {
    if (lastLocks.get(namespace) === released) lastLocks.delete(namespace)
    released.resolve()
  }
}

const noUnlock = (): void => {}
