import type { KubeObject, ResourceRef } from '../../api/object'
import {
  CRONJOBS,
  DAEMONSETS,
  DEPLOYMENTS,
  EVENTS,
  JOBS,
  LEASES,
  NAMESPACES,
  NODES,
  PODS,
  REPLICASETS,
  SERVICES,
  STATEFULSETS,
} from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec'
import type { LabState } from '../../lab/state'
import { type Micros, millis, seconds } from '../../sim/time'
import { WATCHED_TABLES, type WatchedTable } from '../../ui/kinds/activity/activity-context'
import { ActivityLog } from '../../ui/kinds/activity/activity-log'
import { textAt } from '../../ui/kinds/activity/caption'
import type { ActivityItem } from '../../ui/kinds/activity/item'
import { isSystemNamespace } from '../../ui/kinds/system-namespaces'
import { emptyTables } from '../../ui/session/session-fixture'
import { shareStructure } from '../../ui/session/structural-sharing'
import type { ObjectTable } from '../../ui/session/table'
import { type Scenario, scenario } from '../scenario/scenario'
import { normalizeCaptions } from './normalize-captions'

const RESOURCES: { readonly [kind in WatchedTable]: ResourceRef } = {
  nodes: NODES,
  replicaSets: REPLICASETS,
  deployments: DEPLOYMENTS,
  statefulSets: STATEFULSETS,
  daemonSets: DAEMONSETS,
  cronJobs: CRONJOBS,
  jobs: JOBS,
  pods: PODS,
  events: EVENTS,
  leases: LEASES,
  namespaces: NAMESPACES,
  services: SERVICES,
}

/**
 * The virtual time at which every lesson starts. It is late enough that the activity log no longer
 * attributes a container restart to its machine's boot.
 */
const LESSON_START = seconds(70)
interface Options {
  readonly spec?: Partial<ClusterSpec>
  /**
   * The virtual time between two refreshes of the activity log. At 1× speed, the page refreshes ten
   * times a second.
   */
  readonly interval?: Micros
}

/**
 * Runs a lesson on a cluster without the page, and collects the captions that the page would show.
 */
export class LessonRunner {
  readonly scenario: Scenario
  readonly log: ActivityLog
  readonly #tables = emptyTables()
  readonly #interval: Micros
  #state: LabState | undefined
  /** By caption id, the caption's latest text and how it was displayed, including any countdown. */
  readonly #displayedById = new Map<string, { readonly text: string; readonly said: string }>()

  constructor({ spec = {}, interval = millis(100) }: Options = {}) {
    this.scenario = scenario(spec)
    this.scenario.boot()
    // Start at a fixed time, so that the lesson does not depend on how long the boot took.
    this.scenario.advance(LESSON_START - this.scenario.now)
    this.#interval = interval
    this.log = new ActivityLog(this.#tables, () => this.#state)
    this.log.subscribeNewItems((items) => {
      for (const item of items) this.#recordCaption(item)
    })
    for (const kind of WATCHED_TABLES) {
      const [table, resource] = [this.#tables[kind] as unknown as ObjectTable, RESOURCES[kind]]
      const put = (object: KubeObject) => table.put(withTypeMeta(object, resource))
      const onDelete = (object: KubeObject) => table.remove(withTypeMeta(object, resource))
      this.scenario.view(resource).addHandler({ onAdd: put, onUpdate: put, onDelete })
    }
    this.#refresh()
  }

  /** Advances virtual time, refreshing the activity log at each interval. */
  observe(duration: Micros): void {
    const end = this.scenario.now + duration
    while (this.scenario.now < end) {
      this.scenario.advance(Math.min(this.#interval, end - this.scenario.now))
      this.#refresh()
    }
  }

  /** Returns the normalized captions so far, one cause-and-effect sentence per line. */
  transcript(): readonly string[] {
    const captions = this.log
      .captions()
      .filter(({ namespace, source }) => source === 'story' && !isSystemNamespace(namespace))
      .map((item) => this.#displayedText(item))
    return normalizeCaptions(captions)
  }

  /**
   * Records a timeline caption's displayed text. A caption with a countdown keeps its first
   * displayed text, because the countdown disappears once it has run out.
   */
  #recordCaption(item: ActivityItem): void {
    const before = this.#displayedById.get(item.id)
    if (before?.text === item.text && before.said !== item.text) return
    this.#displayedById.set(item.id, { text: item.text, said: textAt(item, this.scenario.now) })
  }

  #displayedText({ id, text }: ActivityItem): string {
    return this.#displayedById.get(id)?.said ?? text
  }

  #refresh(): void {
    const state = { ...this.scenario.state, speed: 1, activity: 'playing' } as LabState
    this.#state = shareStructure(this.#state, state)
    const notifications = WATCHED_TABLES.flatMap((kind) => this.#tables[kind].flush())
    for (const notify of notifications) notify()
    this.log.sync()
  }
}

/** Adds `apiVersion` and `kind` to an object, because the items of a list have neither. */
function withTypeMeta(object: KubeObject, { group, version, kind }: ResourceRef): KubeObject {
  if (object.kind) return object
  const apiVersion = group === '' ? version : `${group}/${version}`
  return { ...object, apiVersion, kind }
}
