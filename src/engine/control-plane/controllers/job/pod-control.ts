import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { keyOf } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { ApiError } from '../../../client/request'
import { isNotFound } from '../../../client/result'
import type { EventCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import type { Expectations } from '../expectations'
import { isNamespaceTerminating, PodControl } from '../pod-control'
import { runInParallel, slowStartBatch } from '../slow-start'
import { isTracked } from './plan'
import type { PodChanges } from './status'
import { trackingFinalizer } from './tracking-finalizer'

export interface PodChangeResult extends PodChanges {
  readonly error?: ApiError
}

export const noPodChanges: PodChangeResult = { created: 0, deleted: 0, deletedReady: 0 }

/**
 * Creates and deletes the pods of Jobs, and removes their tracking finalizers. Upstream's
 * `deleteJobPods`, `deleteActivePods` and `removeTrackingFinalizerFromPods`.
 */
export class JobPodControl {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #control: PodControl
  readonly #expectations: Expectations
  readonly #onWritten: (job: Job, pod: Pod) => void

  constructor(
    env: ProcessEnv,
    client: ApiClient,
    recorder: EventRecorder,
    expectations: Expectations,
    onWritten: (job: Job, pod: Pod) => void,
  ) {
    this.#env = env
    this.#client = client
    this.#expectations = expectations
    this.#onWritten = onWritten
    this.#control = new PodControl(client, recorder, (pod, job) => onWritten(job as Job, pod))
  }

  /** Creates the pods in `drafts`, each with the cause at the same position in `causes`. */
  *create(
    job: Job,
    drafts: readonly object[],
    causes: readonly EventCause[],
  ): Task<PodChangeResult> {
    const key = keyOf(job)
    this.#expectations.expect(key, drafts.length, [])
    const control = this.#control
    let next = 0
    function* createOne(): Task<ApiError | undefined> {
      const error = yield* control.create(drafts[next++] as object, job)
      return error && isNamespaceTerminating(error) ? undefined : error
    }
    const batch = yield* slowStartBatch(this.#env, causes, createOne)
    for (let i = batch.successes; i < drafts.length; i++) this.#expectations.creationObserved(key)
    return { ...noPodChanges, created: batch.successes, error: batch.error }
  }

  /**
   * Deletes a Job's surplus pods. Their finalizers are removed first, so that they count as neither
   * succeeded nor failed.
   */
  *deleteSurplus(job: Job, pods: readonly Pod[]): Task<PodChangeResult> {
    const key = keyOf(job)
    this.#expectations.expect(key, 0, pods.map(keyOf))
    return yield* this.#deleteAll(pods, (pod) => this.#deleteSurplusPod(job, pod))
  }

  /**
   * Deletes the active pods of a Job that is finishing. The pods keep their tracking finalizers
   * until the Job's status has counted them.
   */
  *deleteActive(job: Job, pods: readonly Pod[]): Task<PodChangeResult> {
    return yield* this.#deleteAll(pods, (pod) => this.#delete(job, pod))
  }

  /**
   * Removes the tracking finalizers from the pods in parallel. Returns the first error, or
   * undefined on success.
   */
  *removeFinalizers(job: Job, pods: readonly Pod[]): Task<ApiError | undefined> {
    return (yield* runInParallel(
      this.#env,
      pods.map((pod) => this.removeFinalizer(pod, job)),
    ))[0]
  }

  *removeFinalizer(pod: Pod, job?: Job): Task<ApiError | undefined> {
    if (!isTracked(pod)) return undefined
    const { namespace, name, uid } = pod.metadata
    const body = { metadata: { uid, '$deleteFromPrimitiveList/finalizers': [trackingFinalizer] } }
    const where = { namespace, name }
    const patched = yield* this.#client.patch(PODS, where, 'strategic-merge', body)
    if (patched.ok) {
      if (job) this.#onWritten(job, patched.value)
      return undefined
    }
    const isDeleted = isNotFound(patched.error) || patched.error.reason === 'Conflict'
    return isDeleted ? undefined : patched.error
  }

  *#deleteAll(
    pods: readonly Pod[],
    remove: (pod: Pod) => Task<ApiError | undefined>,
  ): Task<PodChangeResult> {
    const deleted: Pod[] = []
    function* removeOne(pod: Pod): Task<ApiError | undefined> {
      const error = yield* remove(pod)
      if (!error) deleted.push(pod)
      return error
    }
    const [error] = yield* runInParallel(this.#env, pods.map(removeOne))
    const deletedReady = deleted.filter(isReady).length
    return { ...noPodChanges, deleted: deleted.length, deletedReady, error }
  }

  *#deleteSurplusPod(job: Job, pod: Pod): Task<ApiError | undefined> {
    const error = (yield* this.removeFinalizer(pod, job)) ?? (yield* this.#delete(job, pod))
    if (error) this.#expectations.deletionObserved(keyOf(job), keyOf(pod))
    return error
  }

  *#delete(job: Job, pod: Pod): Task<ApiError | undefined> {
    const error = yield* this.#control.delete(pod, job)
    if (!error) return undefined
    this.#expectations.deletionObserved(keyOf(job), keyOf(pod))
    return isNotFound(error) ? undefined : error
  }
}
