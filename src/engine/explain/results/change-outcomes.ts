// The outcome of the user's writes: new workloads, a rollout, scaling, a drain or a deletion.

import type { Job } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import { hasCondition } from '../../api/machinery/conditions'
import { parseTime } from '../../api/machinery/time'
import { controllerOf, type KubeObject } from '../../api/object'
import { writeOf } from '../../client/causes'
import { isAlarm } from '../../lab/diagnosis/alarms'
import { type Diagnosis, entryOf, objectId } from '../../lab/diagnosis/diagnosis'
import type { Facts } from '../diagnosis/facts'
import { nameOf } from '../diagnosis/verdict'
import type { MaybeStatement, Statement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { type ActionChange, entryId, isHelmRollback, replicasOf, type Verb } from './changes'
import { subjectOf } from './inputs'
import { jobCountsOf, triesStatement } from './job-tries'
import { type Outcome, timed } from './outcome'
import { remarksOf, standInImagesOf } from './remarks'
import { deletionOutcome, drainOutcome, keptClaims } from './removal-outcomes'
import { rolloutOutcome } from './rollout-outcome'
import { works } from './tone'
import { clusterWait, measurements } from './waits'

const idOf = ({ object }: ActionChange) => entryId(object)

/** Undefined unless the action created, updated or scaled a workload, cordoned a node, or deleted something. */
export function changeOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  facts: Facts,
): Outcome | undefined {
  const workloads = (...verbs: readonly Verb[]) =>
    group.changesBy(...verbs).filter((one) => entryOf(diagnosis, idOf(one))?.counts)
  const [created, scaled] = [workloads('created'), workloads('scaled')]
  const rollouts = workloads('updated', 'restarted', 'rolled-back')
  const drain = drainOutcome(group, diagnosis, facts)
  if (drain) return drain
  // An upgrade often creates a Job too, but the result should be about the rollout.
  if (rollouts[0] && created.every(({ object }) => isBatch(object)))
    return { ...rolloutOutcome(group, rollouts, diagnosis), counted: rollouts.map(idOf) }
  if (created[0])
    return { ...creationOutcome(group, created, { diagnosis, facts }), counted: created.map(idOf) }
  if (scaled[0]) return { ...scalingOutcome(group, scaled, facts), counted: scaled.map(idOf) }
  const deletion = deletionOutcome(group, diagnosis, facts)
  const repairs = repairOutcome(group, diagnosis)?.statements ?? []
  const added = [...repairs, ...remarksOf(group, diagnosis).filter(isAboutPods)]
  return deletion && { ...deletion, statements: [...deletion.statements, ...added] }
}

/** A remark on a workload's diagnosis entry can explain why a deleted pod isn't replaced. */
const isAboutPods = (remark: Statement) => 'entry' in remark && remark.entry.counts !== undefined

const isBatch = ({ kind }: KubeObject) => kind === 'Job' || kind === 'CronJob'

/** When a Job or a pod succeeded, as a timestamp. Undefined if it hasn't. */
function completionOf(object: KubeObject): string | null | undefined {
  if (hasCondition(object as Job, 'Complete')) return (object as Job).status?.completionTime
  const { phase, containerStatuses } = (object as Pod).status ?? {}
  return phase === 'Succeeded' ? containerStatuses?.[0]?.state?.terminated?.finishedAt : undefined
}

/** If some of the action's workloads fail and others work, names those that work. Otherwise undefined. */
export function contrastOf(group: ActionGroup, diagnosis: Diagnosis): MaybeStatement {
  const all = group.changesBy('created', 'updated')
  const entryFor = (one: ActionChange) => entryOf(diagnosis, idOf(one))
  const done = all.filter(({ object }) => completionOf(object))
  const hasAlarm = all.map(entryFor).some((one) => one?.counts && isAlarm(one))
  if (!hasAlarm && !(done[0] && all[1] && group.effects.of('restarted')[0])) return undefined
  if (done[0]) return { kind: 'othersDone', workloads: done.map(subjectOf) }
  const ready = all.filter((one) => entryFor(one)?.state === 'ok' && entryFor(one)?.counts?.ready)
  return ready[0] && { kind: 'othersReady', workloads: ready.map(subjectOf) }
}

interface Present {
  readonly diagnosis: Diagnosis
  readonly facts: Facts
}

