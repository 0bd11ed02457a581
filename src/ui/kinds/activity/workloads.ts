import type { Pod } from '../../../api/generated/core-v1'
import { durationText, microsOf } from '../../base/time'
import { counted } from '../../base/words'
import { subjectOf } from '../../session/object-path'
import { shareStructure } from '../../session/share'
import type { Change } from '../../session/table'
import type { ActivityContext, TableChanges } from './facts'
import { type Trouble, troubleOf, worstTrouble } from './pod-trouble'
import { readyTime } from './ready-pods'
import type { Teller } from './teller'
import type { Telling } from './telling'
import { type Standing, standingOf, type Workload } from './workload-standing'
import { type Cause, doneText, progressText, troubleText } from './workload-text'

/** The period from a change or a problem until the workload has settled again. */
interface Episode {
  readonly topic: string
  readonly since: number
  readonly cause: Cause
  /** The kind of pod problem last reported in this episode. Undefined if there was none. */
  readonly trouble?: Trouble['kind']
}

interface Memory {
  readonly episode?: Episode
  /**
   * The workload's previous pod templates. A change back to one of them is reported as a rollback.
   */
  readonly past: readonly unknown[]
}

const PAST_MAX = 10
/**
 * How long all pods must stay ready after crashes or OOM kills before the workload counts as
 * recovered, in microseconds.
 */
const RECOVERED_MIN = 30_000_000

/**
 * Narrates Deployments, StatefulSets and DaemonSets: creation, scaling, rollouts, pod problems and
 * deletion.
 */
export class WorkloadTeller implements Teller {
  readonly #known = new Map<string, Memory>()

  look(changes: TableChanges, facts: ActivityContext): readonly Telling[] {
    const told: Telling[] = []
    for (const kind of ['deployments', 'statefulSets', 'daemonSets'] as const) {
      for (const change of changes[kind] as readonly Change<Workload>[]) {
        told.push(...this.#take(change, facts))
      }
    }
    for (const { now } of changes.pods) if (now) this.#notice(now, facts)
    for (const [id, { episode }] of this.#known) {
      const workload = episode && workloadOf(id, facts)
      if (workload) told.push(...this.#tell(id, episode, standingOf(workload), facts))
    }
    return told
  }

  #take({ before, now }: Change<Workload>, facts: ActivityContext): readonly Telling[] {
    const workload = (now ?? before) as Workload
    const { id } = standingOf(workload)
    if (!now) {
      this.#known.delete(id)
      return [deletedTelling(workload, facts)]
    }
    const known = this.#known.get(id)
    const cause = before ? causeOf(before, now, known?.past ?? []) : ({ kind: 'created' } as const)
    if (!cause) {
      if (!known) this.#known.set(id, { past: [] })
      return []
    }
    const open = known?.episode
    // Scaling again before the workload has settled continues the episode, so that one caption goes
    // from the first replica count to the last.
    const from =
      cause.kind === 'scaled' && open?.cause.kind === 'scaled' ? open.cause.from : undefined
    const isSameWay =
      open && (from !== undefined || (cause.kind === 'scaled' && open.cause.kind !== 'trouble'))
    const past =
      before && cause.kind !== 'scaled' && cause.kind !== 'nodes'
        ? [...(known?.past ?? []), before.spec.template].slice(-PAST_MAX)
        : (known?.past ?? [])
    const episode = isSameWay ? open : { topic: `${id} ${facts.now}`, since: facts.now, cause }
    this.#known.set(id, { past, episode })
    return []
  }

  /** Starts an episode when a pod of a settled workload has a problem or is unscheduled. */
  #notice(pod: Pod, facts: ActivityContext): void {
    const id = facts.workloadOf(pod)
    const known = id === undefined ? undefined : this.#known.get(id)
    if (!id || !known || known.episode) return
    if (!troubleOf(pod, facts) && pod.spec?.nodeName) return
    const episode: Episode = {
      topic: `${id} ${facts.now}`,
      since: facts.now,
      cause: { kind: 'trouble' },
    }
    this.#known.set(id, { ...known, episode })
  }

