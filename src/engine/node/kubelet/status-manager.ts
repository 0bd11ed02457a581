import type { Pod, PodCondition, PodStatus } from '../../api/generated/core-v1'
import { PODS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import type { ApiError, Result } from '../../client/request'
import { isNotFound } from '../../client/result'
import { type EventCause, mergeCauses, unknownCause } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'

const retryDelay: Micros = seconds(2)

interface Entry {
  desired: PodStatus
  written: PodStatus | undefined
  /** The pod's resourceVersion after the last status write. */
  version: number
  /** Whether the pod has terminated, so that its object is deleted once this status is written. */
  remove: boolean
  isWriting: boolean
  /** The causes of the statuses that were set during the write in progress, latest first. */
  cause: EventCause
}

/**
 * The status fields that the kubelet owns. Its strategic merge patch carries those that changed.
 */
const ownedFields = [
  'observedGeneration',
  'phase',
  'conditions',
  'reason',
  'message',
  'hostIP',
  'hostIPs',
  'podIP',
  'podIPs',
  'startTime',
  'initContainerStatuses',
  'containerStatuses',
  'ephemeralContainerStatuses',
  'allocatedResources',
  'resources',
] as const satisfies readonly (keyof PodStatus)[]

/**
 * Returns the strategic merge patch from one pod status to the next. Undefined if nothing changed.
 */
export function statusPatch(
  before: PodStatus | undefined,
  after: PodStatus,
): { [field: string]: unknown } | undefined {
  let patch: { [field: string]: unknown } | undefined
  for (const field of ownedFields) {
    const change = fieldPatch(field, before, after)
    if (change === undefined) continue
    patch ??= {}
    patch[field] = change
  }
  return patch
}

/**
 * Returns the patch value for one status field: null deletes the field, and undefined leaves it
 * unchanged.
 */
function fieldPatch(
  field: (typeof ownedFields)[number],
  before: PodStatus | undefined,
  after: PodStatus,
): unknown {
  if (field === 'conditions') {
    const changed = conditionsPatch(before?.conditions ?? [], after.conditions ?? [])
    return changed.length > 0 ? changed : undefined
  }
  const next = after[field]
  if (jsonEqual(before?.[field], next)) return undefined
  if (field === 'podIPs' || field === 'hostIPs') {
    return addressPatch(before?.[field] ?? [], after[field] ?? [])
  }
  if (field === 'resources' && before?.resources) return { ...after.resources, $patch: 'replace' }
  return next ?? null
}

/**
 * Returns the patch for a list of addresses. The list merges by `ip`, so a removed address needs a
 * `$patch: delete` entry.
 */
function addressPatch(
  before: readonly { readonly ip: string }[],
  after: readonly { readonly ip: string }[],
): readonly object[] {
  if (before.length === 0) return after
  const remaining = new Set(after.map(({ ip }) => ip))
  const removed = before.filter(({ ip }) => !remaining.has(ip))
  return [...after, ...removed.map(({ ip }) => ({ ip, $patch: 'delete' }))]
}

/**
 * Returns the patch for the conditions that changed. Conditions merge by `type`, so a reason or
 * message that no longer applies is set to null. The resize conditions are deleted when they end.
 */
function conditionsPatch(
  before: readonly PodCondition[],
  after: readonly PodCondition[],
): object[] {
  const patch: object[] = []
  for (const condition of after) {
    const old = before.find((c) => c.type === condition.type)
    if (old && isSameCondition(old, condition)) continue
    const { type, status, reason, message, observedGeneration, lastTransitionTime } = condition
    const lacksReason = reason === undefined && old?.reason !== undefined
    const lacksMessage = message === undefined && old?.message !== undefined
    if (!lacksReason && !lacksMessage) patch.push(condition)
    else {
      const nulled = { reason: reason ?? null, message: message ?? null }
      patch.push({ type, observedGeneration, status, lastTransitionTime, ...nulled })
    }
  }
  for (const { type } of before) {
    const isOver = type.startsWith('PodResize') && !after.some((other) => other.type === type)
    if (isOver) patch.push({ type, $patch: 'delete' })
  }
  return patch
}

/** Puts the conditions that the kubelet doesn't own before its own. Part of `mergePodStatus`. */
function withConditionOrder(
  patch: object,
  stored: PodStatus | undefined,
  desired: PodStatus,
): object {
  const own = desired.conditions ?? []
  const isForeign = ({ type }: PodCondition) =>
    !type.startsWith('PodResize') && !own.some((condition) => condition.type === type)
  if (!('conditions' in patch) || !stored?.conditions?.some(isForeign)) return patch
  const order = [...stored.conditions.filter(isForeign), ...own].map(({ type }) => ({ type }))
  return { ...patch, '$setElementOrder/conditions': order }
}

/**
 * Whether `before` already has every condition of `after`. It may also have conditions that other
 * components own.
 */
function coversConditions(before: PodStatus | undefined, after: PodStatus): boolean {
  return (after.conditions ?? []).every((condition) => {
    const old = before?.conditions?.find((c) => c.type === condition.type)
    return old !== undefined && isSameCondition(old, condition)
  })
}

/** Whether two conditions are equal, ignoring `lastProbeTime`, which the kubelet doesn't set. */
function isSameCondition(old: PodCondition, condition: PodCondition): boolean {
  return (
    old.status === condition.status &&
    old.reason === condition.reason &&
    old.message === condition.message &&
    old.lastTransitionTime === condition.lastTransitionTime &&
    old.observedGeneration === condition.observedGeneration
  )
}

/**
 * The kubelet's `statusManager`: writes pod statuses to the API server. It sends only changes, at
 * most one request per pod at a time, and always the newest status.
 */
export class StatusManager {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #entries = new Map<string, Entry>()
  /**
   * Returns the API server's Pod object for a pod's UID on this node; for a static pod, its mirror
   * pod.
   */
  readonly #find: (uid: string) => Pod | undefined

  constructor(env: ProcessEnv, client: ApiClient, find: (uid: string) => Pod | undefined) {
    this.#env = env
    this.#client = client
    this.#find = find
  }

  /** Returns the last status that the kubelet set for a pod, or else the API server's. */
  status(uid: string): PodStatus | undefined {
    return this.#entries.get(uid)?.desired ?? this.#find(uid)?.status
  }

  set(uid: string, desired: PodStatus, remove = false): void {
    const entry = this.#entries.get(uid)
    if (entry) {
      entry.desired = desired
      entry.remove ||= remove
      if (entry.isWriting) entry.cause = mergeCauses(this.#env.causes.current, entry.cause)
    } else {
      this.#entries.set(uid, {
        desired,
        written: undefined,
        version: 0,
        remove,
        isWriting: false,
        cause: unknownCause,
      })
    }
    this.flush(uid)
  }

  /**
   * Writes a pod's status if it is still unwritten, for example once a static pod's mirror pod
   * exists.
   */
  flush(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry || entry.isWriting) return
    if (entry.written === entry.desired && !entry.remove) return
    entry.isWriting = true
    this.#env.spawn(this.#write(uid, entry))
  }

  /**
   * Handles an update of the API server's pod: writes the status again if another client overwrote
   * the kubelet's conditions, as the node lifecycle controller does for an unreachable node.
   */
  reconcile(uid: string, pod: Pod): void {
    const entry = this.#entries.get(uid)
    if (!entry?.written || entry.isWriting) return
    if (Number(pod.metadata.resourceVersion) <= entry.version) return
    if (coversConditions(pod.status, entry.desired)) return
    entry.written = undefined
    this.flush(uid)
  }

  /**
   * Writes a pod's status again because its API object, such as a mirror pod, was deleted or
   * replaced.
   */
  forgetWritten(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry) return
    entry.written = undefined
    this.flush(uid)
  }

  forget(uid: string): void {
    this.#entries.delete(uid)
  }

  *#write(uid: string, entry: Entry): Task<void> {
    let isOutcomeUnknown = false
    while (this.#entries.get(uid) === entry) {
      const pod = this.#find(uid)
      if (!pod) break
      if (isOutcomeUnknown) {
        // A failed write may still have been applied, so read the pod's status from the API server
        // before computing the next patch.
        const { namespace, name } = pod.metadata
        const current = yield* this.#client.get<Pod>(PODS, { namespace, name })
        if (current.ok) entry.written = current.value.status
        // The Node authorizer refuses a pod that no longer exists. The patch then finds that out.
        else if (!isNotFound(current.error) && current.error.code !== 403) {
          yield* wait(this.#env.clock.sleep(retryDelay, 'kubelet.status-retry'))
          continue
        }
        isOutcomeUnknown = false
      }
      const { desired, cause } = entry
      if (cause !== unknownCause) this.#env.causes.current = cause
      entry.cause = unknownCause
      const body = statusPatch(entry.written ?? pod.status, desired)
      const patched =
        body && (yield* this.#patch(pod, withConditionOrder(body, pod.status, desired)))
      const error = patched && !patched.ok ? patched.error : undefined
      if (patched?.ok) entry.version = Number(patched.value.metadata.resourceVersion)
      if (error && isPermanent(error)) {
        if (!isNotFound(error)) this.#env.note('status.rejected', error.message)
        break
      }
      if (error) {
        isOutcomeUnknown = true
        yield* wait(this.#env.clock.sleep(retryDelay, 'kubelet.status-retry'))
        continue
      }
      const isNewest = entry.desired === desired
      entry.written = statusToRetain(desired, patched?.ok ? patched.value : pod)
      if (!isNewest) continue
      entry.desired = entry.written
      if (!entry.remove) break
      if (yield* this.#delete(pod)) break
      yield* wait(this.#env.clock.sleep(retryDelay, 'kubelet.status-retry'))
    }
    entry.isWriting = false
  }

  #patch(pod: Pod, status: object): Task<Result<Pod>> {
    const { namespace, name, uid } = pod.metadata
    const where = { namespace, name, subresource: 'status' }
    const body = { metadata: { uid }, status }
    return this.#client.patch<Pod>(PODS, where, 'strategic-merge', body)
  }

  /** Deletes the Pod object. Returns true if it is deleted, or if a retry could not succeed. */
  *#delete(pod: Pod): Task<boolean> {
    const { namespace, name, uid } = pod.metadata
    const options = { gracePeriodSeconds: 0, preconditions: { uid } }
    const deleted = yield* this.#client.delete(PODS, { namespace, name }, options)
    return deleted.ok || isPermanent(deleted.error)
  }
}

/**
 * Returns the status object to retain: the API server's copy if it is equal, which saves memory
 * with thousands of pods. A copy with other components' conditions is not used, because the kubelet
 * would later write back their stale values.
 */
function statusToRetain(desired: PodStatus, { status }: Pod): PodStatus {
  const hasOthers = status?.conditions?.length !== desired.conditions?.length
  return status && !hasOthers && statusPatch(status, desired) === undefined ? status : desired
}

/**
 * Whether retrying a request is pointless: the pod is not found, or the API server rejects the
 * request as invalid.
 */
function isPermanent(error: ApiError): boolean {
  return isNotFound(error) || error.code === 400 || error.code === 422
}
