// Explains why a workload lacks pods: its spec asked for more, or it lost some.
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../api/object'
import { lossKey, type Write, writeOf } from '../../client/causes'
import { causeOf, specChanges } from '../../client/decisions'
import type { Reflector } from '../../client/reflector'
import { type CauseRecord, type CauseStep, type EventCause, unknownCause } from '../../sim/causes'

/** The write with which a pod stopped counting for its owner: it was deleted, finished or released. */
export interface PodLoss {
  readonly step: CauseStep
  /** The pod after the write, or before it if the write removed the pod. */
  readonly pod: Pod
}

/** Yields the recorded losses of an owner's pods that the cache has received, newest first. */
export function* podLosses(
  record: CauseRecord,
  pods: Reflector<Pod>,
  owner: KubeObject,
): Generator<PodLoss> {
  const received = Number(pods.resourceVersion)
  for (const step of record.history(lossKey(owner.metadata.uid ?? ''))) {
    const { before, after, revision } = writeOf(step) as Write
    // A controller knows of a pod that it has released before its cache does.
    const isRelease = after !== undefined && !controllerOf(after)
    if (step.object?.kind !== 'Pod' || (revision > received && !isRelease)) continue
    yield { step, pod: (after ?? before) as Pod }
  }
}

/** Returns the latest of `losses` whose pod matches, as a cause. */
export function lossCause(losses: Iterable<PodLoss>, matches: (pod: Pod) => boolean): EventCause {
  for (const { step, pod } of losses) if (matches(pod)) return causeOf(step)
  return unknownCause
}

/** The most vacancies that are traced, because a spec may ask for two billion pods. */
const vacanciesMax = 5_000

/** The reason for one missing pod. */
export interface Vacancy {
  readonly cause: EventCause
  /** The pod to replace. Undefined if the spec asked for an additional pod. */
  readonly lost?: Pod
}

export interface MissingPods<T> {
  readonly owner: T
  readonly missing: number
  /** Returns the number of pods that a version of the owner asks for. */
  readonly sizeOf: (owner: T) => number
  /** The losses that need a replacement, newest first. */
  readonly losses: Iterable<PodLoss>
}

/**
 * Returns the `count` oldest vacancies of a workload whose pods are interchangeable. Vacancies are
 * filled in order, so the open ones are the latest losses and increases in size.
 */
export function vacancies<T extends KubeObject>(
  record: CauseRecord,
  { owner, missing: total, sizeOf, losses }: MissingPods<T>,
  count = total,
): Vacancy[] {
  const missing = Math.min(total, Math.max(count, vacanciesMax))
  const found: Vacancy[] = []
  const remaining = losses[Symbol.iterator]()
  let loss = remaining.next()
  const addLossesAfter = (id: number) => {
    for (; !loss.done && loss.value.step.id > id && found.length < missing; loss = remaining.next())
      found.push({ cause: causeOf(loss.value.step), lost: loss.value.pod })
  }
  /** The number of pods that later decreases in size took back. */
  let withdrawn = 0
  for (const { step, before, after } of specChanges(record, owner)) {
    addLossesAfter(step.id)
    const added = sizeOf(after) - (before ? sizeOf(before) : 0) - withdrawn
    withdrawn = Math.max(0, -added)
    const vacancy = { cause: causeOf(step) }
    for (let left = added; left > 0 && found.length < missing; left--) found.push(vacancy)
    if (found.length === missing) break
  }
  addLossesAfter(0)
  while (found.length < missing) found.push({ cause: unknownCause })
  return found.reverse().slice(0, count)
}
