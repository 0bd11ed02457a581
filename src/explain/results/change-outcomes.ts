// What came of the user's writes: new workloads, a rollout, scaling, a drain or a deletion.

import type { Deployment, StatefulSet } from '../../api/generated/apps-v1'
import type { Job } from '../../api/generated/batch-v1'
import type { Node, Pod } from '../../api/generated/core-v1'
import { hasCondition } from '../../api/machinery/conditions'
import { isPodTerminal } from '../../api/machinery/pod-phase'
import { parseTime } from '../../api/machinery/time'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { writeOf } from '../../client/causes'
import { wordsOf } from '../../lab/diagnosis/causes'
import { type Diagnosis, entryOf, machineId } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { durationText, formatCount, pluralize } from '../../lab/explanations/words'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { type Micros, seconds } from '../../sim/time'
import { autoscalingText } from '../captions/autoscalers'
import { namesOrCount } from '../captions/narrator'
import { type Workload, workloadProgress } from '../captions/workload-progress'
import { updatedText } from '../captions/workload-text'
import type { Facts } from '../diagnosis/facts'
import { typeOf } from '../references/object-type'
import { describeCommand } from '../stories/command-clauses'
import { helmAction, writtenRevision } from '../stories/helm-steps'
import type { Action, Outcome } from './action'
import { type Change, entryId, replicasOf, type Verb } from './changes'

/** Longer than a drain's pause before it retries a refused eviction. */
const evictionRetryTime = seconds(6)

export const after = (micros: Micros): string =>
  `after ${micros < seconds(1) / 2 ? 'less than 1 s' : durationText(micros)}`

const titleOf = ({ object: { kind, metadata }, verb }: Change) =>
  kind === 'Node' && verb === 'uncordoned' ? metadata.name : `${kind} ${metadata.name}`
const idOf = ({ object }: Change) => entryId(object)
const titles = (changes: readonly Change[]) => namesOrCount(changes.map(titleOf), 'object')

/** Says what the user did, for an action that has nothing else to report. */
export function changesText({ changes, command, step }: Action): string {
  const release = writtenRevision(step)
  const all = [...changes.values()]
  if (!all[0] && release) return `Helm ${helmAction(release)}.`
  if (!all[0]) return command ? `You ${describeCommand(command)}.` : 'No workload has changed.'
  const verb = all.every((one) => one.verb === all[0]?.verb) ? all[0].verb : 'changed'
  return `${titles(all)} ${pluralize(all.length, 'was')} ${verb.replace('-', ' ')}.`
}

/** Undefined if the action asked for no other pods, and deleted nothing. */
export function changeOutcome(
  action: Action,
  diagnosis: Diagnosis,
  facts: Facts,
): Outcome | undefined {
  const workloads = (...verbs: readonly Verb[]) =>
    action.changesBy(...verbs).filter((one) => entryOf(diagnosis, idOf(one))?.counts)
  const [created, scaled] = [workloads('created'), workloads('scaled')]
  const rollouts = workloads('updated', 'restarted', 'rolled-back')
  const drain = drainOutcome(action, diagnosis, facts)
  if (drain) return drain
  // An upgrade often comes with a new Job, which isn't its point.
  if (rollouts[0] && created.every(({ object }) => isBatch(object)))
    return rolloutOutcome(action, rollouts)
  if (created[0]) return creationOutcome(action, created, { diagnosis, facts })
  if (scaled[0]) return scalingOutcome(action, scaled)
  const deletion = deletionOutcome(action, facts)
  const repairs = repairOutcome(action, diagnosis)?.details ?? []
  return deletion && { ...deletion, details: [...deletion.details, ...repairs] }
}

const isBatch = ({ kind }: KubeObject) => kind === 'Job' || kind === 'CronJob'

export function jobText({ metadata, spec, status }: Job): string {
  const wanted = formatCount(spec.completions ?? spec.parallelism ?? 1, 'pod')
  return `Job ${metadata.name} has ${status?.succeeded ?? 0} of ${wanted} done.`
}

