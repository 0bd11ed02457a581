// Checks an effect against the writes to its workloads' pods.
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import type { Effect, EffectType } from '#engine/lab/explanations/effect'
import { evidenceOf, reasonsByEvidence } from '../effect-rules'
import { type Evidence, hasEnded, isAlive, objectIn } from './evidence'
import type { ObjectVersion } from './witness'

const restartsOf = (pod: Pod | undefined) =>
  [...(pod?.status.containerStatuses ?? []), ...(pod?.status.initContainerStatuses ?? [])].reduce(
    (sum, { restartCount }) => sum + restartCount,
    0,
  )

function fitsEnd({ before, after }: ObjectVersion<Pod>, { reason }: Effect): boolean {
  if (!isAlive(before) || isAlive(after)) return false
  const pod = after ?? before
  if (reason === 'succeeded' || reason === 'failed') return hasEnded(pod)
  return (
    (reasonsByEvidence[evidenceOf(pod)] as readonly string[] | undefined)?.includes(reason) === true
  )
}

/** How often a write shows each type of effect. */
const occurrences: Record<
  EffectType,
  (write: ObjectVersion<Pod>, effect: Effect) => number | boolean
> = {
  added: ({ before }) => !before,
  ended: fitsEnd,
  restarted: ({ before, after }) => (after ? restartsOf(after) - restartsOf(before) : 0),
  initialized: ({ after }, { detail }) =>
    after?.status.initContainerStatuses?.some(
      ({ name, state }) => name === detail && state?.terminated?.exitCode === 0,
    ) === true,
  released: ({ before, after }) =>
    !!before && !!after && !!controllerOf(before) && !controllerOf(after),
  adopted: ({ before, after }) =>
    !!before && !!after && !controllerOf(before) && !!controllerOf(after),
  placed: ({ before, after }) => !!before && !before.spec.nodeName && !!after?.spec.nodeName,
  // The statements about routes have these.
  joined: () => false,
  left: () => false,
}

export function checkEffect(effect: Effect, isReplaced: boolean, e: Evidence): boolean {
  const { type, count, pods, workloads, nodes } = effect
  const writes = workloads.flatMap((one) => e.podWritesOf(one))
  const named = writes.filter(
    (one) => pods.length < count || pods.includes(objectIn(one).metadata.name),
  )
  const seen = named.reduce((sum, one) => sum + Number(occurrences[type](one, effect)), 0)
  // A kubelet restarts a container before it reports that, and can't report it without the API.
  const starts = e.happenings.filter(
    ({ verb, object }) => verb === 'start' && pods.includes(object?.name ?? ''),
  )
  if (type === 'restarted') return Math.max(seen, starts.length) >= Math.min(count, pods.length)
  const isOnNodes = nodes.every((node) =>
    writes.some((one) => objectIn(one).spec.nodeName === node),
  )
  const added = workloads.flatMap((one) => e.creationsOf(one))
  return seen >= count && isOnNodes && (!isReplaced || added.length >= count)
}
