// What came of the user's writes: new workloads, a rollout, scaling, a drain or a deletion. The
// diagnosis lacks the last two: no object records that a drain is wanted, and a deleted one has no entry.

import type { Deployment, StatefulSet } from '../../api/generated/apps-v1'
import type { Job } from '../../api/generated/batch-v1'
import type { Namespace, Node, Pod } from '../../api/generated/core-v1'
import { findCondition, hasCondition } from '../../api/machinery/conditions'
import { isWorkQueue, successesNeeded } from '../../api/machinery/job-goal'
import { isPodTerminal } from '../../api/machinery/pod-phase'
import { parseTime } from '../../api/machinery/time'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { writeOf } from '../../client/causes'
import { isAlarm } from '../../lab/diagnosis/alarms'
import { wordsOf } from '../../lab/diagnosis/causes'
import { type Diagnosis, entryOf, machineId } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { namedWaitMin } from '../../lab/explanations/result'
import { formatCount, pluralize } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { Rule } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { autoscalingText } from '../captions/autoscalers'
import { namesOrCount } from '../captions/narrator'
import { type Workload, workloadProgress } from '../captions/workload-progress'
import { updatedText } from '../captions/workload-text'
import type { Facts } from '../diagnosis/facts'
import { typeOf } from '../references/object-type'
import { changedPaths } from '../stories/field-changes'
import { formatFields } from '../stories/write-clauses'
import type { ActionGroup } from './action-group'
import { type Change, entryId, replicasOf, type Verb } from './changes'
import { deletedTitles, titleOf, titles } from './inputs-text'
import { triesText } from './job-tries'
import { type Outcome, type Statements, timed } from './outcome'
import { remarksOf } from './remarks'
import { clusterWait, containerStop, measurements } from './waits'

/** Longer than a drain's pause before it retries a refused eviction. */
const evictionRetryTime = seconds(6)

/** The namespace controller has begun to delete a namespace's contents by then. */
const namespaceDelay = seconds(7)

const idOf = ({ object }: Change) => entryId(object)

/** Undefined if the action asked for no other pods, and deleted nothing. */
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
  // An upgrade often comes with a new Job, which isn't its point.
  if (rollouts[0] && created.every(({ object }) => isBatch(object)))
    return { ...rolloutOutcome(group, rollouts), counted: rollouts.map(idOf) }
  if (created[0])
    return { ...creationOutcome(group, created, { diagnosis, facts }), counted: created.map(idOf) }
  if (scaled[0]) return { ...scalingOutcome(group, scaled, facts), counted: scaled.map(idOf) }
  const deletion = deletionOutcome(group, facts)
  const repairs = repairOutcome(group, diagnosis)?.details ?? []
  return deletion && { ...deletion, details: [...deletion.details, ...repairs] }
}

const isHelmRollback = ({ release }: ActionGroup) => release?.status === 'pending-rollback'
const isBatch = ({ kind }: KubeObject) => kind === 'Job' || kind === 'CronJob'

export function jobText({ metadata, spec, status }: Job): string {
  const [done, needed] = [status?.succeeded ?? 0, successesNeeded(spec)]
  return isWorkQueue(spec)
    ? `Job ${metadata.name} has ${formatCount(done, 'pod')} done, and needs at least ${needed}.`
    : `Job ${metadata.name} has ${done} of ${formatCount(needed, 'pod')} done.`
}

/** When a Job or a pod succeeded, as a timestamp. Undefined if it hasn't. */
function completionOf(object: KubeObject): string | null | undefined {
  if (hasCondition(object as Job, 'Complete')) return (object as Job).status?.completionTime
  const { phase, containerStatuses } = (object as Pod).status ?? {}
  return phase === 'Succeeded' ? containerStatuses?.[0]?.state?.terminated?.finishedAt : undefined
}

