import { writeOf } from '../../client/causes'
import type { StoryRow } from '../../lab/explanations/story'
import { followsClosely } from '../../sim/actions'
import { type CauseRecord, type CauseStep, type StepId, stepsMax } from '../../sim/causes'
import { type Micros, minutes, seconds } from '../../sim/time'
import type { Clause } from './clause'
import { writtenRevision } from './helm-steps'
import { isHiddenFrom } from './hidden-steps'
import { labelOf } from './names'
import { backOffMax, timerHorizon } from './pending-timers'
import { type FoldedRow, StepRow } from './rows'
import { describeStep } from './step-clauses'
import type { Topology } from './topology'
import { UserWriteRow, userTopicOf } from './user-write-rows'

/** The most rows that a story has. Later steps can still be merged into the existing rows. */
export const rowsMax = 200
/** A step is merged into a row other than the last only if it happens within this time after that row's latest step. */
const foldWindow = seconds(15)
/** A loop, such as a crash loop, gets new rows for this many rounds. Later rounds are only counted. */
const roundsMax = 3
/** How long a story waits for the effects of a fault, which causes no step until a Lease or a health check expires. */
const faultDetectionMax = minutes(1)

/** How a step that belongs to the story is shown. */
interface Member {
  /** The index of the step's row or, if it has none, of the latest row of its causes. -1 if they have none either. */
  readonly row: number
  readonly isShown: boolean
  /** Whether the step is part of a late round of a loop, such as a crash loop, which is counted in existing rows. */
  readonly isRepeat: boolean
}

/**
 * The rows that Explain shows for everything that one step has caused. It reads each later step of the record once.
 *
 * A step is merged into the latest row with the same actor and topic, unless one of the step's causes has a later row.
 * So no effect is listed before its cause, and each round of a rollout gets new rows.
 */
export class FollowedStory {
  readonly root: CauseStep
  readonly #record: CauseRecord
  readonly #topology: Topology
  readonly #rows: FoldedRow[] = []
  /** The indexes of the rows with each actor and topic, in order. */
  readonly #rowsByTopic = new Map<string, number[]>()
  /** The steps of the story, oldest first. Like the record, it forgets all but `stepsMax`. */
  readonly #members = new Map<StepId, Member>()
  /** For each object with a timer, the time until which the timer can change it. */
  readonly #timers = new Map<string, Micros>()
  /** kube-proxy's syncs on masters, by topic and master. They are kept until a worker's sync creates a row for them. */
  readonly #masterSyncs = new Map<string, readonly [CauseStep, Clause]>()
  #lastRead: StepId
  #isFull = false

  constructor(record: CauseRecord, root: CauseStep, topology: Topology) {
    this.#record = record
    this.#topology = topology
    this.root = root
    this.#lastRead = root.id
    this.#add(root, { row: -1, isShown: true, isRepeat: false })
    const isFault =
      root.actor === 'user' && !/^(typeLine|refuse)$/.test(root.verb) && !writeOf(root)
    if (isFault) this.#timers.set('', root.time + faultDetectionMax)
  }

  get rowCount(): number {
    return this.#rows.length
  }

  /** Whether a step got no row because the story has `rowsMax` of them. */
  get isFull(): boolean {
    return this.#isFull
  }

