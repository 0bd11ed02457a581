import type { Event } from '../../../api/generated/core-v1'
import { type KubeObject, keyOf } from '../../../api/object'
import type { LabState } from '../../../lab/state'
import { counted } from '../../base/words'
import type { Source } from '../../session/derive'
import { isUp } from '../../session/lab-store'
import { kindTitle } from '../../session/object-path'
import type { Change, ObjectTable } from '../../session/table'
import type { Subject } from '../../session/ui-state'
import { ControlPlaneTeller } from './control-plane'
import { itemOfEvent } from './event-item'
import { type Changes, Facts, FOLLOWED, type Followed, type Tables } from './facts'
import type { ActivityItem } from './item'
import { JobTeller } from './jobs'
import { LonePodTeller } from './lone-pods'
import { MachineTeller } from './machines'
import { OrderedItems } from './ordered-items'
import { ProviderTeller } from './provider'
import { ReplacedPodsTeller } from './replaced-pods'
import { RestartTeller } from './restarts'
import { ServiceTeller } from './services'
import type { Teller } from './teller'
import type { Telling } from './telling'
import { WorkloadTeller } from './workloads'

const STORIES_MAX = 500
const EVENTS_MAX = 2000

/** A user action to record in the log. `since` is its virtual start time, if it took a while. */
export interface Done {
  readonly text: string
  readonly subject?: Subject
  readonly since?: number
}

type Listener = (news: readonly ActivityItem[]) => void

/**
 * The chronological log of one cluster: API Events, user actions, and the captions in which the
 * narrators explain cause and effect. The log reads the tables and the lab state only in `sync`, so
 * the same sequence of syncs yields the same captions in the browser and in Node.
 */