/** Names the action's workloads that work, beside those that don't. Undefined unless it has both. */
export function contrastText(group: ActionGroup, diagnosis: Diagnosis): string | undefined {
  const all = group.changesBy('created', 'updated')
  const entryFor = (one: Change) => entryOf(diagnosis, idOf(one))
  const done = all.filter(({ object }) => completionOf(object))
  const hasAlarm = all.map(entryFor).some((one) => one?.counts && isAlarm(one))
  if (!hasAlarm && !(done[0] && all[1] && group.effects.of('restarted')[0])) return undefined
  if (done[0])
    return `Nothing restarts ${titles(done)}, which ${pluralize(done.length, 'has')} succeeded.`
  const ready = all.filter((one) => entryFor(one)?.state === 'ok' && entryFor(one)?.counts?.ready)
  return ready[0] && `${titles(ready)} ${pluralize(ready.length, 'is')} ready.`
}

function creationOutcome(
  group: ActionGroup,
  created: readonly Change[],
  { diagnosis, facts }: { readonly diagnosis: Diagnosis; readonly facts: Facts },
): Outcome {
  const entries = created.map((one) => entryOf(diagnosis, idOf(one))!)
  const [{ object, step }] = created as [Change]
  // A finished Job has no share in the ready pods.
  const running = created.filter((_, at) => entries[at]?.counts?.ready)
  const named = running[0] ? running : created
  const subject = namesOrCount(
    named.map((one) => one.object.metadata.name),
    'workload',
  )
  const rule = created.length === 1 ? group.ruleOn('start', subject) : undefined
  const has = pluralize(named.length, 'has')
  const ends = created.map((one) => parseTime(completionOf(one.object) ?? ''))
  const { spec } = object as Job
  const job = created.length === 1 && object.kind === 'Job' && jobText(object as Job)
  if (ends.every((end) => end !== undefined)) {
    const end = Math.max(group.to, Math.max(...ends) - facts.epochMs * 1000)
    const rest = clusterWait('starting', 'while the work ran')
    return {
      type: 'completed',
      ...timed('Completed', { from: group.from, to: end, rest }),
      lead: job && rule?.how ? [job.replace(/\.$/, `, ${rule.how}.`), rule.text] : undefined,
      counts: [job || `${subject} ${has} succeeded.`],
      details: [],
      tone: 'good',
    }
  }
  const remarks = remarksOf(group, diagnosis)
  const isCron = created.every((one) => one.object.kind === 'CronJob')
  if (isCron || entries.every(({ counts }) => counts?.wanted === 0)) {
    const lead = created.length === 1 ? scheduleLead(group, object, facts) : undefined
    const details = remarks[0]
      ? remarks
      : (lead ?? [created.length === 1 && 'It needs no pods now.'])
    const verb = isCron && !spec.suspend ? 'scheduled' : 'created'
    const headline = `${titles(created)} ${pluralize(created.length, 'was')} ${verb}.`
    return {
      type: group.scheduledCount > 0 ? 'effect' : 'noEffect',
      headline,
      lead,
      details,
      tone: 'plain',
    }
  }
  const pods = entries.reduce((sum, { counts }) => sum + (counts?.ready ?? 0), 0)
  const isPod = created.length === 1 && typeOf(object) === 'Pod'
  const ready = isPod
    ? `Pod ${subject} is ready.`
    : `${subject} ${has} ${formatCount(pods, 'pod')} ready.`
  const tries = job && triesText({ job: object as Job, retryAt: undefined }, facts.now)
  if (tries) return { type: 'cause', headline: tries, counts: [job], details: [], tone: 'warn' }
  const owner = step.actor === 'user' ? undefined : controllerOf(object)
  const creator =
    owner && `The operator of ${owner.kind} ${owner.name} created ${titles(created.slice(0, 1))}.`
  return {
    type: 'running',
    ...timed('Running', group),
    lead: creator ? [creator, ready] : rule && !job && pods > 1 ? [ready, rule.text] : undefined,
    counts: [job || ready],
    details: remarks,
    tone: 'good',
    hasRemark: remarks.length > 0,
  }
}

/** Undefined until a CronJob has started a Job. */
function scheduleLead(
  group: ActionGroup,
  cron: KubeObject,
  { objects }: Facts,
): Statements | undefined {
  if (group.scheduledCount === 0) return undefined
  const { name } = cron.metadata
  const hasSkipped = objects.eventsOf(cron).some(({ reason }) => reason === 'JobAlreadyActive')
  return [
    `CronJob ${name} has started ${formatCount(group.scheduledCount, 'Job')}.`,
    hasSkipped &&
      'It starts none while another is active, because its concurrencyPolicy is Forbid.',
    group.ruleOn('cleanup', name)?.text,
  ]
}

