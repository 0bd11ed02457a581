import type { Event } from '../../../api/generated/core-v1'
import { type KubeObject, keyOf } from '../../../api/object'
import type { LabState } from '../../../lab/state'
import { formatCount } from '../../base/words'
import type { Source } from '../../session/derive'
import { isUp } from '../../session/lab-store'
import { kindTitle } from '../../session/object-path'
import type { Change, ObjectTable } from '../../session/table'
import type { Subject } from '../../session/ui-state'
import {
  ActivityContext,
  type TableChanges,
  type Tables,
  WATCHED_TABLES,
  type WatchedTable,
} from './activity-context'
import { BarePodNarrator } from './bare-pods'
import type { Caption } from './caption'
import { ControlPlaneNarrator } from './control-plane'
import { itemOfEvent } from './event-item'
import type { ActivityItem } from './item'
import { JobNarrator } from './jobs'
import { MachineNarrator } from './machines'
import type { Narrator } from './narrator'
import { OrderedItems } from './ordered-items'
import { ProviderNarrator } from './provider'
import { ReplacedPodsNarrator } from './replaced-pods'
import { RestartNarrator } from './restarts'
import { ServiceNarrator } from './services'
import { WorkloadNarrator } from './workloads'

const CAPTIONS_MAX = 500
const EVENTS_MAX = 2000

/** A user action to record in the log. `since` is its virtual start time, if it took a while. */
export interface UserAction {
  readonly text: string
  readonly subject?: Subject
  readonly since?: number
}

type Listener = (newItems: readonly ActivityItem[]) => void

/**
 * The chronological log of one cluster: API Events, user actions, and the captions in which the
 * narrators explain cause and effect. The log reads the tables and the lab state only in `sync`, so
 * the same sequence of syncs yields the same captions in the browser and in Node.
 */
