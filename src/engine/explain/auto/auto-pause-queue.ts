// Combines similar decisions, such as several pod bindings, into auto-pauses, and queues those until they are shown.

import { refusalOf, writeOf } from '../../client/causes'
import type { AutoPause } from '../../lab/explanations/auto'
import type { Place } from '../../lab/explanations/story'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, seconds } from '../../sim/time'
import { assert } from '../../std/assert'
import { actorPlace, actorTitle, processPlace } from '../stories/actors'
import { shorten, shortenVolumeNames } from '../stories/names'
import { etcdOf, momentOf, objectPlace } from '../stories/rows'
import type { Topology } from '../stories/topology'
import { decisionOf, type ShownDecision, userDecisionsOf } from './decisions'
import { type ActionWatcher, type PacedAction, podKey } from './user-actions'

/** An action that changes more pods than this gets no auto-pauses. */
export const changedPodsMax = 30
/** With the time between them, this many auto-pauses take about 15 s. */
export const autoPausesPerActionMax = 15
/** How many rounds of a rollout or a loop get auto-pauses. */
const roundsMax = 3
/** Similar decisions that are closer together than this belong to one round of a rollout or a loop. */
const roundIntervalMin = millis(500)
/** How long an auto-pause waits for a burst's next write. `gatherMax` limits its wait for other pods to start. */
export const burstWindow = millis(50)
const gatherMax = seconds(1)
const placesMax = 6
const textLengthMax = 80

/** An auto-pause that has yet to be shown. Times are virtual. */
export interface PendingAutoPause {
  readonly autoPause: AutoPause
  /** When the stage shows all of the auto-pause's steps so far. */
  readonly visibleAt: Micros
  /** The time until which more similar decisions are expected. Undefined if the auto-pause is complete. */
  readonly gathersUntil?: Micros | undefined
  /** True if the actor has more writes of this burst to make, so the auto-pause waits even if others are queued. */
  readonly isMidSync?: boolean
  readonly isRepeat?: boolean
}

interface Entry extends PendingAutoPause {
  readonly key: string
  readonly action: PacedAction
  readonly first: CauseStep
  readonly decision: ShownDecision
  readonly count: number
  readonly binds: readonly CauseStep[]
}

export interface AutoPauseSources {
  readonly actions: ActionWatcher
  readonly topology: Topology
  /** Returns the other machines whose etcd members can vote for this step's, or have voted for it. */
  votersOf(step: CauseStep): readonly string[]
}

export class AutoPauseQueue {
  readonly #sources: AutoPauseSources
  #entries: Entry[] = []

  constructor(sources: AutoPauseSources) {
    this.#sources = sources
  }

  /** The pending auto-pauses, oldest first. */
  get pending(): readonly PendingAutoPause[] {
    return this.#entries
  }

  /** Removes the first auto-pause, and returns it. */
  shift(now: Micros): AutoPause {
    const [first, ...later] = this.#entries
    assert(first, 'no auto-pause is pending')
    this.#entries = later
    // The stage delays placing only the pods that were just bound. Earlier ones are already drawn on their workers.
    const binds = later.flatMap(({ binds }) => binds).filter(({ time }) => now - time < burstWindow)
    return { ...first.autoPause, unplaced: binds.map(podKey) }
  }

