// Marks the pods that are new or have been replaced. The marks follow from the pods' timestamps and
// the cluster's time, so a paused or recorded moment has them too.

import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, keyOf } from '#engine/api/object'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { groupBy } from '#engine/std/group-by'
import { firstPictureTime } from '../../session/moments/built-moments'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { viewsOf } from '../cluster/views'
import { isSystemNamespace } from '../objects/system-namespaces'
import { workloadKeyOf } from '../workloads/hues'
import { offMachinesOf } from './off'
import { isNodeNotReady } from './state'

/**
 * A pod is `born` until the scheduler has had time to see it, or has had its auto-pause. Machines shows it
 * only in its socket.
 */
export type PodMark = 'born' | 'new' | 'replaced'
export type PodMarks = { readonly [key: string]: PodMark }

const BORN_MS = 2000
const NEW_MS = 45_000
/** A replacement stays new for longer, so that it can be found when the last one is ready. */
const REPLACEMENT_MS = 180_000
/** A pod is no longer new once its workload has created another one this much later. */
const GENERATION_MS = 10_000
/** If more pods than this are created together, and they are most pods, a mark would tell none apart. */
const NEW_PODS_MAX = 8
/** With more pods, marks couldn't be followed. */
const MARKED_PODS_MAX = 300
/** The controllers that replace a pod before it is gone, and those that have sockets. */
const REPLACING = ['ReplicaSet', 'ReplicationController', 'Job']
const WITH_SOCKETS = ['ReplicaSet', 'ReplicationController', 'StatefulSet']

const createdMs = ({ metadata }: Pod) => Date.parse(metadata.creationTimestamp ?? '')
const deletedMs = ({ metadata }: Pod) =>
  Date.parse(metadata.deletionTimestamp ?? '') - (metadata.deletionGracePeriodSeconds ?? 0) * 1000
const isOwnedBy = (pod: Pod, kinds: string[]) => kinds.includes(controllerOf(pod)?.kind ?? '')

/** Returns the marks by `namespace/name`. `isLost` is true for a pod on a dead machine. */
export function marksOf(all: readonly Pod[], nowMs: number, isLost: (pod: Pod) => boolean) {
  const marks: Record<string, PodMark> = {}
  const [manyMin, births] = [Math.max(NEW_PODS_MAX, all.length / 2), all.map(createdMs)]
  const isOneOfMany = (bornMs: number) =>
    births.filter((other) => Math.abs(other - bornMs) < GENERATION_MS).length > manyMin
  for (const pods of groupBy(all, workloadKeyOf).values()) {
    const live = pods.filter((pod) => !pod.metadata.deletionTimestamp && !isLost(pod))
    const newestMs = Math.max(...live.map(createdMs))
    for (const pod of live) {
      const { spec, status } = pod
      const [first] = status?.containerStatuses ?? []
      // After a long pull or wait, a pod is new from its first start.
      const startedAt = first?.restartCount === 0 && first.state?.running?.startedAt
      const ageMs = nowMs - (startedAt ? Date.parse(startedAt) : createdMs(pod))
      const isUnseen = !spec.nodeName && !status?.conditions?.length
      if (isUnseen && ageMs < BORN_MS && isOwnedBy(pod, WITH_SOCKETS)) marks[keyOf(pod)] = 'born'
      else if (
        ageMs < NEW_MS &&
        newestMs - createdMs(pod) < GENERATION_MS &&
        !isPodTerminal(pod) &&
        !isOneOfMany(createdMs(pod))
      )
        marks[keyOf(pod)] = 'new'
    }
    const successors = new Set(live.filter(({ spec }) => spec.nodeName))
    for (const lost of pods.filter((pod) => isLost(pod) && isOwnedBy(pod, REPLACING))) {
      const successor = [...successors].find((pod) => createdMs(pod) >= deletedMs(lost))
      if (!successor) continue
      successors.delete(successor)
      marks[keyOf(lost)] = 'replaced'
      if (nowMs - createdMs(successor) < REPLACEMENT_MS) marks[keyOf(successor)] = 'new'
    }
  }
  return marks
}

/** The session's marks, which change at most once per virtual second unless a pod changes. */
export const podMarksOf = perSession((session) => {
  const { lab, cluster } = session
  const [{ nodeReady }, off] = [viewsOf(session), offMachinesOf(session)]
  const spoilers = spoilersStore(session.page)
  const nowMs = deriveAsIs([lab], () => {
    const { epochMs = 0, time = 0 } = lab.get() ?? {}
    return Math.floor(epochMs / 1000 + time / 1e6) * 1000
  })
  const unplaced = deriveAsIs([lab], () => lab.get()?.auto?.autoPause?.unplaced)
  return derive<PodMarks>([cluster.pods, nowMs, nodeReady, off, spoilers, unplaced], () => {
    const pods = cluster.pods.all().filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
    const isLost = ({ spec: { nodeName = '' } }: Pod) =>
      !hidesExplanations(spoilers.getState()) &&
      (off.get().includes(nodeName) || isNodeNotReady(nodeReady.get()[nodeName]))
    if (pods.length > MARKED_PODS_MAX) return {}
    const marks = marksOf(pods, nowMs.get(), isLost)
    // A timestamp has whole seconds, so the last second of a lesson's setup may be the learner's.
    const setupEnd = spoilers.getState().startEndedAt - 1e6
    const firstPictureMs =
      session.spec.epochMs + Math.max(firstPictureTime(session), setupEnd) / 1000
    for (const pod of pods) {
      if (marks[keyOf(pod)] === 'new' && createdMs(pod) <= firstPictureMs) delete marks[keyOf(pod)]
    }
    for (const key of unplaced.get() ?? []) {
      const pod = cluster.pods.get(key)
      if (pod && isOwnedBy(pod, WITH_SOCKETS)) marks[key] = 'born'
    }
    return marks
  })
})