/** When a Job or a pod succeeded, as a timestamp. Undefined if it hasn't. */
function completionOf(object: KubeObject): string | null | undefined {
  if (hasCondition(object as Job, 'Complete')) return (object as Job).status?.completionTime
  const { phase, containerStatuses } = (object as Pod).status ?? {}
  return phase === 'Succeeded' ? containerStatuses?.[0]?.state?.terminated?.finishedAt : undefined
}

/** Returns what the action's objects lack although they are `ok`, such as an external address. */
function remarksOf({ changes }: Action, { entries }: Diagnosis): readonly string[] {
  return entries
    .filter(({ id, cause }) => cause && changes.has(id))
    .map((one) =>
      longText(one, 0).replace(/\b[Ii]t\b/, () => `${one.object?.kind} ${one.object?.name}`),
    )
}

/** For any other action. A taint or a label can make a controller replace pods. */
export function plainOutcome(action: Action, diagnosis: Diagnosis): Outcome {
  const remarks = remarksOf(action, diagnosis)
  const names = action
    .restoredIn(diagnosis)
    .flatMap(
      ({ id, counts, object }) => (counts?.wanted && !action.changes.has(id) && object?.name) || [],
    )
  const restored = names[0] && `After that, ${wholeAgainText(names)}`
  const details = [...remarks, restored]
  return { headline: changesText(action), details, tone: 'plain', hasRemark: remarks.length > 0 }
}

export const wholeAgainText = (names: readonly string[]): string =>
  `${namesOrCount(names, 'workload')} ${names[1] ? 'have all their' : 'has all its'} pods again.`

function creationOutcome(
  action: Action,
  created: readonly Change[],
  { diagnosis, facts }: { readonly diagnosis: Diagnosis; readonly facts: Facts },
): Outcome {
  const entries = created.map((one) => entryOf(diagnosis, idOf(one))!)
  const [{ object }] = created as [Change]
  const subject = created.length > 1 ? `${created.length} workloads` : object.metadata.name
  const has = pluralize(created.length, 'has')
  const ends = created.map((one) => parseTime(completionOf(one.object) ?? ''))
  const { spec } = object as Job
  const job = created.length === 1 && object.kind === 'Job' && jobText(object as Job)
  if (ends.every((end) => end !== undefined)) {
    const end = Math.max(action.to, Math.max(...ends) - facts.epochMs * 1000)
    const details = [job || `${subject} ${has} succeeded.`]
    return { headline: `Completed ${after(end - action.from)}.`, details, tone: 'good' }
  }
  const remarks = remarksOf(action, diagnosis)
  const isCron = created.every((one) => one.object.kind === 'CronJob')
  if (isCron || entries.every(({ counts }) => counts?.wanted === 0)) {
    const jobs = facts.objects.controlledBy('Job', object)
    const state = jobs[0] ? 'It has started a Job on its schedule.' : 'It needs no pods now.'
    const details = remarks[0] ? remarks : [created.length === 1 && state]
    const verb = isCron && !spec.suspend ? 'scheduled' : 'created'
    const headline = `${titles(created)} ${pluralize(created.length, 'was')} ${verb}.`
    return { headline, details, tone: 'plain' }
  }
  const pods = entries.reduce((sum, { counts }) => sum + (counts?.ready ?? 0), 0)
  const isPod = created.length === 1 && typeOf(object) === 'Pod'
  const ready = isPod
    ? `Pod ${subject} is ready.`
    : `${subject} ${has} ${formatCount(pods, 'pod')} ready.`
  const headline = `Running ${after(action.to - action.from)}.`
  return {
    headline,
    details: [job || ready, ...remarks],
    tone: 'good',
    hasRemark: remarks.length > 0,
  }
}