  clear(): void {
    if (this.#entries.length > 0) this.#entries = []
  }

  /** Reads the newest step, which follows from `action`. */
  read(step: CauseStep, action: PacedAction): void {
    // Ignore a refusal during an Apply, whose later objects often fix it. If they don't, the retry gets an auto-pause.
    if (action.isSilent || (refusalOf(step) && step.action?.isWriting(step.time))) return
    if (action.size > changedPodsMax) {
      this.#entries = this.#entries.filter((entry) => entry.action !== action)
    } else if (step.actor === 'user') {
      const [accepted, stored] = userDecisionsOf(step) ?? []
      if (accepted) this.#add(step, action, accepted)
      if (stored) this.#add(step, action, stored)
    } else if (step.verb !== 'exit' || !this.#sources.actions.isStopping(step)) {
      const decision = decisionOf(step)
      if (decision) this.#add(step, action, decision)
    }
  }

  #add(step: CauseStep, action: PacedAction, decision: ShownDecision): void {
    const key = `${step.actor} ${decision.topic}`
    const index = this.#entries.findIndex((entry) => entry.key === key && entry.action === action)
    const old = this.#entries[index]
    if (old) {
      this.#entries[index] = this.#gather(old, step, decision)
      return
    }
    const subject = (decision.source?.object ?? step.object)?.name ?? ''
    const { subject: firstSubject, times: rounds = [] } = action.rounds.get(key) ?? {}
    const isNewRound =
      decision.repeats &&
      subject === firstSubject &&
      step.time - (rounds.at(-1) ?? 0) >= roundIntervalMin
    const isAllowed = rounds.length === 0 || (isNewRound && rounds.length < roundsMax)
    if (!isAllowed || action.autoPauseCount >= autoPausesPerActionMax) return
    action.rounds.set(key, { subject, times: [...rounds, step.time] })
    action.autoPauseCount++
    const autoPause = { ...this.#autoPauseOf(step, decision), actors: [], targets: [], routes: [] }
    const entry = { key, action, first: step, decision, count: 0, autoPause, visibleAt: step.time }
    const isRepeat = rounds.length > 0
    this.#entries.push(this.#gather({ ...entry, isRepeat, binds: [] }, step, decision))
  }

  /** Returns a copy of the queue entry that includes one more step. */
  #gather(entry: Entry, step: CauseStep, decision: ShownDecision): Entry {
    const { first, autoPause } = entry
    const count = entry.count + (decision.count ?? 1)
    const added = this.#autoPauseOf(step, decision)
    const actors = merge(autoPause.actors, added.actors)
    const targets = merge(autoPause.targets, added.targets)
    const lostCount = decision.followsLoss && !entry.isRepeat ? entry.action.pods.lost : 0
    const isMidSync =
      count < Math.max(first.decision?.count ?? 0, lostCount) && step.actor !== 'user'
    const { awaits } = decision
    const window = isMidSync || awaits === 'unscheduled' ? burstWindow : gatherMax
    const expectsMore = isMidSync || (awaits && this.#sources.actions.hasPods(entry.action, awaits))
    return {
      ...entry,
      count,
      binds: step.verb === 'bind' ? [...entry.binds, step] : [],
      isMidSync,
      visibleAt: momentOf(step, this.#sources.topology),
      gathersUntil: expectsMore ? Math.min(step.time + window, first.time + gatherMax) : undefined,
      autoPause: {
        ...autoPause,
        actor: actors.length > 1 && step.actor === 'kubelet' ? 'Kubelets' : autoPause.actor,
        text: shorten(
          shortenVolumeNames(entry.decision.text(count, targets.length)),
          textLengthMax,
        ),
        actors,
        targets,
        routes: merge(autoPause.routes, added.routes),
      },
    }
  }

  #autoPauseOf(step: CauseStep, decision: ShownDecision): AutoPause {
    const [from, ...routes] = this.#waysOf(step, decision)
    const isUser = step.actor === 'user'
    const component = from.type === 'component' ? from.component : step.actor
    const marksObject = step.verb === 'bind' || (isUser && component !== 'etcd')
    return {
      step: step.id,
      component,
      actor: actorTitle(isUser ? component : step.actor),
      text: '',
      actors: [from],
      targets: marksObject ? [objectPlace(step.object!)] : this.#ends(routes, from),
      routes,
      source: decision.source,
    }
  }

  #ends(routes: AutoPause['routes'], actor: Place): readonly Place[] {
    return routes.flatMap((route) => route.at(-1) ?? []).filter((end) => end !== actor)
  }

  /** Returns where the actor is on the stage, followed by the routes along which the step's messages are animated. */
  #waysOf(step: CauseStep, decision: ShownDecision): readonly [Place, ...(readonly Place[])[]] {
    const { topology, votersOf } = this.#sources
    const write = writeOf(step)
    const apiServer = (write ?? refusalOf(step))?.apiServer
    const server = apiServer === undefined ? [] : [processPlace(apiServer, 'kube-apiserver')]
    const actor = actorPlace(step, topology)
    if (step.actor === 'etcd') {
      const voters = votersOf(step).map((machine) => processPlace(machine, 'etcd'))
      return [actor, ...voters.map((one) => (step.verb === 'elect' ? [one, actor] : [actor, one]))]
    }
    if (write && step.actor === 'user') {
      const [accepting = actor] = server
      const { balancer } = topology
      const via: Place[] = balancer ? [{ type: 'machine', machine: balancer }] : []
      if (decision.topic !== 'store') return [accepting, [actor, ...via, accepting]]
      const { leader, confirmedBy } = write.commit
      const member = leader ? processPlace(leader, 'etcd') : etcdOf(write, topology)
      const followers = confirmedBy.filter((machine) => machine !== leader)
      const copies = followers.map((machine) => [accepting, member, processPlace(machine, 'etcd')])
      return [member, ...(copies.length > 0 ? copies : [[accepting, member]])]
    }
    const target = decision.target ?? step.object
    const isDrawn = target && target.kind !== 'Lease' && target.name !== ''
    return [actor, [actor, ...server, ...(isDrawn ? [objectPlace(target)] : [])]]
  }
}

/** Appends the new items, up to `placesMax`. */
function merge<T>(known: readonly T[], added: readonly T[]): readonly T[] {
  const ids = new Set(known.map((item) => JSON.stringify(item)))
  return [...known, ...added.filter((item) => !ids.has(JSON.stringify(item)))].slice(0, placesMax)
}