export class ActivityLog implements Source {
  readonly #tables: Tables
  readonly #lab: () => LabState | undefined
  readonly #pending = new Map<WatchedTable, Change<KubeObject>[]>()
  readonly #captions = new OrderedItems(CAPTIONS_MAX)
  readonly #events = new OrderedItems(EVENTS_MAX)
  readonly #listeners = new Set<() => void>()
  readonly #newItemListeners = new Set<Listener>()
  readonly #narrators: readonly Narrator[] = [
    // Captions with the same time keep this order of narrators, so list causes before effects.
    new ControlPlaneNarrator(),
    new MachineNarrator(),
    // WorkloadNarrator marks workloads as busy, so it must run before the pod narrators.
    new WorkloadNarrator(),
    new ReplacedPodsNarrator(),
    new BarePodNarrator(),
    new RestartNarrator(),
    new JobNarrator(),
    new ServiceNarrator(),
    new ProviderNarrator(),
  ]
  readonly #interimTopics = new Map<Narrator, ReadonlySet<string>>()
  #context: ActivityContext | undefined
  readonly #isResumed: boolean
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
    isResumed = false,
  ) {
    this.#tables = tables
    this.#isResumed = isResumed
    this.#lab = lab
    for (const kind of WATCHED_TABLES) {
      const table = tables[kind] as unknown as ObjectTable
      const initial = table.all().map((now) => ({ key: keyOf(now), before: undefined, now }))
      this.#pending.set(kind, initial)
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
    this.#all ??= mergeByTime(this.#events.all(), this.#captions.all())
    return this.#all
  }

  /** Returns the captions and user actions, without API Events, oldest first. */
  readonly captions = (): readonly ActivityItem[] => this.#captions.all()

  /**
   * Restores the saved captions of this run without reporting them as new. Interim captions are
   * dropped, because they may be stale.
   */
  restore(captions: readonly ActivityItem[]): void {
    for (const item of captions) {
      if (item.interim) continue
      this.#captions.put(item)
      this.#order = Math.max(this.#order, item.order)
    }
    this.#notify([])
  }

  /**
   * Calls the listener with every new or updated caption and user action. Returns a function that
   * unsubscribes.
   */
  subscribeNewItems(listener: Listener): () => void {
    this.#newItemListeners.add(listener)
    return () => this.#newItemListeners.delete(listener)
  }

  recordAction({ text, subject, since }: UserAction): void {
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
    this.#captions.put(item)
    this.#notify([item])
  }

  /** Processes the changes since the last sync, runs the narrators and notifies the listeners. */
  sync(): void {
    const lab = this.#lab()
    if (!lab) return
    this.#context ??= new ActivityContext(this.#tables, lab)
    const context = this.#context
    const changes = this.#takeChanges()
    context.update(changes, lab)
    for (const { now } of changes.events) if (now) this.#putEvent(now, lab)
    const newItems = this.#narrators.flatMap((narrator) => this.#runNarrator(narrator, changes))
    if (!this.#isBooted) newItems.push(...this.#finishBoot(lab))
    if (newItems.length > 0 || changes.events.length > 0) this.#notify(newItems)
  }

  #finishBoot(lab: LabState): readonly ActivityItem[] {
    if (!isUp(lab)) return []
    if (this.#isResumed && !WATCHED_TABLES.every((kind) => this.#tables[kind].isListed)) return []
    this.#isBooted = true
    return this.#isResumed ? [] : this.#put([bootCaption(lab)])
  }

  #takeChanges(): TableChanges {
    const changes: { [kind: string]: readonly Change<KubeObject>[] } = {}
    for (const kind of WATCHED_TABLES) {
      changes[kind] = coalesce(this.#pending.get(kind)!)
      this.#pending.set(kind, [])
    }
    return changes as unknown as TableChanges
  }

  #putEvent(event: Event, { time, epochMs }: LabState): void {
    this.#events.put(itemOfEvent(event, { time, epochMs }))
  }

  /**
   * Runs one narrator, and removes the interim captions that it no longer returns. While the
   * cluster boots, the narrator tracks state but its captions are discarded.
   */
  #runNarrator(narrator: Narrator, changes: TableChanges): readonly ActivityItem[] {
    const captions = narrator.narrate(changes, this.#context!)
    if (!this.#isBooted) return []
    const interim = new Set(captions.filter((caption) => caption.interim).map(({ topic }) => topic))
    const topics = new Set(captions.map(({ topic }) => topic))
    for (const topic of this.#interimTopics.get(narrator) ?? []) {
      if (!topics.has(topic)) this.#captions.remove(topic)
    }
    this.#interimTopics.set(narrator, interim)
    return this.#put(captions)
  }

  /** Stores the captions, and returns the items that are new or changed. */
  #put(captions: readonly Caption[]): ActivityItem[] {
    return captions.flatMap((caption) => {
      const { topic, ...rest } = caption
      const before = this.#captions.get(topic)
      if (before && isSame(before, caption)) return []
      this.#order += 1
      const [first] = caption.subjects
      const item: ActivityItem = {
        ...rest,
        id: topic,
        order: before?.order ?? this.#order,
        source: 'story',
        about: first ? kindTitle(first) : '',
        count: 1,
      }
      this.#captions.put(item)
      return [item]
    })
  }

  #notify(newItems: readonly ActivityItem[]): void {
    this.#version += 1
    this.#all = undefined
    if (newItems.length > 0) for (const listener of [...this.#newItemListeners]) listener(newItems)
    for (const listener of [...this.#listeners]) listener()
  }
}

function isSame(item: ActivityItem, caption: Caption): boolean {
  return (
    item.text === caption.text &&
    item.tone === caption.tone &&
    item.ahead?.text === caption.ahead?.text &&
    item.ahead?.endMicros === caption.ahead?.endMicros
  )
}

/** Coalesces all changes of an object into one, from its first state to its last. */
function coalesce(changes: readonly Change<KubeObject>[]): readonly Change<KubeObject>[] {
  const byKey = new Map<string, Change<KubeObject>>()
  for (const { key, before, now, last } of changes) {
    const first = byKey.get(key)
    byKey.set(key, { key, before: first ? first.before : before, now, last: first?.last ?? last })
  }
  return [...byKey.values()].filter(({ before, now }) => before !== now)
}

/**
 * Merges Events and captions by time. At equal times user actions come first, then Events, then the
 * captions that summarize them.
 */
function mergeByTime(
  events: readonly ActivityItem[],
  captions: readonly ActivityItem[],
): readonly ActivityItem[] {
  const all: ActivityItem[] = []
  let index = 0
  for (const event of events) {
    for (; index < captions.length; index += 1) {
      const { time, source } = captions[index]!
      if (time > event.time || (time === event.time && source !== 'you')) break
      all.push(captions[index]!)
    }
    all.push(event)
  }
  return [...all, ...captions.slice(index)]
}

/** Returns the single caption for the whole cluster boot. The individual boot steps get none. */
function bootCaption({ time, machines }: LabState): Caption {
  const count = (role: string) => machines.filter((machine) => machine.role === role).length
  const parts = [formatCount(count('master'), 'master'), formatCount(count('worker'), 'worker')]
  const text = `The cluster is ready: ${parts.join(', ')}.`
  const base = { topic: 'boot', time, tone: 'good', reason: 'Ready', subjects: [] } as const
  return { ...base, text, mark: 'recovery' }
}