function rolloutOutcome(action: Action, rollouts: readonly Change[]): Outcome {
  const all = rollouts.map(({ object }) => workloadProgress(object as Workload))
  const specs = rollouts.map(({ object }) => (object as Deployment).spec)
  const details = all.map((progress, index) => {
    const { name, desired, updated, images } = progress
    if (specs[index]?.paused) return `${name} keeps its pods, because its rollout is paused.`
    const runs = (count: number) => `${count === 1 ? 'gets' : 'get'} the new template`
    if (updated < desired) return `${name} still has old pods. ${updatedText(progress, runs)}`
    return all.length > 1 ? '' : `${name} runs ${images} in ${formatCount(desired, 'pod')}.`
  })
  if (all.every(({ desired, updated }) => desired > 0 && updated === 0))
    return { headline: details[0] ?? '', details, tone: 'plain' }
  const isRollback = action.isRollback || rollouts.every(({ verb }) => verb === 'rolled-back')
  const names = namesOrCount(
    all.map(({ name }) => name),
    'workload',
  )
  return {
    headline: `${isRollback ? 'Rolled back' : 'Updated'} ${after(action.to - action.from)}.`,
    details: details.some(Boolean) ? details : [`${names} run their latest templates.`],
    tone: 'good',
    gapRemedy: specs.some(({ strategy }) => strategy?.type === 'Recreate')
      ? 'The strategy Recreate stops all pods first, unlike RollingUpdate.'
      : all.some(({ kind, desired }) => kind === 'StatefulSet' && desired === 1)
        ? 'A StatefulSet stops a pod before it replaces it.'
        : undefined,
  }
}

function scalingOutcome(action: Action, scaled: readonly Change[]): Outcome {
  const details = scaled.map(({ object, before, step }) => {
    // An autoscaler's figures explain only its latest step.
    const [from, to = 0] = [
      replicasOf(step.actor === 'user' ? before : writeOf(step)?.before),
      replicasOf(object),
    ]
    const range = `${from === to ? 'back' : `from ${from}`} to ${formatCount(to, 'pod')}`
    return step.actor === 'user'
      ? `${object.metadata.name} went ${range}.`
      : autoscalingText(`scaled ${object.metadata.name} ${range}`, step)
  })
  const verb = action.isRollback ? 'Rolled back' : 'Scaled'
  return { headline: `${verb} ${after(action.to - action.from)}.`, details, tone: 'good' }
}

/** Undefined unless the action has cordoned a node, or has evicted pods from one that is cordoned. */
function drainOutcome(action: Action, diagnosis: Diagnosis, facts: Facts): Outcome | undefined {
  const { objects, now } = facts
  const nodeOf = ({ object }: Change) => (object as Pod).spec?.nodeName
  const node =
    action.changesBy('cordoned').at(-1)?.object.metadata.name ??
    action.changesBy('evicted').map(nodeOf).at(-1) ??
    ''
  if (!objects.get<Node>('Node', node)?.spec?.unschedulable) return undefined
  const evicted = action.changesBy('evicted', 'deleted').filter((one) => nodeOf(one) === node)
  const left = objects
    .podsOn(node)
    .filter(
      (pod) => !isPodTerminal(pod) && !/^(DaemonSet|Node)$/.test(controllerOf(pod)?.kind ?? ''),
    )
  const entry = entryOf(diagnosis, machineId(node))
  const rule = `No new pods start on ${node} until you uncordon it.`
  if (entry?.cause?.type === 'drainBlocked')
    return { headline: longText(entry, now), details: [], tone: 'warn' }
  if (!evicted[0]) {
    const details = [left[0] && 'Its pods stay.', rule]
    return { headline: `${node} is cordoned.`, details, tone: 'plain' }
  }
  if (left[0]) {
    const isStopping =
      entry?.state === 'ok' && left.some((one) => one.metadata.deletionGracePeriodSeconds)
    const isPending = isStopping || now < Math.max(action.step.time, action.to) + evictionRetryTime
    const details = [
      `${formatCount(left.length, 'pod')} ${pluralize(left.length, 'is')} still there.`,
    ]
    return { headline: `${node} isn't drained yet.`, details, tone: 'warn', isPending }
  }
  const own = evicted.filter(({ object }) => !isSystemNamespace(object.metadata.namespace))
  const bare = own.filter(({ object }) => !controllerOf(object))
  const moved = bare[0]
    ? `Nothing replaces ${titles(bare)}, which had no controller.`
    : own[0] && `${own.length} of your pods ${pluralize(own.length, 'was')} evicted.`
  // A drain that a budget held up began before this action.
  const wasBlocked = entryOf(action.earlier, machineId(node))?.cause?.type === 'drainBlocked'
  const end = Math.max(action.to, ...evicted.map(({ writtenAt }) => writtenAt))
  const headline = `Drained ${node}${wasBlocked ? '' : ` ${after(end - action.from)}`}.`
  return {
    headline,
    details: [moved, rule],
    tone: 'good',
    gapRemedy: 'A replica on another node avoids that.',
  }
}

