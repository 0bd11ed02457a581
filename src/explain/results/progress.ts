// Words how far an open action has come.

import type { Job } from '../../api/generated/batch-v1'
import { isAlarm } from '../../lab/diagnosis/alarms'
import { traitsOf } from '../../lab/diagnosis/causes'
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { leadText, longText, problemsOf } from '../../lab/diagnosis/text'
import { formatCount, pluralize } from '../../lab/explanations/words'
import { type Micros, seconds } from '../../sim/time'
import { helmAction } from '../stories/helm-steps'
import type { ActionGroup } from './action-group'
import { jobText } from './change-outcomes'
import { isRolloutVerb } from './changes'
import { titles } from './inputs-text'

/** Pulls are named once an action has taken this long. */
const pullTimeMin = seconds(5)

/** Returns the workloads whose pods the action has changed. */
export function workloadsOf(group: ActionGroup, diagnosis: Diagnosis): readonly Entry[] {
  const problems = new Set(group.problemsIn(diagnosis))
  const isAsked = (id: string) => /^(created|scaled)$/.test(group.changes.get(id)?.verb ?? '')
  return diagnosis.entries.filter(
    (one) => one.counts && (group.touched.has(one.id) || problems.has(one) || isAsked(one.id)),
  )
}

/** Keeps naming a namespace's deletion and Helm's work, whose pods alone would read as a start. */
export function progressOf(
  group: ActionGroup,
  diagnosis: Diagnosis,
  now: Micros,
): readonly string[] {
  const ending = group
    .changesBy('deleted')
    .filter(({ object, isGone }) => object.kind === 'Namespace' && !isGone)
  if (ending.length > 0) return [`${titles(ending)} ${pluralize(ending.length, 'is')} Terminating.`]
  const progress = podProgress(group, diagnosis, now)
  return group.release ? [`Helm ${helmAction(group.release)}.`, ...progress] : progress
}

/** Counts what is ready, and names the wait that holds up the rest. */
function podProgress(group: ActionGroup, diagnosis: Diagnosis, now: Micros): readonly string[] {
  const problems = problemsOf({ entries: group.problemsIn(diagnosis) })
  const workloads = workloadsOf(group, diagnosis)
  const isSlow = ({ type, cause }: Entry) => {
    if (type === 'autoscaler') return workloads.every(({ state }) => state === 'ok')
    // Rules lag for a moment after every change, and for much longer after an outage of the API.
    if (type === 'service' || type === 'dns')
      return cause?.type === 'lateRules' && group.incident?.hit.has('control-plane')
    return !traitsOf(cause).isBrief
  }
  // The wait that ends last holds up the action, and keeps the line the same for longest.
  const [last] = problems
    .filter((one) => !isAlarm(one) && isSlow(one))
    .sort((a, b) => (b.wait?.until ?? 0) - (a.wait?.until ?? 0))
  // A returning kubelet reports its pods before its Node, and their cards wait for both.
  const isAhead =
    problems.some(({ cause }) => cause?.type === 'joining') &&
    workloads.every(({ state }) => state === 'ok')
  const count = workloads[0] && !isAhead ? [countText(group, workloads)] : []
  const isPulling = problems.some(({ wait }) => wait?.type === 'pull')
  if (isPulling && now > group.from + pullTimeMin)
    return [...count, 'The kubelets are pulling images.']
  if (!last) return count
  if (last.cause?.type === 'rescaling')
    return [
      `The autoscaler waits${last.cause.to < last.cause.from ? ', in case the load returns' : ''}. ${longText(last, now)}`,
      ...count,
    ]
  const isNamed = last.type === 'service' || (workloads.length === 1 && workloads[0] === last)
  // Beside ready pods, the container's name alone would read as one of theirs.
  const text = longText(last, now).replace(/^Container/, (word) =>
    last.counts?.ready ? 'In an unready pod, container' : word,
  )
  return [...count, `${isNamed ? '' : leadText(last)} ${text}`.trim()]
}

function countText({ changes, incident }: ActionGroup, workloads: readonly Entry[]): string {
  const isRollout = ({ id }: Entry) => isRolloutVerb(changes.get(id)?.verb)
  const [entry] = workloads as [Entry]
  if (workloads.length > 1) {
    const count = workloads.filter(({ state }) => state === 'ok').length
    const state = workloads.some(isRollout) ? 'up to date' : 'ready'
    const isAsked = !incident && workloads.every(({ id }) => changes.has(id))
    return `${count} of ${workloads.length} ${isAsked ? '' : 'affected '}workloads ${pluralize(count, 'is')} ${state}.`
  }
  const { wanted = 0, ready = 0, old, reportedReady } = entry.counts ?? {}
  const name = entry.object?.name
  if (entry.wait?.type === 'schedule') return `CronJob ${name} waits for its schedule.`
  const { object, verb } = changes.get(entry.id) ?? {}
  if (object?.kind === 'Pod' && verb === 'deleted') return `Pod ${name} is Terminating.`
  if (object?.kind === 'Job') return jobText(object as Job)
  if (entry.object?.kind.endsWith('Job')) return `${entry.object.kind} ${name} is starting a pod.`
  // Until its controller has seen the new template, the diagnosis counts no pod as old.
  if (isRollout(entry) && old === undefined && entry.cause?.type === 'reconciling')
    return `${name} has another pod template now.`
  if (old || (isRollout(entry) && old === 0)) {
    const fresh = ready - old
    return `${name} is replacing its pods. ${fresh} of ${formatCount(wanted, 'new pod')} ${pluralize(wanted === 1 ? 1 : fresh, 'is')} ready.`
  }
  if (wanted === 0 && verb === 'created') return `${name} has no pods yet.`
  if (ready > wanted && !changes.has(entry.id)) return `${name} has more pods than it asks for.`
  if (ready > wanted || wanted === 0) return `${name} now asks for ${formatCount(wanted, 'pod')}.`
  const belief = reportedReady === undefined ? '' : `, and the API still reports ${reportedReady}`
  return `${name} has ${ready} of ${formatCount(wanted, 'pod')} ready${belief}.`
}