function creationOutcome(
  group: ActionGroup,
  created: readonly ActionChange[],
  present: Present,
): Outcome {
  const { diagnosis, facts } = present
  const counts = created.map((one) => entryOf(diagnosis, idOf(one))?.counts)
  const [first, other] = created as [ActionChange, ActionChange?]
  const job = !other && first.object.kind === 'Job' ? (first.object as Job) : undefined
  const ends = created.map((one) => parseTime(completionOf(one.object) ?? ''))
  if (ends.every((end) => end !== undefined)) {
    const to = Math.max(group.to, Math.max(...ends) - facts.epochMs * 1000)
    const rest = clusterWait('starting', 'while the work ran')
    const rule = job && group.ruleOf('jobPace', subjectOf(first))
    const isPaced = rule && rule.parallelism < rule.completions
    const pace = isPaced ? rule.parallelism : undefined
    const statement: Statement = job
      ? { kind: 'jobCounts', ...jobCountsOf(job), pace }
      : { kind: 'succeeded', workloads: created.map(subjectOf) }
    const opening = timed('Completed', { from: group.from, to, rest })
    return { type: 'completed', ...opening, statements: [statement, isPaced && rule], tone: 'good' }
  }
  const isCron = created.every((one) => one.object.kind === 'CronJob')
  if (isCron || counts.every((one) => one?.wanted === 0))
    return idleOutcome(group, created, present)
  const tries = job && triesStatement({ job, retryAt: undefined }, facts.now)
  const jobCounts = job && ({ kind: 'jobCounts', ...jobCountsOf(job) } as const)
  if (tries) return { type: 'cause', opening: tries, statements: [jobCounts], tone: 'warn' }
  // The sentence that counts the ready pods doesn't name workloads without any, such as a finished Job.
  const running = created.filter((_, at) => counts[at]?.ready)
  const workloads = (running[0] ? running : created).map(subjectOf)
  const count = counts.reduce((sum, one) => sum + (one?.ready ?? 0), 0)
  const owner = first.step.actor === 'user' ? undefined : controllerOf(first.object)
  const workload = subjectOf(first)
  const remarks = remarksOf(group, diagnosis)
  return {
    type: 'running',
    ...timed('Running', group),
    statements: [
      owner && {
        kind: 'operated',
        owner: { ...workload, kind: owner.kind, name: owner.name },
        workload,
      },
      jobCounts ?? (count > 0 && { kind: 'ready', workloads, count }),
      !other && !owner && count > 1 && group.ruleOf('inOrder', workload),
      ...remarks,
    ],
    tone: 'good',
    hasRemark: remarks.length > 0,
  }
}

/** For CronJobs, and for workloads that ask for no pods. */
function idleOutcome(
  group: ActionGroup,
  created: readonly ActionChange[],
  present: Present,
): Outcome {
  const [first, other] = created as [ActionChange, ActionChange?]
  const isCron = created.every(({ object }) => object.kind === 'CronJob')
  const verb = isCron && !(first.object as Job).spec.suspend ? 'scheduled' : 'created'
  const opening = { kind: 'wrote', writes: [{ verb, objects: created.map(subjectOf) }] } as const
  const remarks = remarksOf(group, present.diagnosis)
  const [workload, count] = [subjectOf(first), other ? 0 : group.scheduledCount]
  const events = present.facts.objects.eventsOf(first.object)
  const statements: readonly MaybeStatement[] =
    count > 0
      ? [
          { kind: 'jobsStarted', workload, count },
          events.some(({ reason }) => reason === 'JobAlreadyActive') && {
            kind: 'jobsSkipped',
            workload,
          },
          group.ruleOf('historyLimit', workload),
        ]
      : [!other && !remarks[0] && { kind: 'needsNoPods', workload }]
  const type = group.scheduledCount > 0 ? 'effect' : 'noEffect'
  return { type, opening, statements: [...statements, ...remarks], tone: 'plain' }
}

function scalingOutcome(
  group: ActionGroup,
  scaled: readonly ActionChange[],
  facts: Facts,
): Outcome {
  const counts = scaled.flatMap(({ object, before, step }): readonly Statement[] => {
    const range = {
      workload: nameOf(object),
      from: replicasOf(before) ?? 0,
      to: replicasOf(object) ?? 0,
    }
    if (step.actor === 'user') return [{ kind: 'scaled', ...range }]
    if (group.reversals.has(entryId(object))) return []
    // The metrics that an autoscaler recorded explain only its latest scaling step, not the whole change.
    const from = replicasOf(writeOf(step)?.before) ?? 0
    const last = { ...range, from, decision: step.decision }
    if (from === range.from) return [{ kind: 'autoscaled', ...last }]
    return [
      { kind: 'autoscaledInSteps', ...range },
      { kind: from < range.to ? 'lastStepUp' : 'lastStepDown', ...last },
    ]
  })
  const rest = group.step.actor === 'user' ? undefined : measurements
  const period = { from: group.from, to: Math.max(group.to, group.step.time), rest }
  return {
    type: 'scaled',
    ...timed(isHelmRollback(group) ? 'Rolled back' : 'Scaled', period),
    statements: [...counts, keptClaims(scaled, facts.objects)],
    tone: 'good',
  }
}

/** The outcome of an action that made something work again, as by adding a missing Secret. Otherwise undefined. */
export function repairOutcome(group: ActionGroup, diagnosis: Diagnosis): Outcome | undefined {
  const hasInput = group.changes.size > 0 || group.command
  const isDisrupted = group.effects.all.some(
    (one) => one.type === 'ended' || one.type === 'restarted',
  )
  const repaired = group
    .restoredIn(diagnosis)
    .filter(
      ({ id }) => (!hasInput && !isDisrupted) || entryOf(group.earlier, id)?.state === 'stuck',
    )
    .filter((entry) => works(entry, group, diagnosis))
  const workloads = repaired.filter(({ counts }) => counts)
  if (!repaired.some(({ object, type }) => object || type === 'dns')) return undefined
  const subjects = (workloads[0] ? workloads : repaired).flatMap(({ object }) => object ?? [])
  const opening = hasInput && timed(workloads[0] ? 'Running' : 'Updated', group)
  const images = standInImagesOf(workloads)
  const statements = [{ kind: 'worksNow', subjects, hasKinds: true, images } as const]
  // A rollout that the repair unblocked began before this action, so its pods aren't listed as effects.
  const resumed = group.effects.all.filter(({ reason }) => reason === 'template')
  const counted = resumed.flatMap((one) => one.workloads.map(objectId))
  return { type: 'running', ...opening, statements, counted, tone: 'good' }
}