function deletionOutcome(action: Action, { objects }: Facts): Outcome | undefined {
  const deleted = action.changesBy('deleted', 'evicted')
  if (!deleted[0]) return undefined
  const held = deleted.find(
    ({ isGone, object }) =>
      !isGone && (typeOf(object) !== 'Pod' || object.metadata.finalizers?.[0]),
  )
  if (held) {
    const { name, finalizers: [finalizer] = [] } = held.object.metadata
    const details = [finalizer && wordsOf({ type: 'held', name, finalizer })[1]]
    return { headline: `${titleOf(held)} is Terminating.`, details, tone: 'plain' }
  }
  const pods = [...action.pods.keys()].flatMap((key) => objects.get<Pod>('Pod', key) ?? [])
  const { length } = pods.filter(({ metadata }) => metadata.deletionTimestamp)
  const isBare = ({ object }: Change) => typeOf(object) === 'Pod' && !controllerOf(object)
  const claims = deleted
    .filter(({ object }) => typeOf(object) === 'StatefulSet')
    .flatMap(
      ({ object }) =>
        (object as StatefulSet).spec?.volumeClaimTemplates?.map(
          ({ metadata }) =>
            `${object.metadata.namespace}/${metadata?.name}-${object.metadata.name}-0`,
        ) ?? [],
    )
  const details = [
    length > 0 && `${formatCount(length, 'pod')} ${pluralize(length, 'is')} still stopping.`,
    deleted.every(isBare) && 'Nothing replaces a pod without a controller.',
    deleted.some(
      ({ object }) =>
        typeOf(object) !== 'Pod' &&
        objects.controllerOf(object) &&
        objects.get(object.kind ?? '', keyOf(object)),
    ) && 'Its owner created it again.',
    claims.some((key) => objects.get('PersistentVolumeClaim', key)) &&
      "A StatefulSet's claims stay, with their data.",
  ]
  return { headline: `Deleted ${titles(deleted)}.`, details, tone: 'plain' }
}

/** For what works again, although the action didn't ask for other pods. Undefined if nothing does. */
export function repairOutcome(action: Action, diagnosis: Diagnosis): Outcome | undefined {
  const hasInput = action.changes.size > 0 || action.command
  const repaired = action
    .restoredIn(diagnosis)
    .filter(({ id }) => !hasInput || entryOf(action.earlier, id)?.state === 'stuck')
  const workloads = repaired.filter(({ counts }) => counts)
  const names = (workloads[0] ? workloads : repaired).map(({ object }) =>
    object ? `${object.kind} ${object.name}` : 'DNS',
  )
  if (!names[0]) return undefined
  const text = `${namesOrCount(names, 'object')} ${names.length > 1 ? 'work' : 'works'} now.`
  const verb = workloads[0] ? 'Running' : 'Updated'
  const headline = hasInput ? `${verb} ${after(action.to - action.from)}.` : text
  return { headline, details: [text], tone: 'good' }
}