function rolloutOutcome(group: ActionGroup, rollouts: readonly Change[]): Outcome {
  const all = rollouts.map(({ object }) => workloadProgress(object as Workload))
  const specs = rollouts.map(({ object }) => (object as Deployment).spec)
  const details = all.map((progress, index) => {
    const { name, desired, updated, images } = progress
    const from = replicasOf(rollouts[index]?.before) ?? desired
    const scaling =
      from === desired ? '' : ` It still scaled from ${from} to ${formatCount(desired, 'pod')}.`
    if (specs[index]?.paused)
      return `${name} keeps its pods, because its rollout is paused.${scaling}`
    const runs = (count: number) => `${count === 1 ? 'gets' : 'get'} the new template`
    if (updated < desired) return `${name} still has old pods. ${updatedText(progress, runs)}`
    return all.length > 1 ? '' : `${name} runs ${images} in ${formatCount(desired, 'pod')}.`
  })
  if (all.every(({ desired, updated }) => desired > 0 && updated === 0))
    return { type: 'noEffect', headline: details[0] ?? '', details, tone: 'plain' }
  const isRollback = isHelmRollback(group) || rollouts.every(({ verb }) => verb === 'rolled-back')
  const names = namesOrCount(
    all.map(({ name }) => name),
    'workload',
  )
  const isRepair = rollouts.every((one) => entryOf(group.earlier, idOf(one))?.state === 'stuck')
  return {
    type: 'updated',
    ...timed(isRollback ? 'Rolled back' : 'Updated', group),
    details: [],
    counts: details.some(Boolean) ? details : [`${names} run their latest templates.`],
    tone: 'good',
    lead: isRepair
      ? [`${names} ${all[1] ? 'work' : 'works'} now.`, templateEdit(rollouts)]
      : (updateLead(group, rollouts) ??
        (details[0] ? [details[0], templateEdit(rollouts)] : undefined)),
  }
}

/** Undefined unless the controllers have replaced all pods, by rules that they recorded. */
function updateLead(group: ActionGroup, rollouts: readonly Change[]): Statements | undefined {
  const all = rollouts.map(({ object }) => workloadProgress(object as Workload))
  const rules = all.flatMap(({ name }) => group.ruleOn('update', name) ?? [])
  const [rule, other] = rules
  if (!rule || rules.length < all.length || all.some((one) => one.updated < one.desired))
    return undefined
  if (other) return comparedRules(rules)
  const [replaced] = group.effects.of('ended', 'template')
  if (!replaced || replaced.count <= 1) return undefined
  const how = rule.how ? `, ${rule.how}` : ''
  const verb =
    rollouts[0]?.verb === 'rolled-back' ? 'were replaced from an earlier template' : 'were replaced'
  return [`${replaced.count} pods of ${rule.workload} ${verb}${how}.`, rule.text]
}

/** Undefined unless two workloads have replaced their pods in different ways. */
export function comparedRules(rules: readonly Rule[]): Statements | undefined {
  const [a, b, third] = rules
  if (!a?.how || !b?.how || a.how === b.how || third) return undefined
  return [
    `The pods were replaced: those of ${a.workload} ${a.how}, and those of ${b.workload} ${b.how}.`,
  ]
}

/** Undefined unless the action has changed more than the image in one workload's template. */
function templateEdit([change, other]: readonly Change[]): string | undefined {
  const [old, present] = [change?.before, change?.written].map(
    (one) => (one as Workload).spec.template,
  )
  const paths = changedPaths(old as KubeObject, present as KubeObject)
  const fields = [
    ...new Set(paths.map((path) => path.replace(/^spec\.(containers\[.*?\]\.)?/, ''))),
  ]
  if (other || fields.every((field) => field === 'image')) return undefined
  return `The change was in the ${pluralize(fields.length, 'field')} ${formatFields(fields)}.`
}

