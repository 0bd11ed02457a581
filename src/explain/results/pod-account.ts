// Accounts for every effect on the user's pods: by the headline, in a sentence, or in a count.
import { isPodActive } from '../../api/machinery/pod-phase'
import { controllerOf } from '../../api/object'
import { type Diagnosis, entryOf, objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import type { Mention } from '../../lab/explanations/result'
import { formatCount } from '../../lab/explanations/words'
import type { StepObject } from '../../sim/causes'
import { isDisplacement } from '../effects/effect-list'
import { effectText } from '../effects/effect-text'
import type { ActionGroup } from './action-group'
import { isRolloutVerb } from './changes'

/** Further groups of effects are only counted. */
const groupsMax = 3

export interface PodAccount {
  readonly statements: readonly string[]
  readonly mentions: ReadonlyMap<Effect, Mention>
}

interface Context {
  /** The ids of the workloads whose pods the headline counts. */
  readonly counted: readonly string[]
  readonly diagnosis: Diagnosis
  /** Whether the first place names the toleration that ended in an eviction. */
  readonly namesToleration: boolean
}

const idsOf = ({ workloads }: Effect) => workloads.map(objectId).sort()

export function podAccount(group: ActionGroup, context: Context): PodAccount {
  const all = group.effects.all.filter(({ type }) => type !== 'joined' && type !== 'left')
  const mentions = new Map<Effect, Mention>()
  for (const one of all) if (isImplied(one, group, context)) mentions.set(one, 'implied')
  const [replacement] = group.effects.of('added', 'replacement')
  const statements: string[] = []
  let otherCount = 0
  for (const effect of all) {
    if (mentions.has(effect)) continue
    const isNamed = statements.length < groupsMax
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
    statements.push(
      statementOf(isBrief ? { ...effect, reason: 'evicted' } : effect, group, isReplaced),
    )
  }
  if (otherCount > 0) statements.push(`Your pods had ${formatCount(otherCount, 'more change')}.`)
  return { statements, mentions }
}

/** Whether an effect is just what the user asked for. */
function isImplied(
  effect: Effect,
  { changes, effects }: ActionGroup,
  { counted }: Context,
): boolean {
  const { type, reason, pods, controller } = effect
  if (reason === 'deleted')
    return pods.every((name) =>
      effect.workloads.some((one) => changes.has(objectId({ ...one, kind: 'Pod', name }))),
    )
  // A new pod often waits for a moment, as for its volume.
  if (type === 'placed') {
    const added = effects.of('added').flatMap((one) => one.pods)
    return (
      /^(other|claimChanged|podEnded|labelled)$/.test(reason) &&
      pods.every((one) => added.includes(one))
    )
  }
  const isTry = type === 'added' || (type === 'ended' && /^(succeeded|failed)$/.test(reason))
  // A CronJob's pods belong to Jobs that have no entries.
  if (controller === 'Job' && isTry && counted.some((id) => id.startsWith('cronjob/'))) return true
  // A custom resource has no entry either, and the headline counts its pods one by one.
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

function statementOf(effect: Effect, group: ActionGroup, isReplaced: boolean): string {
  const { type, count, pods, workloads } = effect
  if (type === 'restarted')
    return effectText(effect, { rest: count > pods.length ? `, ${count} times in all` : '' })
  if (type !== 'released') {
    const text = effectText(effect, { rest: isReplaced ? ' and replaced' : '' })
    const isLost = isDisplacement(effect) && workloads.some(({ kind }) => kind === 'Pod')
    return isLost ? `${text} Nothing replaces a pod without a controller.` : text
  }
  const text = effectText(effect, {
    rest: isReplaced ? `, and made ${count === 1 ? 'another' : 'others'}` : '',
  })
  const running = pods
    .flatMap((name) => group.pods.get(`${workloads[0]?.namespace}/${name}`) ?? [])
    .filter((pod) => isPodActive(pod) && pod.status.phase === 'Running' && !controllerOf(pod))
  if (running.length < count) return text
  return `${text} The released ${count === 1 ? 'pod still runs' : 'pods still run'}.`
}