  /** Whether a timer can still continue the story, even if the cluster has settled. */
  hasPendingTimer(now: Micros): boolean {
    for (const until of this.#timers.values()) if (until > now) return true
    return false
  }

  /** Returns a row's `moment`. Undefined if there is no such row yet. */
  momentOf(index: number): Micros | undefined {
    if (index >= this.#rows.length) return undefined
    return Math.max(...this.#rows.slice(0, index + 1).map(({ moment }) => moment))
  }

  rows(): readonly StoryRow[] {
    return withOrderedMoments(this.#rows.map((row) => row.toStoryRow()))
  }

  /** Returns the story's steps that are still in the record, without the hidden ones. */
  steps(): readonly CauseStep[] {
    const steps = [...this.#members.keys()].flatMap((id) => this.#record.step(id) ?? [])
    return steps
      .filter((step) => step.object?.kind !== 'Lease' || step === this.root)
      .filter((step) => !isHiddenFrom(this.root, step))
  }

  /** Reads the steps that were recorded since the last call. */
  update(): void {
    const { firstId, lastId } = this.#record
    for (let id = Math.max(this.#lastRead + 1, firstId); id <= lastId; id++) {
      const step = this.#record.step(id) as CauseStep
      const causes = this.#causesOf(step)
      if (causes) this.#add(step, causes)
    }
    this.#lastRead = lastId
  }

  /** Merges the `Member` entries of a step's causes. Undefined if the step doesn't belong to this story. */
  #causesOf(step: CauseStep): Member | undefined {
    // One click can be several inputs, such as the power cuts of a zone.
    const { action, because } = this.root
    const isSibling = because.length + step.because.length === 0 && step.action === action
    if (isSibling && action?.origin === 'user') return { row: -1, isShown: true, isRepeat: false }
    let sum: Member | undefined
    for (const id of step.because) {
      const member = this.#members.get(id)
      if (!member) continue
      sum = {
        row: Math.max(member.row, sum?.row ?? -1),
        isShown: member.isShown || sum?.isShown === true,
        isRepeat: member.isRepeat || sum?.isRepeat === true,
      }
    }
    return sum
  }

  #add(step: CauseStep, causes: Member): void {
    const isHidden = isHiddenFrom(this.root, step)
    if (!isHidden) this.#trackTimers(step)
    const shown = isHidden ? undefined : this.#show(step, causes)
    this.#members.set(step.id, shown ?? { ...causes, isShown: false })
    if (this.#members.size <= stepsMax) return
    for (const oldest of this.#members.keys()) {
      this.#members.delete(oldest)
      if (this.#members.size <= stepsMax * 0.9) break
    }
  }

  #trackTimers(step: CauseStep): void {
    if (step.verb === 'hold') this.#timers.set(objectKey(step), step.time + backOffMax)
    const write = writeOf(step)
    if (!write || !step.object) return
    const horizon = write.after ? timerHorizon(step.object.kind, write.after) : 0
    if (horizon > 0) this.#timers.set(objectKey(step), step.time + horizon)
    else this.#timers.delete(objectKey(step))
  }

  /** Puts a step into a row. Undefined if it is bookkeeping, or the story is full. */
  #show(step: CauseStep, causes: Member): Member | undefined {
    if (step.verb === 'typeLine') return undefined
    const write = writeOf(step)
    if (write && step.actor === 'user' && !writtenRevision(step)) {
      // An eviction first adds a condition to the pod, and then deletes it.
      const isPreparation = write.subresource === 'eviction' && step.verb !== 'evict'
      return isPreparation && step !== this.root ? undefined : this.#showUserWrite(step)
    }
    const clause = this.#describe(step, causes)
    if (!clause) return undefined
    const indexes = this.#indexesOf(`${step.actor} ${clause.topic}`)
    const rounds = indexes.filter((index) => this.#rows[index]?.has(clause.subjects[0] ?? ''))
    const isRepeat =
      clause.kind === 'Pod' || (step.pod && !clause.isRetried)
        ? rounds.length >= roundsMax
        : (causes.isRepeat || clause.isRetried === true) && rounds.length > 0
    const index = (isRepeat ? rounds : indexes).at(-1) ?? -1
    const row = this.#rows[index]
    const isRecent =
      index === this.#rows.length - 1 || step.time - (row?.lastTime ?? 0) <= foldWindow
    if (row && (isRepeat || (index >= causes.row && isRecent))) {
      row.add(step, clause)
      return { row: index, isShown: true, isRepeat }
    }
    const added = this.#createRow(step, clause)
    return added && this.#append(indexes, [added])
  }

  /**
   * Creates the row that begins with a step. Undefined for a sync of kube-proxy on a master, because the stage doesn't
   * draw kube-proxy there. That sync is added later to the row of the first worker's sync.
   */
  #createRow(step: CauseStep, clause: Clause): FoldedRow | undefined {
    const row = new StepRow(step, clause, this.#topology)
    const { masters, hasWorkers } = this.#topology
    if (step.verb !== 'syncRules' || step === this.root || !hasWorkers) return row
    if (masters.includes(step.machine)) {
      this.#masterSyncs.set(`${clause.topic}/${step.machine}`, [step, clause])
      return undefined
    }
    for (const key of masters.map((master) => `${clause.topic}/${master}`)) {
      const sync = this.#masterSyncs.get(key)
      if (sync && step.time - sync[0].time <= foldWindow) row.add(...sync)
      this.#masterSyncs.delete(key)
    }
    return row
  }

  /** Returns a step's clause. Undefined if the step gets no row. */
  #describe(step: CauseStep, causes: Member): Clause | undefined {
    const clause = describeStep(step, this.#topology)
    if (step === this.root) return clause
    // The row of the user's command already reports the end of the process.
    if (
      step.verb === 'processExit' &&
      step.time === this.root.time &&
      this.root.verb === 'crashProcess'
    )
      return undefined
    // kube-proxy also syncs after changes that have no row, such as a new endpoint that isn't ready.
    if (step.verb === 'syncRules') return causes.isShown ? clause : undefined
    if (clause.weight !== 'routine') return clause
    // A new EndpointSlice without ready endpoints gets a row only if the story so far has only the user's writes.
    const isNewSlice = step.object?.kind === 'EndpointSlice' && step.verb === 'create'
    if (!isNewSlice || this.#rows.some((row) => row instanceof StepRow)) return undefined
    const text = `created ${labelOf(step.object)}, which has no ready endpoints yet`
    return { ...clause, text, omitsDecision: true }
  }

  #showUserWrite(step: CauseStep): Member | undefined {
    const indexes = this.#indexesOf(`user ${userTopicOf(step)}`)
    const index = indexes.at(-1) ?? -1
    const rows = this.#rows.slice(Math.max(0, index - 1), index + 1)
    // A new Service counts as not shown, so that kube-proxy's sync gets a row only if the EndpointSlice has one.
    const isShown = step.verb !== 'create' || step.object?.kind !== 'Service'
    // Only writes in quick succession share rows, so each eviction that `kubectl drain` retries later gets new ones.
    if (rows[0] && followsClosely(rows[0].lastTime, step.time)) {
      for (const row of rows) row.add(step, describeStep(step))
      return { row: index, isShown, isRepeat: false }
    }
    const phases = ['accepted', 'stored'] as const
    const member = this.#append(
      indexes,
      phases.map((phase) => new UserWriteRow(phase, step, this.#topology)),
    )
    return member && { ...member, isShown }
  }

  #append(indexes: number[], rows: readonly FoldedRow[]): Member | undefined {
    this.#isFull ||= this.#rows.length + rows.length > rowsMax
    if (this.#isFull) return undefined
    const row = this.#rows.push(...rows) - 1
    indexes.push(row)
    return { row, isShown: true, isRepeat: false }
  }

  #indexesOf(topic: string): number[] {
    const indexes = this.#rowsByTopic.get(topic) ?? []
    if (!this.#isFull) this.#rowsByTopic.set(topic, indexes)
    return indexes
  }
}

function objectKey({ object }: CauseStep): string {
  return `${object?.kind}/${object?.namespace}/${object?.name}`
}

/** Ensures that no row is shown before the previous one, whose write may still be on its way to the API servers. */
export function withOrderedMoments(rows: readonly StoryRow[]): readonly StoryRow[] {
  let moment = 0
  return rows.map((row) => {
    moment = Math.max(moment, row.moment)
    return { ...row, moment }
  })
}
