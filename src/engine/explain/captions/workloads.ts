import type { Deployment } from '../../api/generated/apps-v1'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { inputReasons } from '../../lab/explanations/caption'
import { durationText, formatCount } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { actorTitle } from '../stories/actors'
import { autoscalingSentences } from './autoscalers'
import type { CaptionDraft, Context } from './context'
import { hasLatestTemplate } from './latest-template'
import {
  type ActionCaption,
  about,
  beginsDeletion,
  itsPods,
  type Narrator,
  type ObjectChange,
  reportAction,
  unknownActor,
} from './narrator'
import { idOf } from './object-index'
import {
  type PodTrouble,
  troubleOf,
  troubleReasons,
  troubleText,
  watchReadiness,
} from './pod-trouble'
import {
  isWorkloadKind,
  type RollingWorkload,
  type WorkloadProgress,
  workloadProgress,
} from './workload-progress'
import {
  changeClause,
  doneText,
  isRollout,
  rolloutText,
  troubleLead,
  type WorkloadCause,
} from './workload-text'

/** The period from a change or a problem until the workload has settled again. */
interface Episode {
  readonly cause: WorkloadCause
  /** The caption that shows the progress. Undefined if the episode has none. */
  caption: number | undefined
  /** The caption of each kind of problem, with the most pods that have had it. */
  readonly reports: Map<PodTrouble['kind'], { readonly caption: number; readonly peak: number }>
  /** The keys of the pods that have each kind of problem now. */
  readonly troubled: Map<PodTrouble['kind'], Set<string>>
}

interface History {
  episode?: Episode | undefined
  /** Whether an autoscaler made the latest change. */
  isAutoscaled?: boolean
  /** The workload's earlier pod templates. A change back to one of them is a rollback. */
  pastTemplates: readonly unknown[]
  /** The nodes that the workload's pods were bound to since it last settled. */
  readonly newNodes: Set<string>
}

export const pastTemplatesMax = 10
/** The progress of a larger workload is counted once per burst of steps, instead of after each step. */
const exactProgressPodsMax = 50
/** How long a crashing container must stay ready to count as recovered. It is ready after each restart. */
export const recoveryPeriod = seconds(30)

const doneReasons: { readonly [kind in WorkloadCause['kind']]: string } = {
  created: 'Ready',
  updated: 'Updated',
  restarted: 'Restarted',
  'rolled-back': 'Rolled back',
  trouble: 'Recovered',
  scaled: 'Ready',
  nodes: 'Scaled',
}

/** Narrates Deployments, StatefulSets and DaemonSets: their changes, problems and deletion. */
export class WorkloadNarrator implements Narrator {
  readonly #context: Context
  readonly #histories = new Map<string, History>()

  constructor(context: Context) {
    this.#context = context
  }

  onWrite(change: ObjectChange): void {
    const { kind } = change
    if (kind === 'Pod') this.#trackPod(change as ObjectChange<Pod>)
    else if (isWorkloadKind(kind)) this.#trackWorkload(change as ObjectChange<RollingWorkload>)
  }

  #trackWorkload(change: ObjectChange<RollingWorkload>): void {
    const { object: workload, before, after, step } = change
    const id = idOf(workload)
    if (!after || after.metadata.deletionTimestamp) {
      this.#endEpisode(id)
      this.#histories.delete(id)
      if (beginsDeletion(change))
        this.#context.add(deletedDraft(workload, step, this.#progressOf(workload)))
      return
    }
    const history: History = this.#histories.get(id) ?? { pastTemplates: [], newNodes: new Set() }
    this.#histories.set(id, history)
    const [was, is] = [before && workloadProgress(before), this.#progressOf(after)]
    const first: WorkloadCause = change.isListed ? { kind: 'scaled', from: 0 } : { kind: 'created' }
    const cause = was ? causeOf(was, is, history.pastTemplates) : first
    if (cause && isRollout(cause)) {
      history.pastTemplates = [...history.pastTemplates, was?.template].slice(-pastTemplatesMax)
    }
    if (cause) {
      history.isAutoscaled = step.actor === 'horizontal-pod-autoscaler'
      const clause = changeClause(cause, [was, is], actorText(step))
      const manager = change.manager === undefined ? '' : ` (field manager ${change.manager})`
      const report =
        clause &&
        (history.isAutoscaled
          ? { text: autoscalingSentences(clause[1], step).join(' ') }
          : reportAction(...clause, manager))
      this.#beginEpisode(id, cause, report && this.#addChange(after, cause, report, step))
    }
    if (was) this.#narrateFailures(after, was, is)
    this.#updateEpisode(id)
  }