function scalingOutcome(
  group: ActionGroup,
  scaled: readonly Change[],
  { objects }: Facts,
): Outcome {
  const counts = scaled.map(({ object, before, step }) => {
    const { name } = object.metadata
    const [from, to = 0] = [replicasOf(before), replicasOf(object)]
    const range = `${from === to ? 'back' : `from ${from}`} to ${formatCount(to, 'pod')}`
    if (step.actor === 'user') return `${name} went ${range}.`
    // An autoscaler's figures explain only its latest step.
    return replicasOf(writeOf(step)?.before) === from
      ? autoscalingText(`scaled ${name} ${range}`, step)
      : `${name} went ${range} in steps. ${autoscalingText('took the last step', step)}`
  })
  const verb = isHelmRollback(group) ? 'Rolled back' : 'Scaled'
  const rest = group.step.actor === 'user' ? undefined : measurements
  return {
    type: 'scaled',
    ...timed(verb, { from: group.from, to: Math.max(group.to, group.step.time), rest }),
    lead: group.step.actor === 'user' ? undefined : counts,
    counts,
    details: [scaled.some((one) => keepsClaims(one, objects)) && claimsStay],
    tone: 'good',
  }
}

/** Undefined unless the action has cordoned a node, or has evicted pods from one that is cordoned. */
function drainOutcome(group: ActionGroup, diagnosis: Diagnosis, facts: Facts): Outcome | undefined {
  const { objects, now } = facts
  const nodeOf = ({ object }: Change) => (object as Pod).spec?.nodeName
  const cordoned = group.changesBy('cordoned').map(({ object }) => object.metadata.name)
  const node = cordoned.at(-1) ?? group.changesBy('evicted').map(nodeOf).at(-1) ?? ''
  if (!objects.get<Node>('Node', node)?.spec?.unschedulable) return undefined
  const evicted = group.changesBy('evicted', 'deleted').filter((one) => nodeOf(one) === node)
  const left = objects
    .podsOn(node)
    .filter(
      (pod) => !isPodTerminal(pod) && !/^(DaemonSet|Node)$/.test(controllerOf(pod)?.kind ?? ''),
    )
  const entry = entryOf(diagnosis, machineId(node))
  const rule = `No new pods start on ${node} until you uncordon it.`
  if (entry?.cause?.type === 'drainBlocked')
    return { type: 'cause', headline: longText(entry, now), details: [], tone: 'warn' }
  if (!evicted[0]) {
    const details = [rule, left[0] && 'Its pods stay.']
    return { type: 'noEffect', headline: `${node} is cordoned.`, details, tone: 'plain' }
  }
  if (left[0]) {
    const isStopping =
      entry?.state === 'ok' && left.some((one) => one.metadata.deletionGracePeriodSeconds)
    const { time, action } = group.step
    const mayRetry = !action?.hasEnded && now < Math.max(time, group.to) + evictionRetryTime
    const isPending = isStopping || mayRetry
    const details = [
      `${formatCount(left.length, 'pod')} ${pluralize(left.length, 'is')} still there.`,
    ]
    return {
      type: 'cause',
      headline: `${node} isn't drained yet.`,
      details,
      tone: 'warn',
      isPending,
    }
  }
  const own = evicted.filter(({ object }) => !isSystemNamespace(object.metadata.namespace))
  const bare = own.filter(({ object }) => !controllerOf(object))
  const lost = bare[0] && `Nothing replaces ${titles(bare)}, which had no controller.`
  // A drain that a budget held up began before this action.
  const wasBlocked = entryOf(group.earlier, machineId(node))?.cause?.type === 'drainBlocked'
  const end = Math.max(group.to, ...evicted.map(({ writtenAt }) => writtenAt))
  const last = evicted.reduce((a, b) => (b.writtenAt > a.writtenAt ? b : a))
  const isRetried = last.step.time - evicted[0].step.time > evictionRetryTime / 2
  const rest =
    isRetried || !own.includes(last) ? clusterWait('stopping', 'for the evictions') : containerStop
  const other = cordoned.find(
    (name) => !group.changesBy('evicted', 'deleted').map(nodeOf).includes(name),
  )
  const verb = `Drained ${node}`
  return {
    type: 'drained',
    ...(wasBlocked ? { headline: `${verb}.` } : timed(verb, { from: group.from, to: end, rest })),
    lead: [`${node} is drained.`, lost, other && `${other} is only cordoned, so its pods stay.`],
    details: [lost, rule],
    tone: 'good',
  }
}

