import type { Pod } from '../../../api/generated/core-v1'
import { durationText, microsOf } from '../../base/time'
import { formatCount } from '../../base/words'
import { subjectOf } from '../../session/object-path'
import { shareStructure } from '../../session/structural-sharing'
import type { Change } from '../../session/table'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import type { Narrator } from './narrator'
import { type Trouble, troubleOf, worstTrouble } from './pod-trouble'
import { readyTime } from './ready-pods'
import { type Workload, type WorkloadProgress, workloadProgress } from './workload-progress'
import { doneText, progressText, troubleText, type WorkloadCause } from './workload-text'

/** The period from a change or a problem until the workload has settled again. */
interface Episode {
  readonly topic: string
  readonly since: number
  readonly cause: WorkloadCause
  /** The kind of pod problem last reported in this episode. Undefined if there was none. */
  readonly trouble?: Trouble['kind']
}

interface WorkloadHistory {
  readonly episode?: Episode
  /**
   * The workload's previous pod templates. A change back to one of them is reported as a rollback.
   */
  readonly pastTemplates: readonly unknown[]
}

const PAST_TEMPLATES_MAX = 10
/**
 * How long all pods must stay ready after crashes or OOM kills before the workload counts as
 * recovered, in microseconds.
 */
const RECOVERY_PERIOD = 30_000_000

/**
 * Narrates Deployments, StatefulSets and DaemonSets: creation, scaling, rollouts, pod problems and
 * deletion.
 */
export class WorkloadNarrator implements Narrator {
  readonly #histories = new Map<string, WorkloadHistory>()

  narrate(changes: TableChanges, context: ActivityContext): readonly Caption[] {
    const captions: Caption[] = []
    for (const kind of ['deployments', 'statefulSets', 'daemonSets'] as const) {
      for (const change of changes[kind] as readonly Change<Workload>[]) {
        captions.push(...this.#trackChange(change, context))
      }
    }
    for (const { now } of changes.pods) if (now) this.#trackPodTrouble(now, context)
    for (const [id, { episode }] of this.#histories) {
      const workload = episode && workloadOf(id, context)
      if (workload)
        captions.push(...this.#episodeCaptions(id, episode, workloadProgress(workload), context))
    }
    return captions
  }

  #trackChange({ before, now }: Change<Workload>, context: ActivityContext): readonly Caption[] {
    const workload = (now ?? before) as Workload
    const { id } = workloadProgress(workload)
    if (!now) {
      this.#histories.delete(id)
      return [deletedCaption(workload, context)]
    }
    const history = this.#histories.get(id)
    const cause = before
      ? causeOf(before, now, history?.pastTemplates ?? [])
      : ({ kind: 'created' } as const)
    if (!cause) {
      if (!history) this.#histories.set(id, { pastTemplates: [] })
      return []
    }
    const open = history?.episode
    // If a workload is scaled again before it has settled, one caption covers both changes, from
    // the first replica count to the last.
    const from =
      cause.kind === 'scaled' && open?.cause.kind === 'scaled' ? open.cause.from : undefined
    const continuesEpisode =
      open && (from !== undefined || (cause.kind === 'scaled' && open.cause.kind !== 'trouble'))
    const pastTemplates =
      before && cause.kind !== 'scaled' && cause.kind !== 'nodes'
        ? [...(history?.pastTemplates ?? []), before.spec.template].slice(-PAST_TEMPLATES_MAX)
        : (history?.pastTemplates ?? [])
    const episode = continuesEpisode
      ? open
      : { topic: `${id} ${context.now}`, since: context.now, cause }
    this.#histories.set(id, { pastTemplates, episode })
    return []
  }

  /**
   * Starts tracking a settled workload again when one of its pods has a problem or is unscheduled.
   */
  #trackPodTrouble(pod: Pod, context: ActivityContext): void {
    const id = context.workloadOf(pod)
    const history = id === undefined ? undefined : this.#histories.get(id)
    if (!id || !history || history.episode) return
    if (!troubleOf(pod, context) && pod.spec?.nodeName) return
    const episode: Episode = {
      topic: `${id} ${context.now}`,
      since: context.now,
      cause: { kind: 'trouble' },
    }
    this.#histories.set(id, { ...history, episode })
  }

  #episodeCaptions(
    id: string,
    episode: Episode,
    progress: WorkloadProgress,
    context: ActivityContext,
  ): readonly Caption[] {
    const pods = context.podsOf(id)
    const { topic, since, cause } = episode
    const { namespace, isSettled } = progress
    const subjects = [subjectOf(workloadOf(id, context) as Workload)]
    const base = { topic, time: since, subjects, namespace }
    if (cause.kind !== 'trouble') context.markBusy(id)
    if (isSettled) return this.#end(id, { base, episode, progress, pods }, context)
    const worst = worstTrouble(pods, context)
    const late = progress.exceededDeadline === undefined ? [] : [deadlineCaption(base, progress)]
    const failures = [...late, ...rejectionCaptions(base, progress, context)]
    if (worst) {
      this.#histories.set(id, {
        ...this.#histories.get(id)!,
        episode: { ...episode, trouble: worst.trouble.kind },
      })
      const { ahead, kind } = worst.trouble
      const text = troubleText(worst, { progress, pods, cause })
      const all = [...subjects, ...worst.pods.slice(0, 20).map(subjectOf)]
      const overrides = { topic: `${topic} ${kind}`, subjects: all, text, ahead } as const
      return [
        { ...base, ...overrides, tone: 'bad', reason: TROUBLE_REASONS[kind], mark: 'failure' },
        ...failures,
      ]
    }
    // Once a pod problem was reported, show no progress caption until the workload has settled,
    // because the problem may recur.
    const text = episode.trouble ? undefined : progressText(cause, progress)
    if (!text) return failures
    return [{ ...base, tone: 'plain', reason: 'Rollout', text, interim: true }, ...failures]
  }

  /** Ends the episode of a workload that has settled, and returns its final caption. */
  #end(
    id: string,
    { base, episode, progress, pods }: SettledEpisode,
    context: ActivityContext,
  ): readonly Caption[] {
    const { cause, since, trouble } = episode
    const ready = readyTime(pods, context)
    // A crash-looping container is briefly ready after each restart, so wait before reporting a
    // recovery.
    const isStable = context.now - ready > RECOVERY_PERIOD
    if ((trouble === 'crash' || trouble === 'memory') && !isStable) return []
    this.#histories.set(id, { pastTemplates: this.#histories.get(id)?.pastTemplates ?? [] })
    const text =
      cause.kind === 'trouble' && !trouble
        ? undefined
        : doneText(cause, progress, createdSince(pods, since, context))
    if (!text) return []
    const time = Math.max(since, ready)
    return [
      { ...base, time, tone: 'good', reason: DONE_REASONS[cause.kind], text, mark: 'rollout' },
    ]
  }
}

