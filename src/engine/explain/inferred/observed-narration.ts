// The captions of a real cluster. It has no cause record, so each watch event becomes a step, which
// goes to those of the simulator's narrators that need nothing but the API's objects.
import type { Lease } from '../../api/generated/coordination-v1'
import type { Event, Node, Pod } from '../../api/generated/core-v1'
import { isReady, readyCondition } from '../../api/machinery/conditions'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { stepObject } from '../../client/causes'
import { CauseRecord, type CauseStep, type StepId } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { BarePodNarrator } from '../captions/bare-pods'
import type { CaptionList } from '../captions/caption-list'
import type { ProbeFailure } from '../captions/context'
import { JobNarrator } from '../captions/jobs'
import { LeaderNarrator, leaderRoles } from '../captions/leaders'
import { LostPodNarrator } from '../captions/lost-pods'
import { type Narrator, type ObjectChange, unknownActor } from '../captions/narrator'
import { NodeNarrator } from '../captions/nodes'
import { idOf, indexedKindOf } from '../captions/object-index'
import { PressureNarrator } from '../captions/pressure'
import { ProviderNarrator } from '../captions/provider'
import { RestartNarrator } from '../captions/restarts'
import { narrateUserWrite } from '../captions/user-writes'
import type { RollingWorkload } from '../captions/workload-progress'
import { WorkloadNarrator } from '../captions/workloads'
import { ArrivalLag } from './arrival-lag'
import type { Arrival } from './arrival-queue'
import { writingEntry } from './field-managers'
import { FoldingContext } from './folding-context'
import type { ObservedWrite } from './observations'
import { inferWriter } from './writers'

/**
 * The numbers of writes that are kept for Explain. The oldest are dropped first. Pods have their own limit, so that the
 * pod writes of a large rollout don't push out the write that began it.
 */
const podWritesMax = 4000
const otherWritesMax = 2000