const claimsStay = "A StatefulSet's claims stay, with their data."

/** Whether a StatefulSet that was deleted or scaled down has left a claim of its first missing pod. */
function keepsClaims({ object, verb }: Change, objects: Facts['objects']): boolean {
  if (typeOf(object) !== 'StatefulSet') return false
  const {
    metadata: { namespace, name },
    spec,
  } = object as StatefulSet
  const ordinal = verb === 'scaled' ? replicasOf(object) : 0
  return (spec.volumeClaimTemplates ?? []).some(({ metadata }) =>
    objects.get('PersistentVolumeClaim', `${namespace}/${metadata?.name}-${name}-${ordinal}`),
  )
}

function deletionOutcome(group: ActionGroup, { objects, now }: Facts): Outcome | undefined {
  const deleted = group.changesBy('deleted', 'evicted')
  if (!deleted[0]) return undefined
  const held = deleted.find(
    ({ isGone, object }) =>
      !isGone && (typeOf(object) !== 'Pod' || object.metadata.finalizers?.[0]),
  )
  if (held) {
    const { name, finalizers: [finalizer] = [] } = held.object.metadata
    const inner = findCondition(held.object as Namespace, 'NamespaceFinalizersRemaining')?.message
    const [, left] = /remaining: (\S+)/.exec(inner ?? '') ?? []
    const details = [
      finalizer && wordsOf({ type: 'held', name, finalizer })[1],
      left && `An object in it still has the finalizer ${left}.`,
    ]
    const isPending = held.object.kind === 'Namespace' && now < held.step.time + namespaceDelay
    return {
      type: 'cause',
      headline: `${titleOf(held)} is Terminating.`,
      details,
      tone: 'plain',
      isPending,
    }
  }
  const pods = [...group.pods.keys()].flatMap((key) => objects.get<Pod>('Pod', key) ?? [])
  const { length } = pods.filter((pod) => pod.metadata.deletionTimestamp && !isPodTerminal(pod))
  const isBare = ({ object }: Change) => typeOf(object) === 'Pod' && !controllerOf(object)
  const details = [
    length > 0 && `${formatCount(length, 'pod')} ${pluralize(length, 'is')} still stopping.`,
    deleted.some(
      ({ before }) => before?.metadata.deletionTimestamp && before.metadata.finalizers?.[0],
    ) && 'Only its finalizer had kept it.',
    deleted.every(isBare) && 'Nothing replaces a pod without a controller.',
    deleted.some(
      ({ object }) =>
        typeOf(object) !== 'Pod' &&
        objects.controllerOf(object) &&
        objects.get(object.kind ?? '', keyOf(object)),
    ) && 'An owner created its deleted object again.',
    deleted.some((one) => keepsClaims(one, objects)) && claimsStay,
  ]
  const [last] = deleted.filter(isBare).toSorted((a, b) => b.writtenAt - a.writtenAt)
  const isSlow = last?.isGone && last.writtenAt - group.from >= namedWaitMin
  const verb = `Deleted ${deletedTitles(deleted)}`
  const base = { type: 'deleted', details, tone: 'plain' } as const
  if (!isSlow) return { ...base, headline: `${verb}.` }
  const period = { from: group.from, to: last.writtenAt }
  // The other objects may have gone at once.
  const { headline } = timed(`Deleted ${titleOf(last)}`, period)
  return { ...base, ...timed(verb, period), lead: [headline] }
}

/** For what works again, although the action didn't ask for other pods. Undefined if nothing does. */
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
  const workloads = repaired.filter(({ counts }) => counts)
  const names = (workloads[0] ? workloads : repaired).map(({ object }) =>
    object ? `${object.kind} ${object.name}` : 'DNS',
  )
  if (!names[0]) return undefined
  const text = `${namesOrCount(names, 'object')} ${names.length > 1 ? 'work' : 'works'} now.`
  const verb = workloads[0] ? 'Running' : 'Updated'
  const opening = hasInput ? timed(verb, group) : { headline: text }
  return { type: 'running', ...opening, details: [text], tone: 'good' }
}
