// Counts the auto-pauses and skips that each of the user's actions has had. It also finds the kubelets' timers that
// Auto can offer to skip, although nothing in the diagnosis waits for them.

import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { controllerOf } from '../../api/object'
import { type ContainerDetail, type Write, writeOf } from '../../client/causes'
import type { SkippedWaitType } from '../../lab/explanations/auto'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { Action } from '../../sim/actions'
import type { CauseStep } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import { fieldOf } from '../../std/plain-object'
import { changedFields } from '../stories/write-clauses'
import type { PodStage } from './decisions'

/** One action of the user, with the auto-pauses and skips that it has had so far. */
export interface PacedAction {
  /** Undefined for the placeholder action to which everything before Auto's first step is attributed. */
  readonly time: Micros | undefined
  /** True for Kubarium's own writes, such as the demo's removal, which get no auto-pause and no wait. */
  readonly isSilent?: true
  /** The number of pods that the action changes, as far as it is known. */
  size: number
  autoPauseCount: number
  /** The number of the narrator's lines for which the clock was held. */
  lineCount: number
  /** How many pods the action has created and deleted, and how many a lost node has made unready. */
  readonly pods: { created: number; deleted: number; lost: number }
  /** The auto-pauses so far, by actor and topic: what the first was about, and the times of all. */
  readonly rounds: Map<string, { readonly subject: string; readonly times: readonly Micros[] }>
  /** The ends of the waits that Auto has skipped. */
  readonly skips: Map<SkippedWaitType, readonly Micros[]>
  /** When each of the action's current waits without a deadline began. */
  waitingSince?: ReadonlyMap<SkippedWaitType, Micros>
  /** Whether the user watches the action's waits in real time. */
  isWatched: boolean
}

/** A kubelet's timer for one pod. The diagnosis has none for a crash loop, or a surplus pod's stop. */
interface PodWait {
  readonly type: SkippedWaitType
  readonly until: Micros
  readonly action: PacedAction
}

interface PodProgress {
  readonly action: PacedAction
  pod: Pod
  stage: PodStage | 'stopping'
}

const newAction = (time: Micros | undefined): PacedAction => ({
  time,
  size: 0,
  autoPauseCount: 0,
  lineCount: 0,
  pods: { created: 0, deleted: 0, lost: 0 },
  rounds: new Map(),
  skips: new Map(),
  isWatched: false,
})

export const podKey = ({ object }: CauseStep): string => `${object?.namespace}/${object?.name}`

/** Follows the user's actions, and the pods that are still starting or stopping because of them. */
export class ActionWatcher {
  readonly #earlier = newAction(undefined)
  readonly #actions = new WeakMap<Action, PacedAction>()
  readonly #pods = new Map<string, PodProgress>()
  readonly #waits = new Map<string, PodWait>()
  /** The time of the user's latest lab command, such as a change of the visitors. */
  commandedAt: Micros = 0
  #latest = this.#earlier

  get latest(): PacedAction {
    return this.#latest
  }

  get podWaits(): Iterable<PodWait> {
    return this.#waits.values()
  }

  /** Reads the newest step, and returns its action. */
  read(step: CauseStep): PacedAction {
    const action = this.#actionOf(step)
    const write = writeOf(step)
    const isLabCommand = step.actor === 'user' && fieldOf(step.detail, 'type') === step.verb
    if (isLabCommand) this.commandedAt = step.time
    if (write && step.actor === 'user') action.size += declaredSize(write)
    if (step.object?.kind !== 'Pod' || isSystemNamespace(step.object.namespace)) return action
    if (write && isLoss(step, write)) action.pods.lost++
    if (write) this.#readPodWrite(podKey(step), write, action)
    else this.#readPodAction(step, action)
    return action
  }

  /** Whether an action has pods that have yet to get past a stage. */
  hasPods(action: PacedAction, stage: PodStage): boolean {
    const stages = stageOrder.slice(0, stageOrder.indexOf(stage) + 1)
    for (const progress of this.#pods.values()) {
      if (progress.action === action && stages.includes(progress.stage)) return true
    }
    return false
  }

  /** Whether the step's pod is being deleted, so that the end of its containers is no crash. */
  isStopping(step: CauseStep): boolean {
    return this.#pods.get(podKey(step))?.stage === 'stopping'
  }

  #actionOf({ actor, action, time }: CauseStep): PacedAction {
    if (action && !this.#actions.has(action)) {
      if (actor === 'kubarium') this.#actions.set(action, { ...newAction(time), isSilent: true })
      if (actor === 'user') {
        this.#latest = newAction(time)
        this.#actions.set(action, this.#latest)
      }
    }
    return (action && this.#actions.get(action)) ?? this.#earlier
  }

  #readPodWrite(key: string, write: Write, action: PacedAction): void {
    const [before, pod] = [write.before, write.after] as readonly (Pod | undefined)[]
    const isDeleted = pod?.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp
    if (pod && (!before || isDeleted)) {
      action.size = Math.max(action.size, ++action.pods[before ? 'deleted' : 'created'])
      this.#pods.set(key, { action, pod, stage: before ? 'stopping' : 'unscheduled' })
      this.#waits.delete(key)
    }
    const progress = this.#pods.get(key)
    const isDone = !pod || /^(Succeeded|Failed)$/.test(pod.status?.phase ?? '')
    if (isDone || (isReady(pod) && !isReady(before) && progress?.stage !== 'stopping')) {
      this.#pods.delete(key)
      this.#waits.delete(key)
    } else if (progress) {
      progress.pod = pod
      if (progress.stage === 'unscheduled' && pod.spec.nodeName) progress.stage = 'starting'
    }
  }

  #readPodAction(step: CauseStep, action: PacedAction): void {
    const key = podKey(step)
    const progress = this.#pods.get(key)
    const { container, backOffMicros } = (step.detail ?? {}) as Partial<ContainerDetail>
    const wait = (type: SkippedWaitType, micros: Micros) =>
      micros > 0 && !action.isSilent
        ? this.#waits.set(key, { type, until: step.time + micros, action })
        : this.#waits.delete(key)
    if (step.verb === 'backOff' && backOffMicros !== undefined) wait('backOff', backOffMicros)
    if (step.verb === 'stop' && progress?.stage === 'stopping') {
      wait('gracePeriod', seconds(progress.pod.metadata.deletionGracePeriodSeconds ?? 0))
    }
    const isMain = progress?.pod.spec.containers.some(({ name }) => name === container)
    if (step.verb === 'start' && progress && isMain) progress.stage = 'unready'
  }
}

/** Whether the node controller marks a pod as not ready. A DaemonSet's pod doesn't count, as it won't be evicted. */
function isLoss({ actor }: CauseStep, { before, after }: Write): boolean {
  const isEvictable = after !== undefined && controllerOf(after)?.kind !== 'DaemonSet'
  return (
    actor === 'node-controller' && isEvictable && isReady(before as Pod) && !isReady(after as Pod)
  )
}

const stageOrder: readonly PodProgress['stage'][] = ['unscheduled', 'starting', 'unready']

/** Returns the number of pods that a write of the user asks to create, delete or replace. */
function declaredSize({ before, after }: Write): number {
  const [from = 0, to = 0] = [before, after].map(
    (object) => (object as { spec?: { replicas?: number } } | undefined)?.spec?.replicas,
  )
  const isRollout = before && after && changedFields(before, after).includes('spec.template')
  return isRollout ? Math.max(from, to) : Math.abs(to - from)
}
