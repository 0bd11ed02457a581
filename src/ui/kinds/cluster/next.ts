import type { Node, Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { clockText, countdownText } from '../../base/time'
import type { Session } from '../../session/owners/session'
import type { Subject } from '../../session/subject'
import { sameSubject } from '../../session/subject'
import { kindOf, plannedSteps, statusOf } from '../built-in-kinds'
import type { LabTimer, RelatedObjects } from '../kind'
import { machineSteps } from '../machine/next'
import { relatedTo } from './related'
import { timersOf } from './timers'

const SHOWN_MAX = 5
/**
 * Kinds whose related pods' timers are left out of their next steps, because they don't control
 * those pods.
 */
const KINDS_WITHOUT_POD_TIMERS = [
  'Pod',
  'Namespace',
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
  'EndpointSlice',
  'NetworkPolicy',
  'PodDisruptionBudget',
  'HorizontalPodAutoscaler',
]
const AS_DESIRED = 'Nothing. It matches the desired state.'

/** Formats a timer as a sentence, such as `The kubelet restarts web-1 in 12 s, at 00:08:09.` */
function timerText({ description, endMicros }: LabTimer, now: number): string {
  // Capitalize only a leading "the" or "another", so that object names keep their case.
  const text = description.replace(
    /^(the|another) /,
    (word) => word[0]!.toUpperCase() + word.slice(1),
  )
  if (endMicros <= now) return `${text} any moment now.`
  return `${text} in ${countdownText(endMicros - now)}, at ${clockText(endMicros, 0)}.`
}

/**
 * Formats pod timers as one sentence per timer type: the earliest timer, followed by a count of the
 * others.
 */
function podTimersText(timers: readonly LabTimer[], now: number): string[] {
  const groups = new Map<string, LabTimer[]>()
  for (const timer of timers) {
    const type = timer.id.slice(0, timer.id.indexOf(' '))
    const group = groups.get(type)
    if (group) group.push(timer)
    else groups.set(type, [timer])
  }
  return [...groups.values()].map((group) => {
    const text = timerText(group[0]!, now)
    const more = group.length - 1
    return more === 0 ? text : `${text} ${more} more ${more === 1 ? 'follows' : 'follow'}.`
  })
}

function timersFor(session: Session, pods: readonly Pod[]): readonly LabTimer[] {
  const keys = new Set(pods.map(keyOf))
  return timersOf(session)
    .get()
    .filter(({ subject }) => subject.kind === 'pod' && keys.has(subject.key))
}

/**
 * Returns sentences about what happens next to a subject and its pods, with virtual times, or an
 * empty list if nothing is known. Pass the object as `provided` if the page has no table for its
 * kind.
 */
export function whatNext(
  session: Session,
  subject: Subject,
  provided?: KubeObject,
): readonly string[] {
  const { object, related } = relatedTo(session, subject, provided)
  const { now } = related
  const ownTimers = timersOf(session)
    .get()
    .filter((timer) => sameSubject(timer.subject, subject))
  const timed = ownTimers.map((timer) => timerText(timer, now))
  const podSteps = KINDS_WITHOUT_POD_TIMERS.includes(object?.kind ?? '')
    ? []
    : podTimersText(timersFor(session, related.pods), now)
  const planned = stepsOf(session, subject, object, related)
  const steps = [...timed, ...planned, ...podSteps].slice(0, SHOWN_MAX)
  if (steps.length > 0 || !object || related.blindSpot) return steps
  // A CronJob always has a next step, even if its time is unknown.
  if (related.isInferred && object.kind === 'CronJob') return steps
  if (subject.kind !== 'machine' && isWaitingForStorage(object, related)) return steps
  return subject.kind === 'machine' || kindOf(object).next ? [AS_DESIRED] : []
}

/** A pod or claim can be stuck on its storage without any known next step. */
function isWaitingForStorage(object: KubeObject, related: RelatedObjects): boolean {
  const isStorageUser = /^(Pod|PersistentVolume(Claim)?)$/.test(object.kind ?? '')
  return isStorageUser && statusOf(object, related).tone !== 'green'
}

function stepsOf(
  session: Session,
  subject: Subject,
  object: KubeObject | undefined,
  related: RelatedObjects,
): readonly string[] {
  if (subject.kind !== 'machine') return object ? plannedSteps(object, related) : []
  const machines = session.lab.get()?.machines ?? []
  return machineSteps({
    machine: machines.find(({ id }) => id === subject.key),
    machines,
    node: object as Node | undefined,
    nodeReady: related.nodeReady[subject.key],
  })
}
