// Makes sure that a result covers each effect on the user's pods: implied by the headline, in a sentence, or counted.

import { controllerOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { type Diagnosis, entryOf, machineId, objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import type { Mention } from '../../lab/explanations/result'
import type { StepObject } from '../../sim/causes'
import { nameOf } from '../diagnosis/verdict'
import type { MaybeStatement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { isRolloutVerb } from './changes'

/** At most this many effects get a sentence of their own. The rest are only counted. */
const groupsMax = 3

export interface PodStatements {
  readonly statements: readonly MaybeStatement[]
  readonly mentions: ReadonlyMap<Effect, Mention>
}

interface Context {
  /** The ids of the workloads whose pods the headline counts. */
  readonly counted: readonly string[]
  readonly diagnosis: Diagnosis
  /** Whether the result already names `tolerationSeconds` as a wait, so that an eviction's sentence can omit it. */
  readonly namesToleration: boolean
}

const idsOf = ({ workloads }: Effect) => workloads.map(objectId).sort()

export function summarizePods(group: ActionGroup, context: Context): PodStatements {
  const lastInit = group.effects.of('initialized').slice(-1)
  // The end of an init container is listed first, because it explains the effects that came before it.
  const all = [...new Set([...lastInit, ...group.effects.all])].filter(
    ({ type }) => type !== 'joined' && type !== 'left',
  )
  const mentions = new Map<Effect, Mention>()
  for (const one of all) if (isImplied(one, group, context)) mentions.set(one, 'implied')
  const [replacement] = group.effects.of('added', 'replacement')
  const statements: MaybeStatement[] = []
  let [namedCount, otherCount] = [0, 0]
  for (const effect of all) {
    if (mentions.has(effect)) continue
    const isNamed = namedCount++ < groupsMax
    mentions.set(effect, isNamed ? 'named' : 'counted')
    if (!isNamed) {
      otherCount += effect.count
      continue
    }
    const isReplaced =
      (effect.type === 'released' ||
        (idsOf(effect).every((id) => entryOf(context.diagnosis, id)?.state === 'ok') &&
          /^(nodeLost|evicted|taint)$/.test(effect.reason))) &&
      replacement?.count === effect.count &&
      `${idsOf(replacement)}` === `${idsOf(effect)}`
    if (isReplaced) mentions.set(replacement, 'named')
    const isBrief = effect.reason === 'nodeLost' && context.namesToleration
    const stated: Effect = isBrief ? { ...effect, reason: 'evicted' } : effect
    statements.push(
      { kind: 'effect', effect: stated, isReplaced },
      runningOf(effect, group, context),
    )
  }
  if (otherCount > 0) statements.push({ kind: 'moreEffects', count: otherCount })
  return { statements, mentions }
}

/** Whether an effect needs no sentence, because it is just what the user asked for. */
function isImplied(
  effect: Effect,
  { changes, effects }: ActionGroup,
  { counted }: Context,
): boolean {
  const { type, reason, pods, controller } = effect
  const isWritten = (name: string) =>
    effect.workloads.some((one) => changes.has(objectId({ ...one, kind: 'Pod', name })))
  if (reason === 'deleted') return pods.every(isWritten)
  // A deleted mirror pod is written again by its kubelet, and not by the user.
  if (reason === 'created' && controller !== 'Node' && pods.every(isWritten)) return true
  // A new pod is often Pending for a moment, as for its volume, so its scheduling isn't worth a sentence.
  if (type === 'placed') {
    const added = effects.of('added').flatMap((one) => one.pods)
    return (
      /^(other|claimChanged|podEnded|labelled)$/.test(reason) &&
      pods.every((one) => added.includes(one))
    )
  }
  const isTry = type === 'added' || (type === 'ended' && /^(succeeded|failed)$/.test(reason))
  // A CronJob's pods belong to Jobs that have no diagnosis entries, so `counted` has only the CronJob's id.
  if (controller === 'Job' && isTry && counted.some((id) => id.startsWith('cronjob/'))) return true
  // A new custom resource has no diagnosis entry, but its pods do, so the headline has already counted them.
  const isNew = ({ kind, name }: StepObject) =>
    [...changes.values()].some(
      ({ verb, object }) =>
        verb === 'created' && object.kind === kind && object.metadata.name === name,
    )
  if (
    type === 'added' &&
    counted.some((id) => changes.get(id)?.verb === 'created') &&
    effect.workloads.every(isNew)
  )
    return true
  const ids = idsOf(effect)
  if (!ids.every((id) => counted.includes(id))) return false
  if (reason === 'replacement')
    return controller === 'Job' || ids.every((id) => isRolloutVerb(changes.get(id)?.verb))
  return type === 'added' || (type === 'ended' && /^(count|template|succeeded)$/.test(reason))
}

/** Reports that pods which their controller released still run. Undefined unless all of them do. */
function runningOf(
  { type, count, pods, workloads }: Effect,
  group: ActionGroup,
  { diagnosis }: Context,
): MaybeStatement {
  const running = pods
    .flatMap((name) => group.pods.get(`${workloads[0]?.namespace}/${name}`) ?? [])
    .filter((pod) => isPodActive(pod) && pod.status.phase === 'Running' && !controllerOf(pod))
    .filter(({ spec }) => entryOf(diagnosis, machineId(spec.nodeName ?? ''))?.state === 'ok')
  return (
    type === 'released' &&
    running.length >= count && { kind: 'releasedRun', pods: running.map(nameOf) }
  )
}
