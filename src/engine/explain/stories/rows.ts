// The rows of the Explain panel while they are being built. Each row collects similar steps into one sentence.

import { refusalOf, type Write, writeOf } from '../../client/causes'
import type { LabCommand } from '../../lab/commands/commands'
import type { Place, StoryRow } from '../../lab/explanations/story'
import { formatCount } from '../../lab/explanations/words'
import type { CauseStep, StepObject } from '../../sim/causes'
import { syncLatencyMicros } from '../../sim/disk'
import type { Micros } from '../../sim/time'
import { actorPlace, actorTitle, processPlace } from './actors'
import { extensionEffects } from './admission-items'
import { type Clause, predicateOf } from './clause'
import { writtenRevision } from './helm-steps'
import { countOf, labelOf, shortenPodNames, shortenVolumeNames } from './names'
import { reconciledObject } from './reconciled-object'
import type { Topology } from './topology'

/** How many link latencies a committed write takes to reach the caches of all API servers. */
const deliveryLatencies = 3

/** A row of Explain into which further similar steps can be merged, such as the creations of three pods. */
export interface FoldedRow {
  /** The time of the latest step. */
  readonly lastTime: Micros
  /** See `StoryRow.moment`. */
  readonly moment: Micros
  has(subject: string): boolean
  add(step: CauseStep, clause: Clause): void
  toStoryRow(): StoryRow
}

export function momentOf(step: CauseStep, { latencyMicros }: Topology): Micros {
  if (!writeOf(step)) return step.time
  // Controllers write in bursts, so an etcd follower is often still syncing the next entry to disk when it learns of
  // the commit. The user's write gets no such delay, because the stage would then show a controller's reaction too.
  const sync = step.actor === 'user' ? 0 : syncLatencyMicros
  return step.time + deliveryLatencies * latencyMicros + sync
}

/** A row for any step except an API write by the user, which has a `UserWriteRow`. */
export class StepRow implements FoldedRow {
  readonly moment: Micros
  lastTime: Micros
  readonly #first: CauseStep
  readonly #topology: Topology
  /** The step whose text the row shows, and its clause. The row's other steps are only counted. */
  #lead: readonly [CauseStep, Clause]
  readonly #subjects = new Set<string>()
  /** The number of objects in this row for which the actor observed the same as in the row's first step. */
  #alike = 0
  /** How many further steps concerned the object that the sentence names, as in "This happened 2 more times". */
  #repeats = 0
  #count = 0

  constructor(step: CauseStep, clause: Clause, topology: Topology) {
    this.#first = step
    this.#lead = [step, clause]
    this.#topology = topology
    this.moment = momentOf(step, topology)
    this.lastTime = step.time
    this.add(step, clause)
  }

  has(subject: string): boolean {
    return this.#subjects.has(subject)
  }

  add(step: CauseStep, clause: Clause): void {
    const [lead, { subjects }] = this.#lead
    const isNamed = clause.subjects[0] === subjects[0]
    const canRepeat = clause.kind === 'Pod' || clause.isRetried || step.pod
    if (this.#count > 0 && isNamed && canRepeat) this.#repeats++
    const known = this.#subjects.size
    for (const subject of clause.subjects) this.#subjects.add(subject)
    const isAlike = clause.omitsDecision || step.decision?.saw === lead.decision?.saw
    if (isAlike) this.#alike += this.#subjects.size - known
    // If kube-proxy syncs again on the same machine, the row shows that sync, which has the current endpoint count.
    if (step.verb === 'syncRules' && step.machine === lead.machine) this.#lead = [step, clause]
    this.#count++
    this.lastTime = step.time
  }

  toStoryRow(): StoryRow {
    const { id, time, actor } = this.#first
    const [lead] = this.#lead
    return {
      key: `${id}`,
      step: id,
      time,
      moment: this.moment,
      actor: writtenRevision(lead) ? 'Helm' : actorTitle(actor),
      text: shortenVolumeNames(this.#text()),
      count: this.#count,
      from: actorPlace(lead, this.#topology),
      to: targetOf(lead, this.#topology),
      object: lead.object?.name === '' ? undefined : lead.object,
      reconciled: reconciledObject(lead),
      ...(refusalOf(lead) && { isRefused: true }),
    }
  }

  #text(): string {
    const [step, clause] = this.#lead
    const { kind, subjects, text, plural, partial, addition, omitsDecision } = clause
    const total = step.decision?.count
    // Two reconciles can each find "1 pod missing" and share this row, which must not then claim 2 of 1.
    const named = plural ? Math.min(this.#alike, total ?? this.#alike) : subjects.length
    let action = plural && named > subjects.length ? plural(countOf(named, kind)) : text
    if (partial && total !== undefined && named < total) action = partial(named, total)
    const sentences = [predicateOf(clause, omitsDecision ? action : withDecision(step, action))]
    const admission = writeOf(step)?.trace?.admission ?? []
    for (const effect of extensionEffects(admission)) sentences.push(effect.replace(/\.$/, ''))
    if (this.#repeats > 0) {
      sentences.push(`This happened ${formatCount(this.#repeats, 'more time')}`)
    }
    const others = this.#subjects.size - named
    if (others > 0) {
      const counted = countOf(others, kind, 'more')
      const preposition = kind === 'Node' && step.verb === 'syncRules' ? 'on' : 'for'
      sentences.push(addition?.(counted) ?? `The same happened ${preposition} ${counted}`)
    }
    return sentences
      .map((sentence) => (/[.?!…]”$/.test(sentence) ? sentence : `${sentence}.`))
      .join(' ')
  }
}

/** Puts what the actor observed in front of what it did. */
function withDecision({ actor, verb, decision }: CauseStep, action: string): string {
  // An API server that writes during a request inherits the client's decision, which isn't its own.
  if (!decision || (actor === 'kube-apiserver' && verb !== 'processExit')) return action
  // A script's reasons are unknown, so its sentence claims none.
  if (decision.reconciled) return `reconciled ${labelOf(decision.reconciled)} and ${action}`
  return `${shortenPodNames(decision.saw)}, so it ${action}`
}

/** Returns where the stage's arrow for a step ends. A write points to the API server, and not to the written object. */
function targetOf(step: CauseStep, topology: Topology): Place {
  const { actor, verb, machine, object } = step
  const write = writeOf(step)
  if (write) {
    const isOwnWrite = actor === 'kube-apiserver'
    return isOwnWrite ? etcdOf(write, topology) : processPlace(write.apiServer, 'kube-apiserver')
  }
  const refusal = refusalOf(step)
  if (refusal) return processPlace(refusal.apiServer, 'kube-apiserver')
  if (verb === 'pull' || verb === 'pullFailed') return processPlace(machine, 'runtime')
  const command = actor === 'user' ? (step.detail as LabCommand | undefined) : undefined
  if (command?.type === 'crashProcess') return processPlace(machine, command.process)
  return object ? objectPlace(object) : actorPlace(step, topology)
}

export function objectPlace(object: StepObject): Place {
  if (object.kind === 'Machine') return processPlace(object.name, 'kube-apiserver')
  return object.kind === 'Node'
    ? { type: 'machine', machine: object.name }
    : { type: 'object', object }
}

/** Returns the etcd member that received a write if the topology determines it, or else the leader. */
export function etcdOf({ apiServer, commit }: Write, { isEtcdStacked }: Topology): Place {
  return processPlace(isEtcdStacked ? apiServer : commit.leader, 'etcd')
}
