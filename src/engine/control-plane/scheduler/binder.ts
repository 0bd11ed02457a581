import type { Pod, PodCondition } from '../../api/generated/core-v1'
import { formatTime } from '../../api/machinery/time'
import { PODS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { explain, withCause } from '../../client/decisions'
import type { ApiError } from '../../client/request'
import type { SeriesRecorder } from '../../client/series-recorder'
import type { ProcessEnv } from '../../sim/process'
import type { Task } from '../../sim/task'
import type { Victims } from './preemption'

/** The PreBind of a plugin, whose task returns an error or undefined. */
export interface PreBind {
  readonly plugin: string
  readonly subject: 'volumes' | 'devices'
  readonly task: Task<string | undefined>
}

/** The outcome of a scheduling cycle that found no node for a pod. */
export interface SchedulingFailure {
  readonly pod: Pod
  readonly message: string
  /** The pods to preempt. Undefined if preemption was not attempted or found no candidate. */
  readonly victims: Victims | undefined
  /** The lower-priority pods that lose their nomination for the victims' node. */
  readonly displaced: readonly Pod[]
  /**
   * The new `status.nominatedNodeName`: a node name, '' to clear the field, or undefined to leave
   * it unchanged.
   */
  readonly nominated: string | undefined
}

/**
 * Writes scheduling decisions to the API server: bindings (upstream's DefaultBinder plugin),
 * failure conditions, preemptions and their Events.
 */
export class PodBinder {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #recorder: SeriesRecorder

  constructor(env: ProcessEnv, client: ApiClient, recorder: SeriesRecorder) {
    this.#env = env
    this.#client = client
    this.#recorder = recorder
  }

  /**
   * Runs a plugin's PreBind. Meanwhile the pod's `nominatedNodeName` shows the node. Returns false
   * if the caller must retry the pod.
   */
  *preBind(pod: Pod, node: string, { plugin, subject, task }: PreBind): Task<boolean> {
    const { causes } = this.#env
    const saw = `had to wait for the ${subject} before it could bind the pod`
    const cause = explain(saw, causes.current)
    yield* withCause(causes, cause, this.#patchStatus(pod, { nominatedNodeName: node }))
    const error = yield* task
    if (error === undefined) return true
    causes.decide({ saw: `failed to bind the pod's ${subject}` })
    const nominated = { ...pod, status: { ...pod.status, nominatedNodeName: node } }
    yield* this.reportError(nominated, `running PreBind plugin "${plugin}": ${error}`)
    return false
  }

  *reportError(pod: Pod, message: string): Task<void> {
    this.#recordFailedScheduling(pod, message)
    yield* this.#setUnscheduled(pod, { reason: 'SchedulerError', message }, '')
  }

  /**
   * Binds a pod to a node. Returns false if the request fails or gets no response; the caller must
   * then retry the pod.
   */
  *bind(pod: Pod, node: string): Task<boolean> {
    const { namespace, name, uid } = pod.metadata
    const target = { namespace, name, subresource: 'binding' }
    const binding = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { namespace, name, uid },
      target: { kind: 'Node', name: node },
    }
    const bound = yield* this.#client.createSubresource(PODS, target, binding)
    if (!bound.ok) {
      yield* this.#reportBindingError(pod, bound.error)
      return false
    }
    const note = `Successfully assigned ${namespace}/${name} to ${node}`
    const eventFields = { type: 'Normal', reason: 'Scheduled', action: 'Binding' } as const
    this.#recorder.event({ regarding: withTypeMeta(pod), ...eventFields, note })
    return true
  }

  /**
   * Reports a failed binding. Reports nothing if the pod was deleted (404) or the server did not
   * respond. After a conflict (409) the pod may already be bound, so only the Event is recorded.
   */
  *#reportBindingError(pod: Pod, { code, message: why }: ApiError): Task<void> {
    if (code === 0 || code === 404) return
    const message = `running Bind plugin "DefaultBinder": ${why}`
    this.#recordFailedScheduling(pod, message)
    this.#env.causes.decide({ saw: 'failed to bind the pod' })
    if (code !== 409) yield* this.#setUnscheduled(pod, { reason: 'SchedulerError', message })
  }

  /**
   * Records the FailedScheduling Event, evicts the victims, clears displaced nominations and
   * updates the pod's status.
   */
  *handleFailure({ pod, message, victims, displaced, nominated }: SchedulingFailure): Task<void> {
    this.#recordFailedScheduling(pod, message)
    if (victims) {
      const { causes } = this.#env
      const saw = `needed room on ${victims.node} for ${pod.metadata.name}, which has a higher priority`
      const cause = explain(saw, causes.current)
      for (const victim of victims.pods) {
        yield* withCause(causes, cause, this.#evict(victim, pod, victims.node))
      }
      for (const other of displaced) {
        yield* withCause(causes, cause, this.#patchStatus(other, { nominatedNodeName: null }))
      }
    }
    yield* this.#setUnscheduled(pod, { reason: 'Unschedulable', message }, nominated)
  }

  *#evict(victim: Pod, preemptor: Pod, node: string): Task<void> {
    if (victim.metadata.deletionTimestamp) return
    const { namespace, name, uid, generation } = victim.metadata
    const condition: PodCondition = {
      type: 'DisruptionTarget',
      status: 'True',
      observedGeneration: generation,
      reason: 'PreemptionByScheduler',
      message: `${preemptor.spec.schedulerName}: preempting to accommodate a higher priority pod`,
      lastTransitionTime: formatTime(this.#env.clock.wall()),
    }
    yield* this.#patchStatus(victim, { conditions: [condition] })
    const deleted = yield* this.#client.delete(
      PODS,
      { namespace, name },
      { preconditions: { uid } },
    )
    if (!deleted.ok) return
    const note = `Preempted by pod ${preemptor.metadata.uid} on node ${node}`
    const eventFields = { type: 'Normal', reason: 'Preempted', action: 'Preempting' } as const
    const [regarding, related] = [withTypeMeta(victim), withTypeMeta(preemptor)]
    this.#recorder.event({ regarding, related, ...eventFields, note })
  }

  #recordFailedScheduling(pod: Pod, note: string): void {
    const eventFields = {
      type: 'Warning',
      reason: 'FailedScheduling',
      action: 'Scheduling',
    } as const
    this.#recorder.event({ regarding: withTypeMeta(pod), ...eventFields, note })
  }

  *#setUnscheduled(
    pod: Pod,
    { reason, message }: { readonly reason: string; readonly message: string },
    nominated?: string,
  ): Task<void> {
    const { conditions, nominatedNodeName = '' } = pod.status
    const old = conditions?.find(({ type }) => type === 'PodScheduled')
    const unchanged = old?.status === 'False' && old.reason === reason && old.message === message
    const nominationChanged = nominated !== undefined && nominated !== nominatedNodeName
    if (unchanged && !nominationChanged) return
    const previousTransitionTime = old?.status === 'False' ? old.lastTransitionTime : undefined
    const condition = {
      type: 'PodScheduled',
      status: 'False',
      reason,
      message,
      observedGeneration: pod.metadata.generation,
      lastProbeTime: null,
      lastTransitionTime: previousTransitionTime ?? formatTime(this.#env.clock.wall()),
    }
    const nomination = nominationChanged ? { nominatedNodeName: nominated || null } : {}
    yield* this.#patchStatus(pod, { conditions: [condition], ...nomination })
  }

  *#patchStatus(pod: Pod, status: object): Task<void> {
    const { namespace, name, uid } = pod.metadata
    const target = { namespace, name, subresource: 'status' }
    yield* this.#client.patch(PODS, target, 'strategic-merge', { metadata: { uid }, status })
  }
}

/**
 * Returns a pod with the `apiVersion` and `kind` that an Event's reference needs. Pods from a watch
 * have them, but list items may not.
 */
function withTypeMeta(pod: Pod): Pod {
  return pod.kind ? pod : { ...pod, apiVersion: 'v1', kind: 'Pod' }
}