export class ObservedNarration {
  readonly #record = new CauseRecord(() => this.#context.now)
  readonly #context: FoldingContext = new FoldingContext(this.#record)
  readonly #narrators: readonly Narrator[] = [
    LeaderNarrator,
    ProviderNarrator,
    NodeNarrator,
    PressureNarrator,
    LostPodNarrator,
    RestartNarrator,
    WorkloadNarrator,
    BarePodNarrator,
    JobNarrator,
  ].map((Type) => new Type(this.#context))
  readonly #lag = new ArrivalLag()
  readonly #podWrites: ObservedWrite[] = []
  readonly #otherWrites: ObservedWrite[] = []
  /** The steps that removed a pod which its owner has yet to replace, by the owner's UID. */
  readonly #losses = new Map<string, StepId[]>()

  get captions(): CaptionList {
    return this.#context.captions
  }

  /** The watched writes, kept because an object's current version may no longer show them. In order for each object. */
  get writes(): readonly ObservedWrite[] {
    const writes = [...this.#otherWrites, ...this.#podWrites]
    return writes.map((write) => ({ ...write, step: this.#backdate(write.step) }))
  }

  /** Increases with each version of an object that is narrated. */
  get version(): number {
    return this.#record.lastId
  }

  /** Returns the step that a caption reports. Undefined if it has been forgotten. */
  step(id: StepId): CauseStep | undefined {
    const step = this.#record.step(id)
    return step && this.#backdate(step)
  }

  /** Narrates arrivals in the given order, and brings the captions up to `now`. */
  update(arrivals: readonly Arrival[], now: Micros): void {
    const context = this.#context
    for (const arrival of arrivals) {
      const time = Math.max(context.now, arrival.time)
      context.isMuted = false
      context.runTimers(time)
      context.now = time
      context.isMuted = !arrival.isWatchEvent
      this.#receive(arrival)
    }
    context.isMuted = false
    context.runTimers(now)
    this.#podWrites.splice(0, this.#podWrites.length - podWritesMax)
    this.#otherWrites.splice(0, this.#otherWrites.length - otherWritesMax)
  }

  #backdate(step: CauseStep): CauseStep {
    return { ...step, time: this.#lag.writeTime(step.time) }
  }

  #receive({ object, isDeleted }: Arrival): void {
    if (object.kind === 'Event') {
      this.#trackProbeFailure(object as Event)
      return
    }
    const { index } = this.#context
    let before = object.kind === 'Pod' ? index.pods.get(keyOf(object)) : index.get(idOf(object))
    if (before && before.metadata.uid !== object.metadata.uid) {
      this.#narrate(before, undefined)
      before = undefined
    }
    if (isDeleted ? !before : !isNewVersion(before, object)) return
    this.#narrate(before, isDeleted ? undefined : object)
    if (object.kind === 'Pod' || isDeleted) return
    // A pod can arrive before its owner, or before the status which shows that its template is new.
    const isObserved = observedGenerationOf(before) !== observedGenerationOf(object)
    if (before && !isObserved) return
    for (const pod of index.podsOf(idOf(object))) {
      if (!before || !isReady(pod)) this.#narrate(pod, pod)
    }
  }

  #narrate(before: KubeObject | undefined, after: KubeObject | undefined): void {
    const context = this.#context
    const object = (after ?? before) as KubeObject
    const isListed = context.isMuted
    const isLasting = !isListed && object.kind !== 'Lease' && isLastingWrite(before, after)
    const entry = isLasting && after ? writingEntry(before, after) : undefined
    if (after && !isListed) this.#lag.measure(before, after, context.now)
    const writer = inferWriter({ before, after, entry }, context)
    const action = { ...writer, machine: '', object: stepObject(object.kind ?? '', object) }
    const steps = before || isListed ? [] : this.#takeLoss(object)
    this.#record.within({ steps }, () => this.#record.add(action))
    const step = this.#record.step(this.#record.lastId) as CauseStep
    context.step = step.id
    context.index.update(object, after)
    const kind = indexedKindOf(object)
    const writes = kind === 'Pod' ? this.#podWrites : this.#otherWrites
    if (isLasting) writes.push({ step, before, after, entry })
    if (kind)
      this.#publish({ kind, object, before, after, step, isListed, manager: entry?.manager })
    // After an owner is changed or removed, its new pods no longer count as replacements of the pods that it lost.
    if (!after || isLasting) this.#losses.delete(object.metadata.uid ?? '')
    if (isListed) return
    const hasCaption = context.captionedStep === step.id
    if (kind === 'Pod' && before && hasCaption) this.#trackLoss(before as Pod, object as Pod, step)
    if (!hasCaption && isClientsCreationOrDeletion(step, before)) {
      narrateUserWrite(context, { before, after, subresource: '' }, step)
    }
  }

  #publish(change: ObjectChange): void {
    for (const narrator of this.#narrators) narrator.onWrite?.(change)
  }

  #trackLoss(before: Pod, after: Pod, { id, verb }: CauseStep): void {
    const owner = controllerOf(before)?.uid
    const isEvicted = after.status?.reason === 'Evicted' && before.status?.reason !== 'Evicted'
    if (owner === undefined || (verb === 'update' && !isEvicted)) return
    const losses = this.#losses.get(owner) ?? []
    this.#losses.set(owner, losses)
    losses.push(id)
  }

  /** Returns and forgets the step that removed the pod which `object` replaces. Empty if it replaces none. */
  #takeLoss(object: KubeObject): readonly StepId[] {
    return this.#losses.get(controllerOf(object)?.uid ?? '')?.splice(0, 1) ?? []
  }

  /** A pod's status doesn't show that a probe made the kubelet kill a container, but an Event does. */
  #trackProbeFailure({ reason, message = '', involvedObject, lastTimestamp }: Event): void {
    const context = this.#context
    const [, probe] =
      (reason === 'Killing' && /failed (liveness|startup) probe/.exec(message)) || []
    const key = `${involvedObject.namespace}/${involvedObject.name}`
    if (!probe || context.index.pods.get(key)?.metadata.uid !== involvedObject.uid) return
    const failure = { probe, detail: '' } as ProbeFailure
    context.failedProbes.set(key, { failure, time: context.timeOf(lastTimestamp) ?? context.now })
  }
}

function observedGenerationOf(object: KubeObject | undefined): number | undefined {
  return (object as RollingWorkload | undefined)?.status?.observedGeneration
}

function isClientsCreationOrDeletion(
  { actor, verb, object }: CauseStep,
  before: KubeObject | undefined,
): boolean {
  if (actor !== unknownActor || object?.kind === 'Node' || object?.kind === 'Lease') return false
  return (
    !before || (verb !== 'update' && !before.metadata.deletionTimestamp && !controllerOf(before))
  )
}

/** Whether a version is new to the narrators. A Lease counts only if it is a leader Lease whose holder has changed. */
function isNewVersion(before: KubeObject | undefined, after: KubeObject): boolean {
  const { name, namespace, resourceVersion } = after.metadata
  if (after.kind !== 'Lease') return !before || before.metadata.resourceVersion !== resourceVersion
  const holderOf = (lease: KubeObject | undefined) =>
    (lease as Lease | undefined)?.spec?.holderIdentity
  return (
    namespace === 'kube-system' && leaderRoles.has(name) && holderOf(before) !== holderOf(after)
  )
}

/** Whether Explain needs a write: a creation without an owner, a deletion, a spec change, or a Node's readiness. */
function isLastingWrite(before: KubeObject | undefined, after: KubeObject | undefined): boolean {
  if (!after) return true
  if (!before) return !controllerOf(after)
  if (!before.metadata.deletionTimestamp !== !after.metadata.deletionTimestamp) return true
  if (after.kind === 'Pod') return false
  const [old, now] = [before, after] as [Node, Node]
  if (after.kind === 'Node' && readyCondition(old)?.status !== readyCondition(now)?.status)
    return true
  const { generation } = after.metadata
  const isSameGeneration = generation !== undefined && generation === before.metadata.generation
  return !isSameGeneration && !semanticEqual(old.spec, now.spec)
}
