// The outcome of a rollout. It names a controller's rule, such as maxSurge, only if the pods' history confirms it.

import type { Deployment } from '../../api/generated/apps-v1'
import type { KubeObject } from '../../api/object'
import { type Diagnosis, entryOf } from '../../lab/diagnosis/diagnosis'
import { type RollingWorkload, workloadProgress } from '../captions/workload-progress'
import type { MaybeStatement, Statement } from '../statements/statement'
import type { RolloutPace } from '../statements/workload-kinds'
import { changedPaths } from '../stories/field-changes'
import type { ActionGroup } from './action-group'
import { type ActionChange, entryId, isHelmRollback, replicasOf } from './changes'
import { inputOf, subjectOf } from './inputs'
import { type Outcome, timed } from './outcome'
import { standInImagesOf } from './remarks'
import { works } from './tone'

const progressOf = ({ object }: ActionChange) => workloadProgress(object as RollingWorkload)

export function rolloutOutcome(
  group: ActionGroup,
  rollouts: readonly ActionChange[],
  diagnosis: Diagnosis,
): Outcome {
  const unfinished = rollouts.flatMap((one) => unfinishedOf(one) ?? [])
  const scalings = rollouts.map(scalingOf)
  // If no pause, partition or OnDelete strategy explains the old pods, the controller just hasn't acted yet.
  const isBehind = (one: ActionChange) => progressOf(one).updated < progressOf(one).desired
  if (rollouts.some((one) => isBehind(one) && !unfinishedOf(one)))
    return {
      type: 'updated',
      opening: inputOf(group),
      statements: [],
      tone: 'plain',
      isPending: true,
    }
  if (rollouts.map(progressOf).every(({ desired, updated }) => desired > 0 && updated === 0))
    return { type: 'noEffect', statements: [...unfinished, ...scalings], tone: 'plain' }
  const [first, other] = rollouts as [ActionChange, ActionChange?]
  const running = rollouts.filter((one) => progressOf(one).desired > 0)
  const [counted = first] = running
  const { images, desired: count } = progressOf(counted)
  const workloads = rollouts.map(subjectOf)
  const counts: Statement = running[1]
    ? { kind: 'runLatest', workloads: running.map(subjectOf) }
    : { kind: 'runsImages', workload: subjectOf(counted), images, count }
  const isRepair = rollouts.every(({ object }) => {
    const entry = entryOf(diagnosis, entryId(object))
    return (
      entryOf(group.earlier, entryId(object))?.state === 'stuck' &&
      entry &&
      works(entry, group, diagnosis)
    )
  })
  const replacement = isRepair || unfinished[0] ? [] : replacementOf(group, rollouts)
  const standIns = standInImagesOf(
    rollouts.map(({ object }) => entryOf(diagnosis, entryId(object))),
  )
  const isRollback = isHelmRollback(group) || rollouts.every(({ verb }) => verb === 'rolled-back')
  return {
    type: 'updated',
    ...timed(isRollback ? 'Rolled back' : 'Updated', group),
    statements: [
      isRepair && { kind: 'worksNow', subjects: workloads, hasKinds: false, images: standIns },
      ...unfinished,
      ...replacement,
      !replacement[0] && !other && templateEdit(first),
      !unfinished[0] && counts,
      ...scalings,
    ],
    tone: 'good',
  }
}

/** Reports the pause, partition or OnDelete strategy that keeps pods on an old template. Undefined if none does. */
function unfinishedOf(change: ActionChange): Statement | undefined {
  const workload = subjectOf(change)
  const { desired, updated, partition, isOnDelete } = progressOf(change)
  if (updated >= desired) return undefined
  if ((change.object as Deployment).spec.paused) return { kind: 'rolloutPaused', workload }
  if (!partition && !isOnDelete) return undefined
  return { kind: 'oldPodsStay', workload, desired, updated, partition, isOnDelete }
}

/** Undefined unless the action has changed the number of pods too. */
function scalingOf(change: ActionChange): Statement | undefined {
  const [from, to] = [replicasOf(change.before), replicasOf(change.object)]
  if (from === undefined || to === undefined || from === to) return undefined
  return { kind: 'alsoScaled', workload: subjectOf(change), from, to }
}

/** Returns the update strategy's rule by which the controller replaced pods. Undefined if it has replaced none. */
export function updateRuleOf(group: ActionGroup, change: ActionChange) {
  const workload = subjectOf(change)
  return (
    group.ruleOf('rollingLimits', workload) ??
    group.ruleOf('recreates', workload) ??
    group.ruleOf('highestFirst', workload)
  )
}

/** How many pods were replaced at a time. Undefined if a resize or another loss of pods makes that unreliable. */
function paceOf(group: ActionGroup, change: ActionChange): RolloutPace {
  const rule = updateRuleOf(group, change)
  const { ended } = group.churn.of(subjectOf(change))
  if (ended.some(({ effect }) => !/^(template|count)$/.test(effect.reason))) return undefined
  if (rule?.kind === 'recreates') return 'all'
  if (rule?.kind !== 'rollingLimits' || change.wasResized) return undefined
  const pace = rule.surge.count + rule.unavailable.count
  return pace < progressOf(change).desired ? pace : undefined
}

/** Reports how the pods were replaced, such as one at a time. Empty unless the controllers recorded their rules. */
function replacementOf(
  group: ActionGroup,
  rollouts: readonly ActionChange[],
): readonly MaybeStatement[] {
  const [first, second, third] = rollouts as [ActionChange, ActionChange?, ActionChange?]
  const [pace, otherPace] = [paceOf(group, first), second && paceOf(group, second)]
  const workload = subjectOf(first)
  if (second) {
    if (third || !pace || !otherPace || pace === otherPace) return []
    return [
      {
        kind: 'pacesDiffer',
        paces: [
          { workload, pace },
          { workload: subjectOf(second), pace: otherPace },
        ],
      },
    ]
  }
  const rule = updateRuleOf(group, first)
  const { ended, added } = group.churn.of(workload)
  // A replacement needs both an old pod that ended and a new pod that stayed, so take the smaller count.
  const count = Math.min(
    ended.filter(({ uid }) => !added.some((one) => one.uid === uid)).length,
    added.filter(({ uid }) => !ended.some((one) => one.uid === uid)).length,
  )
  if (!rule || count <= 1) return []
  return [
    { kind: 'replaced', workload, count, pace, isRollback: first.verb === 'rolled-back' },
    rule,
  ]
}

/** Undefined unless the action has changed more than the image in a workload's template. */
function templateEdit(change: ActionChange): MaybeStatement {
  const [old, present] = [change.before, change.written].map(
    (one) => (one as RollingWorkload).spec.template,
  )
  const paths = changedPaths(old as KubeObject, present as KubeObject)
  const fields = [
    ...new Set(paths.map((path) => path.replace(/^spec\.(containers\[.*?\]\.)?/, ''))),
  ]
  const isOnlyImage = fields.every((field) => field === 'image')
  return !isOnlyImage && { kind: 'changedFields', workload: subjectOf(change), fields }
}
