import type { Pod, PodCondition, PodStatus } from '../../api/generated/core-v1'
import { PODS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import type { ApiError, Result } from '../../client/request'
import { isNotFound } from '../../client/result'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { sameData } from './same-data'

const retryDelay: Micros = seconds(2)

interface Entry {
  desired: PodStatus
  written: PodStatus | undefined
  /** Resource version of the object after the last write. */
  version: number
  /** The pod is dead: remove the object once this status is written. */
  remove: boolean
  writing: boolean
}

/** Fields that the kubelet owns; a strategic merge patch carries those that changed. */
const owned = [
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
] as const satisfies readonly (keyof PodStatus)[]

/** The patch from one status to the next, or undefined when nothing changed. */
export function statusPatch(
  before: PodStatus | undefined,
  after: PodStatus,
): { [field: string]: unknown } | undefined {
  let patch: { [field: string]: unknown } | undefined
  for (const field of owned) {
    const change = changeOf(field, before, after)
    if (change === undefined) continue
    patch ??= {}
    patch[field] = change
  }
  return patch
}

/** What the patch says of one field: null removes it, undefined leaves it as it is. */
function changeOf(
  field: (typeof owned)[number],
  before: PodStatus | undefined,
  after: PodStatus,
): unknown {
  if (field === 'conditions') {
    const changed = conditionsPatch(before?.conditions ?? [], after.conditions ?? [])
    return changed.length > 0 ? changed : undefined
  }
  const next = after[field]
  if (sameData(before?.[field], next)) return undefined
  if (field === 'podIPs' || field === 'hostIPs') {
    return addressPatch(before?.[field] ?? [], after[field] ?? [])
  }
  return next ?? null
}

/** Lists of addresses merge by `ip`: those that went must be taken out by name. */
function addressPatch(
  before: readonly { readonly ip: string }[],
  after: readonly { readonly ip: string }[],
): readonly object[] {
  if (before.length === 0) return after
  const kept = new Set(after.map(({ ip }) => ip))
  const gone = before.filter(({ ip }) => !kept.has(ip))
  return [...after, ...gone.map(({ ip }) => ({ ip, $patch: 'delete' }))]
}

/** Conditions merge by type: those that changed; a reason that no longer holds is taken out by name. */
function conditionsPatch(
  before: readonly PodCondition[],
  after: readonly PodCondition[],
): object[] {
  const patch: object[] = []
  for (const condition of after) {
    const old = before.find((c) => c.type === condition.type)
    if (old && isCovered(old, condition)) continue
    const { type, status, reason, message, observedGeneration, lastTransitionTime } = condition
    const lacksReason = reason === undefined && old?.reason !== undefined
    const lacksMessage = message === undefined && old?.message !== undefined
    if (!lacksReason && !lacksMessage) patch.push(condition)
    else {
      const bare = { reason: reason ?? null, message: message ?? null }
      patch.push({ type, observedGeneration, status, lastTransitionTime, ...bare })
    }
  }
  return patch
}

/** Conditions of others may be there besides. */
function coversConditions(before: PodStatus | undefined, after: PodStatus): boolean {
  return (after.conditions ?? []).every((condition) => {
    const old = before?.conditions?.find((c) => c.type === condition.type)
    return old !== undefined && isCovered(old, condition)
  })
}

/** The kubelet tells no `lastProbeTime`: whatever is there stays. */
function isCovered(old: PodCondition, condition: PodCondition): boolean {
  return (
    old.status === condition.status &&
    old.reason === condition.reason &&
    old.message === condition.message &&
    old.lastTransitionTime === condition.lastTransitionTime &&
    old.observedGeneration === condition.observedGeneration
  )
}

/** Writes pod statuses: only changes, one request per pod at a time, the newest state. */
export class StatusWriter {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #entries = new Map<string, Entry>()
  /** The pod as the API server has it, by the uid of the pod on this node. */
  readonly #find: (uid: string) => Pod | undefined

  constructor(env: ProcessEnv, client: ApiClient, find: (uid: string) => Pod | undefined) {
    this.#env = env
    this.#client = client
    this.#find = find
  }

  /** The last status that was set, or the API server's. */
  status(uid: string): PodStatus | undefined {
    return this.#entries.get(uid)?.desired ?? this.#find(uid)?.status
  }

  set(uid: string, desired: PodStatus, remove = false): void {
    const entry = this.#entries.get(uid)
    if (entry) {
      entry.desired = desired
      entry.remove ||= remove
    } else {
      this.#entries.set(uid, { desired, written: undefined, version: 0, remove, writing: false })
    }
    this.flush(uid)
  }

  /** Tries again, for example when the mirror of a static pod has appeared. */
  flush(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry || entry.writing) return
    if (entry.written === entry.desired && !entry.remove) return
    entry.writing = true
    this.#env.spawn(this.#write(uid, entry))
  }

  /**
   * The API server's copy has changed. Whoever overwrote what this kubelet reported (the node
   * controller does so for a node it took for dead) is corrected.
   */
  reconcile(uid: string, pod: Pod): void {
    const entry = this.#entries.get(uid)
    if (!entry?.written || entry.writing) return
    if (Number(pod.metadata.resourceVersion) <= entry.version) return
    if (coversConditions(pod.status, entry.desired)) return
    entry.written = undefined
    this.flush(uid)
  }

  /** The API server's copy is another object now: what was written went with the old one. */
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
    let isDoubtful = false
    while (this.#entries.get(uid) === entry) {
      const pod = this.#find(uid)
      if (!pod) break
      if (isDoubtful) {
        // What failed may have been carried out all the same: only the server can tell.
        const { namespace, name } = pod.metadata
        const present = yield* this.#client.get<Pod>(PODS, { namespace, name })
        if (present.ok) entry.written = present.value.status
        else if (!isNotFound(present.error)) {
          yield* wait(this.#env.clock.sleep(retryDelay, 'kubelet.status-retry'))
          continue
        }
        isDoubtful = false
      }
      const { desired } = entry
      const body = statusPatch(entry.written ?? pod.status, desired)
      const patched = body && (yield* this.#patch(pod, body))
      const error = patched && !patched.ok ? patched.error : undefined
      if (patched?.ok) entry.version = Number(patched.value.metadata.resourceVersion)
      if (error && isFinal(error)) {
        if (!isNotFound(error)) this.#env.note('status.rejected', error.message)
        break
      }
      if (error) {
        isDoubtful = true
        yield* wait(this.#env.clock.sleep(retryDelay, 'kubelet.status-retry'))
        continue
      }
      const isNewest = entry.desired === desired
      entry.written = keptOf(desired, patched?.ok ? patched.value : pod)
      if (!isNewest) continue
      entry.desired = entry.written
      if (!entry.remove) break
      if (yield* this.#delete(pod)) break
      yield* wait(this.#env.clock.sleep(retryDelay, 'kubelet.status-retry'))
    }
    entry.writing = false
  }

  #patch(pod: Pod, status: object): Task<Result<Pod>> {
    const { namespace, name, uid } = pod.metadata
    const where = { namespace, name, subresource: 'status' }
    const body = { metadata: { uid }, status }
    return this.#client.patch<Pod>(PODS, where, 'strategic-merge', body)
  }

  /** True when the object is gone or is another one. */
  *#delete(pod: Pod): Task<boolean> {
    const { namespace, name, uid } = pod.metadata
    const options = { gracePeriodSeconds: 0, preconditions: { uid } }
    const deleted = yield* this.#client.delete(PODS, { namespace, name }, options)
    return deleted.ok || isFinal(deleted.error)
  }
}

/**
 * Where the server's copy says the same, nobody needs a second one: there are thousands of pods. One with
 * conditions of others says more, which the kubelet would write back after these have changed.
 */
function keptOf(desired: PodStatus, { status }: Pod): PodStatus {
  const hasOthers = status?.conditions?.length !== desired.conditions?.length
  return status && !hasOthers && statusPatch(status, desired) === undefined ? status : desired
}

/** No later try can succeed: the pod is gone, or the server will never take this status. */
function isFinal(error: ApiError): boolean {
  return isNotFound(error) || error.code === 400 || error.code === 422
}