interface SettledEpisode {
  readonly base: Pick<Caption, 'topic' | 'time' | 'subjects' | 'namespace'>
  readonly episode: Episode
  readonly progress: WorkloadProgress
  readonly pods: readonly Pod[]
}

/**
 * Returns the caption for ProgressDeadlineExceeded. The Deployment controller only reports this
 * condition, and continues the rollout.
 */
function deadlineCaption(
  base: SettledEpisode['base'],
  { name, exceededDeadline = 0 }: WorkloadProgress,
): Caption {
  const text = `${name} has made no progress for ${durationText(exceededDeadline * 1_000_000)}, so its rollout counts as failed.`
  const overrides = {
    topic: `${base.topic} late`,
    time: base.time + exceededDeadline * 1_000_000,
    text,
  }
  return { ...base, ...overrides, tone: 'bad', reason: 'Stuck', mark: 'failure' }
}

/**
 * Returns a caption if the API server forbids the workload's new pods, because of a quota or
 * Kubarium's pod limit.
 */
function rejectionCaptions(
  base: SettledEpisode['base'],
  progress: WorkloadProgress,
  context: ActivityContext,
): Caption[] {
  const { name, rejection } = progress
  if (!rejection) return []
  const text = `${name} can't create more pods: ${rejection.message}.`
  const time = Math.max(base.time, context.timeOf(rejection.since))
  const topic = `${base.topic} refused`
  return [{ ...base, topic, time, text, tone: 'bad', reason: 'FailedCreate', mark: 'failure' }]
}

const DONE_REASONS: { readonly [kind in WorkloadCause['kind']]: string } = {
  created: 'Ready',
  updated: 'Updated',
  restarted: 'Restarted',
  'rolled-back': 'Rolled back',
  trouble: 'Recovered',
  scaled: 'Scaled',
  nodes: 'Scaled',
}

export const TROUBLE_REASONS: { readonly [kind in Trouble['kind']]: string } = {
  image: 'Image missing',
  config: 'Config missing',
  program: 'Program missing',
  memory: 'OOMKilled',
  crash: 'Crashing',
  pending: 'Pending',
  unready: 'Not ready',
}

function workloadOf(id: string, { tables }: ActivityContext): Workload | undefined {
  const [kind, key = ''] = id.split(' ')
  if (kind === 'Deployment') return tables.deployments.get(key)
  if (kind === 'StatefulSet') return tables.statefulSets.get(key)
  return kind === 'DaemonSet' ? tables.daemonSets.get(key) : undefined
}

/**
 * Classifies a change of a workload. Undefined if neither its template nor its desired pod count
 * changed.
 */
function causeOf(
  before: Workload,
  now: Workload,
  pastTemplates: readonly unknown[],
): WorkloadCause | undefined {
  const [was, is] = [workloadProgress(before), workloadProgress(now)]
  if (before.metadata.generation !== now.metadata.generation) {
    const { template } = is
    if (!isEqual(was.template, template)) {
      if (pastTemplates.some((old) => isEqual(old, template))) return { kind: 'rolled-back' }
      const isRestart = isEqual(was.template.spec, template.spec)
      return { kind: isRestart ? 'restarted' : 'updated' }
    }
  }
  if (was.desired === is.desired) return undefined
  return { kind: is.kind === 'DaemonSet' ? 'nodes' : 'scaled', from: was.desired }
}

function isEqual(a: unknown, b: unknown): boolean {
  return shareStructure(a, b) === a
}

function createdSince(
  pods: readonly Pod[],
  since: number,
  { lab }: ActivityContext,
): readonly Pod[] {
  return pods.filter(({ metadata }) => {
    return (microsOf(metadata.creationTimestamp, lab.epochMs) ?? 0) >= since - 5_000_000
  })
}

function deletedCaption(workload: Workload, context: ActivityContext): Caption {
  const { kind, name, namespace = '', total: count } = workloadProgress(workload)
  const namespaceObject = context.tables.namespaces.get(namespace)
  const isNamespaceDeleted =
    !namespaceObject || namespaceObject.metadata.deletionTimestamp !== undefined
  const pods =
    count === 0
      ? ''
      : `, so ${count === 1 ? 'its pod stops' : `its ${formatCount(count, 'pod')} stop`}`
  return {
    topic: `deleted ${workload.metadata.uid}`,
    time: context.now,
    tone: 'plain',
    reason: 'Deleted',
    namespace,
    subjects: [],
    text: isNamespaceDeleted
      ? `Namespace ${namespace} was deleted, so ${kind} ${name} was deleted with it.`
      : `${kind} ${name} was deleted${pods}.`,
  }
}