  #tell(
    id: string,
    episode: Episode,
    standing: Standing,
    facts: ActivityContext,
  ): readonly Telling[] {
    const pods = facts.podsOf(id)
    const { topic, since, cause } = episode
    const { namespace, isSettled } = standing
    const subjects = [subjectOf(workloadOf(id, facts) as Workload)]
    const base = { topic, time: since, subjects, namespace }
    if (cause.kind !== 'trouble') facts.markBusy(id)
    if (isSettled) return this.#end(id, { base, episode, standing, pods }, facts)
    const worst = worstTrouble(pods, facts)
    const late = standing.deadline === undefined ? [] : [lateTelling(base, standing)]
    const failures = [...late, ...refusalTellings(base, standing, facts)]
    if (worst) {
      this.#known.set(id, {
        ...this.#known.get(id)!,
        episode: { ...episode, trouble: worst.trouble.kind },
      })
      const { ahead, kind } = worst.trouble
      const text = troubleText(worst, { standing, pods, cause })
      const all = [...subjects, ...worst.pods.slice(0, 20).map(subjectOf)]
      const own = { topic: `${topic} ${kind}`, subjects: all, text, ahead } as const
      return [
        { ...base, ...own, tone: 'bad', reason: TROUBLES[kind], mark: 'failure' },
        ...failures,
      ]
    }
    // A reported problem may recur, so its caption stays the latest one until the workload has
    // settled.
    const text = episode.trouble ? undefined : progressText(cause, standing)
    if (!text) return failures
    return [{ ...base, tone: 'plain', reason: 'Rollout', text, interim: true }, ...failures]
  }

  /** Ends the episode of a workload that has settled, and returns its final caption. */
  #end(
    id: string,
    { base, episode, standing, pods }: Ending,
    facts: ActivityContext,
  ): readonly Telling[] {
    const { cause, since, trouble } = episode
    const ready = readyTime(pods, facts)
    // A crash-looping container is briefly ready after each restart, so wait before reporting a
    // recovery.
    const isSure = facts.now - ready > RECOVERED_MIN
    if ((trouble === 'crash' || trouble === 'memory') && !isSure) return []
    this.#known.set(id, { past: this.#known.get(id)?.past ?? [] })
    const text =
      cause.kind === 'trouble' && !trouble
        ? undefined
        : doneText(cause, standing, madeSince(pods, since, facts))
    if (!text) return []
    const time = Math.max(since, ready)
    return [{ ...base, time, tone: 'good', reason: DONE[cause.kind], text, mark: 'rollout' }]
  }
}

interface Ending {
  readonly base: Pick<Telling, 'topic' | 'time' | 'subjects' | 'namespace'>
  readonly episode: Episode
  readonly standing: Standing
  readonly pods: readonly Pod[]
}

/**
 * Returns the caption for ProgressDeadlineExceeded. The Deployment controller only reports this
 * condition, and continues the rollout.
 */
function lateTelling(base: Ending['base'], { name, deadline = 0 }: Standing): Telling {
  const text = `${name} has made no progress for ${durationText(deadline * 1_000_000)}, so its rollout counts as failed.`
  const own = { topic: `${base.topic} late`, time: base.time + deadline * 1_000_000, text }
  return { ...base, ...own, tone: 'bad', reason: 'Stuck', mark: 'failure' }
}

/**
 * Returns a caption if the API server forbids the workload's new pods, because of a quota or
 * Kubarium's pod limit.
 */
function refusalTellings(
  base: Ending['base'],
  standing: Standing,
  facts: ActivityContext,
): Telling[] {
  const { name, refusal } = standing
  if (!refusal) return []
  const text = `${name} can't create more pods: ${refusal.why}.`
  const time = Math.max(base.time, facts.timeOf(refusal.since))
  const topic = `${base.topic} refused`
  return [{ ...base, topic, time, text, tone: 'bad', reason: 'FailedCreate', mark: 'failure' }]
}

const DONE: { readonly [kind in Cause['kind']]: string } = {
  created: 'Ready',
  updated: 'Updated',
  restarted: 'Restarted',
  'rolled-back': 'Rolled back',
  trouble: 'Recovered',
  scaled: 'Scaled',
  nodes: 'Scaled',
}

export const TROUBLES: { readonly [kind in Trouble['kind']]: string } = {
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
function causeOf(before: Workload, now: Workload, past: readonly unknown[]): Cause | undefined {
  const [was, is] = [standingOf(before), standingOf(now)]
  if (before.metadata.generation !== now.metadata.generation) {
    const { template } = is
    if (!isEqual(was.template, template)) {
      if (past.some((old) => isEqual(old, template))) return { kind: 'rolled-back' }
      const isRestart = isEqual(was.template.spec, template.spec)
      return { kind: isRestart ? 'restarted' : 'updated' }
    }
  }
  if (was.wanted === is.wanted) return undefined
  return { kind: is.kind === 'DaemonSet' ? 'nodes' : 'scaled', from: was.wanted }
}

function isEqual(a: unknown, b: unknown): boolean {
  return shareStructure(a, b) === a
}

function madeSince(pods: readonly Pod[], since: number, { lab }: ActivityContext): readonly Pod[] {
  return pods.filter(({ metadata }) => {
    return (microsOf(metadata.creationTimestamp, lab.epochMs) ?? 0) >= since - 5_000_000
  })
}

function deletedTelling(workload: Workload, facts: ActivityContext): Telling {
  const { kind, name, namespace = '', total: count } = standingOf(workload)
  const around = facts.tables.namespaces.get(namespace)
  const isWhole = !around || around.metadata.deletionTimestamp !== undefined
  const pods =
    count === 0 ? '' : `, so ${count === 1 ? 'its pod stops' : `its ${counted(count, 'pod')} stop`}`
  return {
    topic: `deleted ${workload.metadata.uid}`,
    time: facts.now,
    tone: 'plain',
    reason: 'Deleted',
    namespace,
    subjects: [],
    text: isWhole
      ? `Namespace ${namespace} was deleted, so ${kind} ${name} was deleted with it.`
      : `${kind} ${name} was deleted${pods}.`,
  }
}
