import type { Deployment, DeploymentStatus, ReplicaSet } from '../../../api/generated/apps-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { controllerOf } from '../../../api/object'
import { DEPLOYMENTS, REPLICASETS } from '../../../api/resources'
import { fenceposts } from '../../../api/workloads/fenceposts'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { ApiClient } from '../../../client/api-client'
import { explain, withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import type { ApiError, Result } from '../../../client/request'
import { isAlreadyExists, isNotFound } from '../../../client/result'
import type { EventCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { templateHash } from '../../../std/hash'
import { controllerRef } from '../owners'
import { isNamespaceTerminating } from '../pod-control'
import {
  highestRevision,
  newReplicaSetAnnotations,
  revisionAnnotation,
  revisionOf,
  templateHashLabel,
  withReplicaAnnotations,
} from './annotations'
import {
  explainNewSet,
  explainRollback,
  explainRolloutStep,
  explainScaling,
  progressCause,
  type RolloutState,
} from './decisions'
import {
  activeSets,
  actualReplicas,
  desiredReplicas,
  isScalingEvent,
  newReplicaSetSize,
  planCleanup,
  planRollingUpdate,
  planScaling,
  replicasOf,
  type ScaleStep,
  sameTemplate,
  splitReplicaSets,
} from './plan'
import {
  condition,
  conditionOf,
  hasProgressDeadline,
  type Instant,
  isComplete,
  rolloutStatus,
  statusWithCounts,
  untilDeadline,
  withCondition,
} from './status'

export interface RolloutContext {
  readonly env: ProcessEnv
  readonly client: ApiClient
  readonly recorder: EventRecorder
  readonly instant: Instant
  /**
   * Returns the cached ReplicaSet with this name in the Deployment's namespace. Undefined if there
   * is none.
   */
  readonly cached: (name: string) => ReplicaSet | undefined
  /** Returns the cached pods of the ReplicaSet with this uid. */
  readonly podsOf: (uid: string) => readonly Pod[]
}

/**
 * The result of a sync step. On success, `after` is the delay after which to sync again even
 * without an event.
 */
type Outcome = Result<{ readonly after?: Micros }>
const done: Outcome = { ok: true, value: {} }
/**
 * The maximum length of an object name. A Deployment's name is truncated so that its ReplicaSets'
 * names fit, including the hash.
 */
const objectNameMax = 253

/**
 * One sync of one Deployment. Holds the Deployment and its ReplicaSets as read from the cache, and
 * updates them after each write. Upstream's `rolloutRolling`, `rolloutRecreate` and
 * `getNewReplicaSet`.
 */
export class Rollout {
  readonly #context: RolloutContext
  #deployment: Deployment
  #sets: readonly ReplicaSet[]

  constructor(context: RolloutContext, deployment: Deployment, sets: readonly ReplicaSet[]) {
    this.#context = context
    this.#deployment = deployment
    this.#sets = sets
  }

  get #state(): RolloutState {
    return { deployment: this.#deployment, sets: this.#sets }
  }

  *sync(): Task<Outcome> {
    const { metadata, spec } = this.#deployment
    if (metadata.deletionTimestamp) return yield* this.#writeCounts()
    const written = yield* this.#syncPausedCondition()
    if (!written.ok) return written
    if (spec.paused) return yield* this.#syncScale()
    const found = yield* this.#getNewReplicaSet(false)
    if (!found.ok) return found
    if (isScalingEvent(this.#deployment, this.#sets)) return yield* this.#syncScale()
    if (spec.strategy?.type === 'Recreate') return yield* this.#recreate()
    return yield* this.#rollingUpdate()
  }

  /**
   * Writes the replica counts and the Available condition, but not the rollout's progress. Used for
   * a Deployment that is scaling, paused or being deleted.
   */
  *#writeCounts(): Task<Outcome> {
    const { current } = splitReplicaSets(this.#deployment, this.#sets)
    const { instant } = this.#context
    const status = statusWithCounts(this.#deployment, this.#sets, current, instant)
    return yield* this.#writeStatus(status)
  }

  *#syncScale(): Task<Outcome> {
    const found = yield* this.#getNewReplicaSet(false)
    if (!found.ok) return found
    const old = this.#sets.filter((rs) => rs !== found.value)
    const scaled = yield* this.#scale(planScaling(this.#deployment, found.value, old), 'scaling')
    if (!scaled.ok) return scaled
    if (this.#deployment.spec.paused) {
      const cleaned = yield* this.#cleanUp()
      if (!cleaned.ok) return cleaned
    }
    return yield* this.#writeCounts()
  }

  *#rollingUpdate(): Task<Outcome> {
    const found = yield* this.#getNewReplicaSet(true)
    if (!found.ok) return found
    const current = found.value as ReplicaSet
    const old = this.#sets.filter((rs) => rs !== current)
    const steps = planRollingUpdate(this.#deployment, current, old)
    const scaled = yield* this.#scale(steps)
    if (!scaled.ok) return scaled
    if (steps.length === 0 && isComplete(this.#deployment, this.#deployment.status ?? {})) {
      const cleaned = yield* this.#cleanUp()
      if (!cleaned.ok) return cleaned
    }
    return yield* this.#writeProgress()
  }

  *#recreate(): Task<Outcome> {
    const { current, old } = splitReplicaSets(this.#deployment, this.#sets)
    const down = activeSets(old).map(({ metadata }) => ({ name: metadata.name, to: 0 }))
    const scaledDown = yield* this.#scale(down)
    if (!scaledDown.ok) return scaledDown
    if (down.length > 0 || this.#areOldPodsRunning(current, old))
      return yield* this.#writeProgress()
    const found = yield* this.#getNewReplicaSet(true)
    if (!found.ok) return found
    const { name } = (found.value as ReplicaSet).metadata
    const scaledUp = yield* this.#scale([{ name, to: desiredReplicas(this.#deployment) }])
    if (!scaledUp.ok) return scaledUp
    if (isComplete(this.#deployment, this.#deployment.status ?? {})) {
      const cleaned = yield* this.#cleanUp()
      if (!cleaned.ok) return cleaned
    }
    return yield* this.#writeProgress()
  }

  /**
   * Whether any pod of an old ReplicaSet may still be running. Terminating pods count as running.
   */
  #areOldPodsRunning(current: ReplicaSet | undefined, old: readonly ReplicaSet[]): boolean {
    if (actualReplicas(old) > 0) return true
    return old.some(
      (rs) =>
        rs !== current &&
        this.#context.podsOf(rs.metadata.uid ?? '').some((pod) => !isPodTerminal(pod)),
    )
  }

  *#syncPausedCondition(): Task<Outcome> {
    const d = this.#deployment
    const progressing = conditionOf(d.status, 'Progressing')
    if (!hasProgressDeadline(d) || progressing?.reason === 'ProgressDeadlineExceeded') return done
    const isMarkedPaused = progressing?.reason === 'DeploymentPaused'
    if (isMarkedPaused === (d.spec.paused === true)) return done
    const { now } = this.#context.instant
    const next = isMarkedPaused
      ? condition(['Progressing', 'Unknown', 'DeploymentResumed', 'Deployment is resumed'], now)
      : condition(['Progressing', 'Unknown', 'DeploymentPaused', 'Deployment is paused'], now)
    return yield* this.#writeStatus(withCondition(d.status ?? {}, next))
  }

  /**
   * Returns the ReplicaSet with the Deployment's current template, after updating its revision. If
   * there is none, creates it when `create` is true and returns undefined otherwise.
   */
  *#getNewReplicaSet(create: boolean): Task<Result<ReplicaSet | undefined>> {
    const { current, old } = splitReplicaSets(this.#deployment, this.#sets)
    const revision = highestRevision(old) + 1n
    if (current) return yield* this.#updateNewReplicaSet(current, revision)
    if (!create) return { ok: true, value: undefined }
    return yield* this.#createNewReplicaSet(revision)
  }

  *#updateNewReplicaSet(current: ReplicaSet, newest: bigint): Task<Result<ReplicaSet>> {
    const d = this.#deployment
    const annotations = newReplicaSetAnnotations(d, current.metadata.annotations, newest)
    const minReadySeconds = d.spec.minReadySeconds ?? 0
    const isMinReadyChanged = (current.spec.minReadySeconds ?? 0) !== minReadySeconds
    if (annotations !== current.metadata.annotations || isMinReadyChanged) {
      const { causes } = this.#context.env
      const isRollback = revisionOf(current) < newest && this.#sets.length > 1
      const updated = {
        ...current,
        metadata: { ...current.metadata, annotations },
        spec: isMinReadyChanged ? { ...current.spec, minReadySeconds } : current.spec,
      }
      return yield* this.#updateSet(
        updated,
        isRollback ? explainRollback(causes, d) : causes.current,
      )
    }
    const text = `Found new replica set "${current.metadata.name}"`
    const written = yield* this.#writeRevision(annotations?.[revisionAnnotation] ?? '', {
      reason: 'FoundNewReplicaSet',
      text,
      onlyIfAbsent: true,
    })
    return written.ok ? { ok: true, value: current } : written
  }

  /**
   * Writes the revision annotation and a Progressing condition to the Deployment, unless it already
   * has them. With `onlyIfAbsent`, an existing Progressing condition is kept.
   */
  *#writeRevision(
    revision: string,
    progress: { readonly reason: string; readonly text: string; readonly onlyIfAbsent: boolean },
  ): Task<Outcome> {
    const d = this.#deployment
    const annotations =
      d.metadata.annotations?.[revisionAnnotation] === revision
        ? d.metadata.annotations
        : { ...d.metadata.annotations, [revisionAnnotation]: revision }
    const before = d.status ?? {}
    let status = before
    if (hasProgressDeadline(d) && !(progress.onlyIfAbsent && conditionOf(status, 'Progressing'))) {
      const { now } = this.#context.instant
      const { reason, text } = progress
      status = withCondition(status, condition(['Progressing', 'True', reason, text], now))
    }
    if (annotations === d.metadata.annotations && status === before) return done
    return yield* this.#putStatus({ ...d, metadata: { ...d.metadata, annotations }, status })
  }

  *#createNewReplicaSet(revision: bigint): Task<Result<ReplicaSet>> {
    const draft = this.#buildReplicaSet(revision)
    const { client, env } = this.#context
    const cause = explainNewSet(env.causes, this.#state)
    const result = yield* withCause(env.causes, cause, client.create(REPLICASETS, draft))
    let created: ReplicaSet
    if (result.ok) {
      created = result.value
      const size = replicasOf(created)
      if (size > 0) this.#recordScalingEvent('up', created.metadata.name, 0, size)
    } else if (isAlreadyExists(result.error)) {
      const existing = this.#context.cached(draft.metadata.name)
      if (!existing || !this.#isOurs(existing))
        return yield* this.#handleCollision(existing, result.error)
      created = existing
    } else {
      return yield* this.#handleCreateError(draft.metadata.name, result.error)
    }
    this.#sets = [...this.#sets, created]
    const written = yield* this.#writeRevision(String(revision), {
      reason: 'NewReplicaSetCreated',
      text: `Created new replica set "${created.metadata.name}"`,
      onlyIfAbsent: !result.ok,
    })
    return written.ok ? { ok: true, value: created } : written
  }

  #isOurs(existing: ReplicaSet): boolean {
    const { metadata, spec } = this.#deployment
    return (
      controllerOf(existing)?.uid === metadata.uid &&
      sameTemplate(spec.template, existing.spec.template)
    )
  }

  /**
   * Handles AlreadyExists for a new ReplicaSet. If the cache shows a different ReplicaSet with that
   * name, increments `collisionCount` so that the retry gets another hash.
   */
  *#handleCollision(existing: ReplicaSet | undefined, error: ApiError): Task<Result<ReplicaSet>> {
    if (existing) {
      const d = this.#deployment
      const collisionCount = (d.status?.collisionCount ?? 0) + 1
      yield* this.#putStatus({ ...d, status: { ...d.status, collisionCount } })
    }
    return { ok: false, error }
  }

  *#handleCreateError(name: string, error: ApiError): Task<Result<ReplicaSet>> {
    if (isNamespaceTerminating(error)) return { ok: false, error }
    const d = this.#deployment
    const text = `Failed to create new replica set "${name}": ${error.message}`
    if (hasProgressDeadline(d)) {
      const { now } = this.#context.instant
      const failed = condition(['Progressing', 'False', 'ReplicaSetCreateError', text], now)
      yield* this.#writeStatus(withCondition(d.status ?? {}, failed))
    }
    this.#context.recorder.event(d, 'Warning', 'ReplicaSetCreateError', text)
    return { ok: false, error }
  }

  #buildReplicaSet(revision: bigint): ReplicaSet {
    const d = this.#deployment
    const { template, selector, minReadySeconds } = d.spec
    const hash = templateHash(template, d.status?.collisionCount)
    const labels = { ...template.metadata?.labels, [templateHashLabel]: hash }
    const desired = desiredReplicas(d)
    const annotations = withReplicaAnnotations(
      newReplicaSetAnnotations(d, undefined, revision),
      desired,
      desired + fenceposts(d).surge,
    )
    return {
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: {
        name: `${d.metadata.name.slice(0, objectNameMax - hash.length - 1)}-${hash}`,
        namespace: d.metadata.namespace,
        labels,
        annotations,
        ownerReferences: [controllerRef(DEPLOYMENTS, d)],
      },
      spec: {
        replicas: newReplicaSetSize(d, this.#sets, 0),
        ...(minReadySeconds && { minReadySeconds }),
        selector: {
          ...selector,
          matchLabels: { ...selector.matchLabels, [templateHashLabel]: hash },
        },
        template: { ...template, metadata: { ...template.metadata, labels } },
      },
      status: { replicas: 0 },
    }
  }

  /**
   * Applies the scale steps in order. A ReplicaSet's replica annotations are updated even if its
   * size doesn't change.
   */
  *#scale(steps: readonly ScaleStep[], reason: 'rollout' | 'scaling' = 'rollout'): Task<Outcome> {
    const { causes } = this.#context.env
    const state = this.#state
    const d = this.#deployment
    const desired = desiredReplicas(d)
    for (const { name, to } of steps) {
      const rs = this.#sets.find(({ metadata }) => metadata.name === name) as ReplicaSet
      const from = replicasOf(rs)
      const annotations = withReplicaAnnotations(
        rs.metadata.annotations,
        desired,
        desired + fenceposts(d).surge,
      )
      if (from === to && annotations === rs.metadata.annotations) continue
      const cause =
        reason === 'scaling'
          ? explainScaling(causes, state, rs)
          : explainRolloutStep(causes, this.#state, { rs, to })
      const metadata = { ...rs.metadata, annotations }
      const scaled = { ...rs, metadata, spec: { ...rs.spec, replicas: to } }
      const updated = yield* this.#updateSet(scaled, from === to ? { steps: cause.steps } : cause)
      if (!updated.ok) return updated
      if (from !== to) this.#recordScalingEvent(to > from ? 'up' : 'down', name, from, to)
    }
    return done
  }

  #recordScalingEvent(direction: 'up' | 'down', name: string, from: number, to: number): void {
    const text = `Scaled ${direction} replica set ${name} from ${from} to ${to}`
    this.#context.recorder.event(this.#deployment, 'Normal', 'ScalingReplicaSet', text)
  }

  *#updateSet(rs: ReplicaSet, cause: EventCause): Task<Result<ReplicaSet>> {
    const { client, env } = this.#context
    const updated = yield* withCause(env.causes, cause, client.update(REPLICASETS, rs))
    if (updated.ok) {
      const { uid } = updated.value.metadata
      this.#sets = this.#sets.map((old) => (old.metadata.uid === uid ? updated.value : old))
    }
    return updated
  }

  *#cleanUp(): Task<Outcome> {
    const { old } = splitReplicaSets(this.#deployment, this.#sets)
    for (const { metadata } of planCleanup(this.#deployment, old, revisionOf)) {
      const { namespace, name } = metadata
      const { client, env } = this.#context
      const saw = 'saw more old ReplicaSets than revisionHistoryLimit allows'
      const deletion = client.delete(REPLICASETS, { namespace, name })
      const deleted = yield* withCause(env.causes, explain(saw, env.causes.current), deletion)
      if (!deleted.ok && !isNotFound(deleted.error)) return deleted
    }
    return done
  }

  *#writeProgress(): Task<Outcome> {
    const { current } = splitReplicaSets(this.#deployment, this.#sets)
    const d = this.#deployment
    const { instant } = this.#context
    const status = rolloutStatus(d, this.#sets, current, instant)
    if (!semanticEqual(d.status, status)) {
      const { env } = this.#context
      return yield* withCause(env.causes, progressCause(env, d, status), this.#writeStatus(status))
    }
    return { ok: true, value: { after: untilDeadline(d, status, instant.wall) } }
  }

  *#writeStatus(status: DeploymentStatus): Task<Outcome> {
    const d = this.#deployment
    return semanticEqual(d.status, status) ? done : yield* this.#putStatus({ ...d, status })
  }

  *#putStatus(deployment: Deployment): Task<Outcome> {
    const written = yield* this.#context.client.updateStatus(DEPLOYMENTS, deployment)
    if (!written.ok) return written
    this.#deployment = written.value
    return done
  }
}