  /** Returns a workload's progress, with its name for captions, which includes the namespace if it is ambiguous. */
  #progressOf(workload: RollingWorkload): WorkloadProgress {
    return { ...workloadProgress(workload), name: this.#context.index.nameOf(workload) }
  }

  #addChange(
    workload: RollingWorkload,
    { kind }: WorkloadCause,
    report: ActionCaption,
    { actor }: CauseStep,
  ): number {
    const reason =
      kind === 'created' ? 'Created' : kind === 'scaled' ? inputReasons.scale : 'Changed'
    const draft = { ...about(workload), tone: 'plain', reason, ...report } as const
    return this.#context.add(
      actor === 'user' ? { ...draft, isInput: true } : { ...draft, mark: 'rollout' },
    )
  }

  #beginEpisode(id: string, cause: WorkloadCause, caption: number | undefined): Episode {
    const history = this.#histories.get(id) as History
    const open = history.episode
    // Scaling doesn't end a creation, a rollout or a problem that is in progress.
    const isScaling = cause.kind === 'scaled' || cause.kind === 'nodes'
    if (open && isScaling && (open.cause.kind !== 'scaled' || open.reports.size > 0)) {
      if (caption === undefined) return open
      this.#context.captions.revise(open.caption, { progress: undefined })
      open.caption = caption
      return open
    }
    this.#endEpisode(id)
    history.episode = { cause, caption, reports: new Map(), troubled: new Map() }
    return history.episode
  }

  /** Ends a workload's episode, and withdraws its progress and its forecasts. */
  #endEpisode(id: string): void {
    const context = this.#context
    const history = this.#histories.get(id)
    if (!history?.episode) return
    const { caption, reports } = history.episode
    context.captions.revise(caption, { progress: undefined })
    for (const report of reports.values()) {
      context.captions.revise(report.caption, { ahead: undefined })
    }
    context.clearTimer(`recovery ${id}`)
    history.episode = undefined
  }

  #trackPod({ object: pod, before, after }: ObjectChange<Pod>): void {
    const context = this.#context
    const id = context.index.workloadOf(pod) ?? ''
    const history = this.#histories.get(id)
    if (!history) return
    const node = pod.spec.nodeName
    if (node && !before?.spec.nodeName) history.newNodes.add(node)
    this.#checkPod(id, pod, after && troubleOf(after, context))
    if (!after) return
    watchReadiness(pod, context, (unready) =>
      this.#checkPod(id, unready, troubleOf(unready, context)),
    )
  }

  #checkPod(id: string, pod: Pod, trouble: PodTrouble | undefined): void {
    const context = this.#context
    const workload = context.index.get<RollingWorkload>(id)
    const open = this.#histories.get(id)?.episode
    if (!workload || !this.#histories.has(id)) return
    const key = keyOf(pod)
    for (const [kind, pods] of open?.troubled ?? []) {
      if (kind === trouble?.kind || !pods.delete(key)) continue
      context.captions.revise(open?.reports.get(kind)?.caption, { ahead: undefined })
    }
    // The problems of the pods that a rollout replaces were reported before it began.
    const isOld =
      trouble && open && isRollout(open.cause) && !hasLatestTemplate(pod, workload, context)
    if (trouble && !isOld) {
      const episode = open ?? this.#beginEpisode(id, { kind: 'trouble' }, undefined)
      const pods = episode.troubled.get(trouble.kind) ?? new Set()
      episode.troubled.set(trouble.kind, pods.add(key))
      this.#reportTrouble(workload, episode, trouble, pods.size)
    }
    if (open && (open.reports.size > 0 || isRollout(open.cause))) this.#updateEpisode(id)
  }

  #reportTrouble(
    workload: RollingWorkload,
    episode: Episode,
    trouble: PodTrouble,
    affected: number,
  ): void {
    const context = this.#context
    const { kind, ahead } = trouble
    const report = episode.reports.get(kind)
    context.captions.revise(report?.caption, { ahead })
    // A crash's reason can change, as when a corrected file has a second mistake.
    const mayDiffer = trouble.cause.type === 'crashesBecause'
    if (report && (affected < report.peak || (affected === report.peak && !mayDiffer))) return
    const serving = isRollout(episode.cause)
      ? this.#splitPods(workload).old.filter(isReady).length
      : undefined
    const lead = troubleLead({ progress: this.#progressOf(workload), affected, serving })
    const text = troubleText(lead, trouble)
    const draft = {
      tone: 'bad',
      reason: troubleReasons[kind],
      mark: 'failure',
      text,
      ahead,
    } as const
    context.captions.revise(report?.caption, { text })
    const caption = report?.caption ?? context.add({ ...about(workload), ...draft })
    episode.reports.set(kind, { caption, peak: affected })
  }

  /** Returns a workload's active pods, by whether they have its latest template. */
  #splitPods(workload: RollingWorkload): { readonly latest: Pod[]; readonly old: Pod[] } {
    const split: { latest: Pod[]; old: Pod[] } = { latest: [], old: [] }
    for (const pod of this.#context.index.podsOf(idOf(workload)).filter(isPodActive)) {
      split[hasLatestTemplate(pod, workload, this.#context) ? 'latest' : 'old'].push(pod)
    }
    return split
  }

  #narrateFailures(workload: RollingWorkload, was: WorkloadProgress, is: WorkloadProgress): void {
    const { name, exceededDeadline, rejection } = is
    const failure = { ...about(workload), tone: 'bad', mark: 'failure' } as const
    if (rejection !== undefined && was.rejection === undefined) {
      const text = `${name} can't create more pods: ${rejection}.`
      this.#context.add({ ...failure, reason: 'FailedCreate', text })
    }
    if (exceededDeadline !== undefined && was.exceededDeadline === undefined) {
      const duration = durationText(seconds(exceededDeadline))
      const text = `${name} has made no progress for ${duration}, so its rollout counts as failed.`
      this.#context.add({ ...failure, reason: 'Stuck', text })
    }
  }

  /** Revises the progress of a workload's episode, or ends the episode if the workload has settled. */
  #updateEpisode(id: string): void {
    const context = this.#context
    const episode = this.#histories.get(id)?.episode
    const workload = context.index.get<RollingWorkload>(id)
    if (!episode || !workload) return
    const progress = workloadProgress(workload)
    const isTroubled = [...episode.troubled.values()].some(({ size }) => size > 0)
    const timer = `recovery ${id}`
    if (!progress.isSettled || isTroubled) {
      context.clearTimer(timer)
      if (progress.total <= exactProgressPodsMax) this.#reviseProgress(id)
      else context.debounce(`progress ${id}`, () => this.#reviseProgress(id))
    } else if (!episode.reports.has('crash') && !episode.reports.has('memory')) this.#finish(id)
    else if (!context.hasTimer(timer))
      context.setTimer(timer, recoveryPeriod, () => this.#finish(id))
  }

  #reviseProgress(id: string): void {
    const { index, captions } = this.#context
    const episode = this.#histories.get(id)?.episode
    const workload = index.get<RollingWorkload>(id)
    if (!episode || !workload) return
    captions.revise(episode.caption, { progress: this.#progressText(workload, episode) })
  }

  /** Returns a text like `2 of 3 pods ready.` Undefined once a problem has a caption, or when scaling down. */
  #progressText(workload: RollingWorkload, episode: Episode): string | undefined {
    const { ready, desired, total, isObserved } = workloadProgress(workload)
    if (episode.reports.size > 0) return undefined
    if (!isRollout(episode.cause)) {
      return ready < desired ? `${ready} of ${formatCount(desired, 'pod')} ready.` : undefined
    }
    if ((workload as Deployment).spec.paused) return 'Its rollout is paused.'
    // The user of a real cluster may not be allowed to list the pods, or their ReplicaSets.
    const arePodsHidden = total > 0 && this.#context.index.podsOf(idOf(workload)).length === 0
    if (!isObserved || arePodsHidden) return undefined
    const { latest, old } = this.#splitPods(workload)
    const count = latest.filter(isReady).length
    return rolloutText({ ready: count, starting: latest.length - count, old: old.length })
  }

  #finish(id: string): void {
    const { episode, newNodes, isAutoscaled } = this.#histories.get(id) as History
    const { cause, reports } = episode as Episode
    const workload = this.#context.index.get(id) as RollingWorkload
    const text = doneText(cause, this.#progressOf(workload), [...newNodes].sort())
    const reason = doneReasons[cause.kind]
    const mark = reports.size > 0 ? 'recovery' : 'rollout'
    newNodes.clear()
    this.#endEpisode(id)
    // The end of an autoscaler's scaling is minor, so that the caption with its metrics remains the one on display.
    const isMinor = isAutoscaled && cause.kind === 'scaled' && reports.size === 0
    const prominence = isMinor ? { isMinor } : ({ mark } as const)
    if (text) this.#context.add({ ...about(workload), tone: 'good', reason, text, ...prominence })
  }
}

/** Returns the subject of a sentence about a step. Undefined for the user and unknown actors. */
function actorText({ actor }: CauseStep): string | undefined {
  if (actor === 'user' || actor === unknownActor) return undefined
  return actor === 'horizontal-pod-autoscaler' ? 'The autoscaler' : actorTitle(actor)
}

/** Classifies a write. Undefined if it changed neither the template nor the desired number of pods. */
export function causeOf(
  was: WorkloadProgress,
  is: WorkloadProgress,
  pastTemplates: readonly unknown[],
): WorkloadCause | undefined {
  if (!is.isObserved && !semanticEqual(was.template, is.template)) {
    if (pastTemplates.some((old) => semanticEqual(old, is.template))) return { kind: 'rolled-back' }
    const restartedAt = ({ template }: WorkloadProgress) =>
      template.metadata?.annotations?.['kubectl.kubernetes.io/restartedAt']
    const isRestart =
      restartedAt(was) !== restartedAt(is) && semanticEqual(was.template.spec, is.template.spec)
    return { kind: isRestart ? 'restarted' : 'updated' }
  }
  if (was.desired === is.desired) return undefined
  return { kind: is.kind === 'DaemonSet' ? 'nodes' : 'scaled', from: was.desired }
}

function deletedDraft(
  workload: RollingWorkload,
  { actor, pod }: CauseStep,
  progress: WorkloadProgress,
): CaptionDraft {
  const { kind, name, namespace, total } = progress
  const one = total === 1
  const pods = workload.metadata.finalizers?.includes('orphan')
    ? `, but ${itsPods(total)} ${one ? 'stays' : 'stay'}`
    : `, so ${itsPods(total)} ${one ? 'stops' : 'stop'}`
  const how = actor === 'namespace-controller' ? ' with its namespace' : pod ? ` by ${actor}` : ''
  const report = reportAction(`${kind} ${name}`, `was deleted${how}`, total === 0 ? '' : pods)
  return { tone: 'plain', reason: 'Deleted', ...report, namespace, isInput: actor === 'user' }
}
