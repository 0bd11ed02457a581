import { type KubeObject, type ResourceRef, resourcePath } from '#engine/api/object'
import { SECOND } from '../../base/time'
import { subjectOfPath } from '../../session/objects/object-path'
import type { LabTimer } from '../kind'

interface TimerSpec {
  readonly id: string
  readonly description: string
  readonly start: number
  readonly end: number
}

/**
 * Returns a timer's description without its "unless" clause, such as `worker-2 becomes NotReady`.
 */
export function timerEventText({ description }: LabTimer): string {
  return description.split(' unless ')[0]!
}

/** Builds a timer for an object from a deadline that is accurate to one second. */
export function objectTimer(
  resource: ResourceRef<KubeObject>,
  object: KubeObject,
  { id, description, start, end }: TimerSpec,
): LabTimer {
  const key = resourcePath(resource, object.metadata)
  return {
    id: `${id} ${key} ${end}`,
    subject: subjectOfPath(key),
    description,
    startMicros: start,
    endMicros: end,
    latestMicros: end + SECOND,
  }
}