export class ActivityLog implements Source {
  readonly #tables: Tables
  readonly #lab: () => LabState | undefined
  readonly #pending = new Map<Followed, Change<KubeObject>[]>()
  readonly #stories = new OrderedItems(STORIES_MAX)
  readonly #events = new OrderedItems(EVENTS_MAX)
  readonly #listeners = new Set<() => void>()
  readonly #newsListeners = new Set<Listener>()
  readonly #tellers: readonly Teller[] = [
    // Captions with the same time keep this order of narrators, so list causes before effects.
    new ControlPlaneTeller(),
    new MachineTeller(),
    // WorkloadNarrator marks workloads as busy, so it must run before the pod narrators.
    new WorkloadTeller(),
    new ReplacedPodsTeller(),
    new LonePodTeller(),
    new RestartTeller(),
    new JobTeller(),
    new ServiceTeller(),
    new ProviderTeller(),
  ]
  readonly #interim = new Map<Teller, ReadonlySet<string>>()
  #facts: Facts | undefined
  readonly #isBack: boolean
  #isBooted = false
  #order = 0
  #version = 0
  #all: readonly ActivityItem[] | undefined

  /**
   * Pass `isResumed` for a run that continues after a page load: the state that the log finds at
   * startup then produces no captions.
   */
  constructor(
    tables: Tables,
    lab: () => LabState | undefined,
    onChange: () => void = () => {},
    isBack = false,
  ) {
    this.#tables = tables
    this.#isBack = isBack
    this.#lab = lab
    for (const kind of FOLLOWED) {
      const table = tables[kind] as unknown as ObjectTable
      const known = table.all().map((now) => ({ key: keyOf(now), before: undefined, now }))
      this.#pending.set(kind, known)
      table.subscribeChanges((changes) => {
        this.#pending.get(kind)!.push(...changes)
        onChange()
      })
    }
  }

  get version(): number {
    return this.#version
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Returns all Events, captions and user actions, oldest first. */
  readonly all = (): readonly ActivityItem[] => {
    this.#all ??= merged(this.#events.all(), this.#stories.all())
    return this.#all
  }

  /** Returns the captions and user actions, without API Events, oldest first. */
  readonly stories = (): readonly ActivityItem[] => this.#stories.all()

  /**
   * Restores the saved captions of this run without reporting them as new. Interim captions are
   * dropped, because they may be stale.
   */
  remember(stories: readonly ActivityItem[]): void {
    for (const item of stories) {
      if (item.interim) continue
      this.#stories.put(item)
      this.#order = Math.max(this.#order, item.order)
    }
    this.#tell([])
  }

  /**
   * Calls the listener with every new or updated caption and user action. Returns a function that
   * unsubscribes.
   */
  subscribeNews(listener: Listener): () => void {
    this.#newsListeners.add(listener)
    return () => this.#newsListeners.delete(listener)
  }

  note({ text, subject, since }: Done): void {
    const lab = this.#lab()
    this.#order += 1
    const item: ActivityItem = {
      id: `you ${this.#order}`,
      time: since ?? lab?.time ?? 0,
      order: this.#order,
      source: 'you',
      tone: 'plain',
      reason: 'You',
      mark: 'you',
      count: 1,
      about: subject ? kindTitle(subject) : '',
      text,
      subjects: subject ? [subject] : [],
    }
    this.#stories.put(item)
    this.#tell([item])
  }

  /** Processes the changes since the last sync, runs the narrators and notifies the listeners. */
  look(): void {
    const lab = this.#lab()
    if (!lab) return
    this.#facts ??= new Facts(this.#tables, lab)
    const facts = this.#facts
    const changes = this.#takeChanges()
    facts.take(changes, lab)
    for (const { now } of changes.events) if (now) this.#putEvent(now, lab)
    const news = this.#tellers.flatMap((teller) => this.#hear(teller, changes))
    if (!this.#isBooted) news.push(...this.#begin(lab))
    if (news.length > 0 || changes.events.length > 0) this.#tell(news)
  }

  #begin(lab: LabState): readonly ActivityItem[] {
    if (!isUp(lab)) return []
    if (this.#isBack && !FOLLOWED.every((kind) => this.#tables[kind].isListed)) return []
    this.#isBooted = true
    return this.#isBack ? [] : this.#put([bootTelling(lab)])
  }

  #takeChanges(): Changes {
    const changes: { [kind: string]: readonly Change<KubeObject>[] } = {}
    for (const kind of FOLLOWED) {
      changes[kind] = joined(this.#pending.get(kind)!)
      this.#pending.set(kind, [])
    }
    return changes as unknown as Changes
  }

  #putEvent(event: Event, { time, epochMs }: LabState): void {
    this.#events.put(itemOfEvent(event, { time, epochMs }))
  }

  /**
   * Runs one narrator, and removes the interim captions that it no longer returns. While the
   * cluster boots, the narrator tracks state but its captions are discarded.
   */
  #hear(teller: Teller, changes: Changes): readonly ActivityItem[] {
    const told = teller.look(changes, this.#facts!)
    if (!this.#isBooted) return []
    const interim = new Set(told.filter((one) => one.interim).map(({ topic }) => topic))
    const said = new Set(told.map(({ topic }) => topic))
    for (const topic of this.#interim.get(teller) ?? []) {
      if (!said.has(topic)) this.#stories.remove(topic)
    }
    this.#interim.set(teller, interim)
    return this.#put(told)
  }

  /** Stores the captions, and returns the items that are new or changed. */
  #put(told: readonly Telling[]): ActivityItem[] {
    return told.flatMap((telling) => {
      const { topic, ...rest } = telling
      const before = this.#stories.get(topic)
      if (before && isSame(before, telling)) return []
      this.#order += 1
      const [first] = telling.subjects
      const item: ActivityItem = {
        ...rest,
        id: topic,
        order: before?.order ?? this.#order,
        source: 'story',
        about: first ? kindTitle(first) : '',
        count: 1,
      }
      this.#stories.put(item)
      return [item]
    })
  }

  #tell(news: readonly ActivityItem[]): void {
    this.#version += 1
    this.#all = undefined
    if (news.length > 0) for (const listener of [...this.#newsListeners]) listener(news)
    for (const listener of [...this.#listeners]) listener()
  }
}

function isSame(item: ActivityItem, telling: Telling): boolean {
  return (
    item.text === telling.text &&
    item.tone === telling.tone &&
    item.ahead?.text === telling.ahead?.text &&
    item.ahead?.endMicros === telling.ahead?.endMicros
  )
}

/** Coalesces all changes of an object into one, from its first state to its last. */
function joined(changes: readonly Change<KubeObject>[]): readonly Change<KubeObject>[] {
  const byKey = new Map<string, Change<KubeObject>>()
  for (const { key, before, now, last } of changes) {
    const known = byKey.get(key)
    byKey.set(key, { key, before: known ? known.before : before, now, last: known?.last ?? last })
  }
  return [...byKey.values()].filter(({ before, now }) => before !== now)
}

/**
 * Merges Events and captions by time. At equal times user actions come first, then Events, then the
 * captions that summarize them.
 */
function merged(
  events: readonly ActivityItem[],
  stories: readonly ActivityItem[],
): readonly ActivityItem[] {
  const all: ActivityItem[] = []
  let at = 0
  for (const event of events) {
    for (; at < stories.length; at += 1) {
      const { time, source } = stories[at]!
      if (time > event.time || (time === event.time && source !== 'you')) break
      all.push(stories[at]!)
    }
    all.push(event)
  }
  return [...all, ...stories.slice(at)]
}

/** Returns the single caption for the whole cluster boot. The individual boot steps get none. */
function bootTelling({ time, machines }: LabState): Telling {
  const count = (role: string) => machines.filter((machine) => machine.role === role).length
  const parts = [counted(count('master'), 'master'), counted(count('worker'), 'worker')]
  const text = `The cluster is ready: ${parts.join(', ')}.`
  const base = { topic: 'boot', time, tone: 'good', reason: 'Ready', subjects: [] } as const
  return { ...base, text, mark: 'recovery' }
}
