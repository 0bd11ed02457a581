// Reports the progress of an unfinished action.

import type { Deployment } from '../../api/generated/apps-v1'
import type { Job } from '../../api/generated/batch-v1'
import { isAlarm } from '../../lab/diagnosis/alarms'
import { traitsOf } from '../../lab/diagnosis/causes'
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { namedText, problemsOf } from '../../lab/diagnosis/text'
import { type Micros, seconds } from '../../sim/time'
import type { Statement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { isRolloutVerb } from './changes'
import { subjectOf } from './inputs'
import { jobCountsOf } from './job-tries'

/** The progress mentions image pulls only once an action has taken this long. */
const pullTimeMin = seconds(5)

/** Returns the workloads whose pods the action has changed. */
export function workloadsOf(group: ActionGroup, diagnosis: Diagnosis): readonly Entry[] {
  const problems = new Set(group.problemsIn(diagnosis))
  const isAsked = (id: string) => /^(created|scaled)$/.test(group.changes.get(id)?.verb ?? '')
  return diagnosis.entries.filter(
    (one) => one.counts && (group.touched.has(one.id) || problems.has(one) || isAsked(one.id)),
  )
}

/** A namespace's deletion and Helm's work are named throughout, because pod counts alone would suggest a start. */
export function progressOf(
  group: ActionGroup,
  diagnosis: Diagnosis,
  now: Micros,
): readonly Statement[] {
  const ending = group
    .changesBy('deleted')
    .filter(({ object, isGone }) => object.kind === 'Namespace' && !isGone)
  if (ending.length > 0) return [{ kind: 'terminating', objects: ending.map(subjectOf) }]
  const progress = podProgress(group, diagnosis, now)
  const { release } = group
  return release ? [{ kind: 'helmWorks', release }, ...progress] : progress
}

/** Counts the ready pods or workloads, and names what the others are waiting for. */
function podProgress(group: ActionGroup, diagnosis: Diagnosis, now: Micros): readonly Statement[] {
  const problems = problemsOf({ entries: group.problemsIn(diagnosis) })
  const workloads = workloadsOf(group, diagnosis)
  const isSlow = ({ type, cause }: Entry) => {
    if (type === 'autoscaler') return workloads.every(({ state }) => state === 'ok')
    // kube-proxy's rules lag briefly after every change. That is worth naming only after an outage of the API.
    if (type === 'service' || type === 'dns')
      return cause?.type === 'lateRules' && group.incident?.hit.has('control-plane')
    return cause && !traitsOf(cause).isBrief
  }
  // Name the wait that ends last: it holds up the action, and the result line changes least often that way.
  const [entry] = problems
    .filter((one) => !isAlarm(one) && isSlow(one))
    .sort((a, b) => (b.wait?.until ?? 0) - (a.wait?.until ?? 0))
  // A returning kubelet reports its pods before its Node. The stage waits for both, so the count of ready pods does
  // too.
  const isAhead =
    problems.some(({ cause }) => cause?.type === 'joining') &&
    workloads.every(({ state }) => state === 'ok')
  const count = workloads[0] && !isAhead ? [countOf(group, workloads)] : []
  const isPulling = problems.some(({ wait }) => wait?.type === 'pull')
  if (isPulling && now > group.from + pullTimeMin) return [...count, { kind: 'pulling' }]
  if (!entry) return count
  const awaited = {
    kind: 'awaited',
    entry,
    text: namedText({ ...entry, via: undefined }, now, diagnosis),
  } as const
  if (entry.cause?.type !== 'rescaling' || !entry.object) return [...count, awaited]
  const isDown = entry.cause.to < entry.cause.from
  return [{ kind: 'autoscalerWaits', autoscaler: entry.object, isDown }, awaited, ...count]
}

function countOf({ changes, incident }: ActionGroup, entries: readonly Entry[]): Statement {
  const isRollout = ({ id }: Entry) => isRolloutVerb(changes.get(id)?.verb)
  const subjectsOf = (all: readonly Entry[]) => all.flatMap(({ object }) => object ?? [])
  if (entries.length > 1) {
    return {
      kind: 'workloadsDone',
      workloads: subjectsOf(entries),
      done: subjectsOf(entries.filter(({ state }) => state === 'ok')),
      isUpdate: entries.some(isRollout),
      isAsked: !incident && entries.every(({ id }) => changes.has(id)),
    }
  }
  const [entry] = entries as [Entry]
  const { wanted = 0, ready = 0, old, reportedReady } = entry.counts ?? {}
  const workload = entry.object!
  if (entry.wait?.type === 'schedule') return { kind: 'awaitsSchedule', workload }
  const { object, verb } = changes.get(entry.id) ?? {}
  if (workload.kind === 'Pod' && (verb === 'deleted' || wanted === 0))
    return verb !== 'deleted' && entry.state === 'ok'
      ? { kind: 'succeeded', workloads: [workload] }
      : { kind: 'terminating', objects: [workload] }
  if (object?.kind === 'Job') return { kind: 'jobProgress', ...jobCountsOf(object as Job) }
  if (workload.kind === 'Job' && wanted > ready) return { kind: 'startsPod', workload }
  // Until its controller has seen the new template, the diagnosis may count the wrong pods as old.
  const isUnseen =
    (object as Deployment)?.status?.observedGeneration !== object?.metadata.generation
  if (isRollout(entry) && (isUnseen || (old === undefined && entry.cause?.type === 'reconciling')))
    return { kind: 'newTemplate', workload }
  if (wanted > 0 && ready - (old ?? 0) <= wanted && (old || (isRollout(entry) && old === 0)))
    return { kind: 'replacing', workload, fresh: ready - old, wanted }
  if (workload.kind === 'CronJob') return { kind: 'startsPod', workload }
  if (wanted === 0 && verb === 'created') return { kind: 'noPodsYet', workload }
  if (ready > wanted && !changes.has(entry.id)) return { kind: 'surplus', workload }
  if (ready > wanted || wanted === 0) return { kind: 'asksFor', workload, wanted }
  return { kind: 'readyOf', workload, ready, wanted, reported: reportedReady }
}
