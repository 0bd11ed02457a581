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
import { retold } from './retold'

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

/** By then nothing that restarts is put down to its machine's own start. */
const BEGIN = seconds(70)
interface Options {
  readonly spec?: Partial<ClusterSpec>
  /** Virtual time between two looks: a page at 1× looks ten times a second. */
  readonly every?: Micros
}

/** A cluster without a page, and what a class would read of it. */
export class Classroom {
  readonly lab: Scenario
  readonly log: ActivityLog
  readonly #tables = emptyTables()
  readonly #every: Micros
  #state: LabState | undefined
  /** Each sentence as it stood when it was last said. */
  readonly #said = new Map<string, { readonly text: string; readonly said: string }>()

  constructor({ spec = {}, every = millis(100) }: Options = {}) {
    this.lab = scenario(spec)
    this.lab.boot()
    // However long the machines took: a lesson begins at a moment of its own.
    this.lab.advance(BEGIN - this.lab.now)
    this.#every = every
    this.log = new ActivityLog(this.#tables, () => this.#state)
    this.log.subscribeNewItems((news) => {
      for (const item of news) this.#hear(item)
    })
    for (const kind of WATCHED_TABLES) {
      const [table, resource] = [this.#tables[kind] as unknown as ObjectTable, RESOURCES[kind]]
      const put = (object: KubeObject) => table.put(named(object, resource))
      const onDelete = (object: KubeObject) => table.remove(named(object, resource))
      this.lab.view(resource).follow({ onAdd: put, onUpdate: put, onDelete })
    }
    this.#look()
  }

  /** Lets time pass and looks again and again. */
  watch(duration: Micros): void {
    const end = this.lab.now + duration
    while (this.lab.now < end) {
      this.lab.advance(Math.min(this.#every, end - this.lab.now))
      this.#look()
    }
  }

  /** What a class has read so far, one sentence of cause and effect to a line. */
  transcript(): readonly string[] {
    const told = this.log
      .captions()
      .filter(({ namespace, source }) => source === 'story' && !isSystemNamespace(namespace))
      .map((item) => this.#words(item))
    return retold(told)
  }

  /** What lay ahead is kept as it was first said: later it has come true, or not. */
  #hear(item: ActivityItem): void {
    const before = this.#said.get(item.id)
    if (before?.text === item.text && before.said !== item.text) return
    this.#said.set(item.id, { text: item.text, said: textAt(item, this.lab.now) })
  }

  #words({ id, text }: ActivityItem): string {
    return this.#said.get(id)?.said ?? text
  }

  #look(): void {
    const state = { ...this.lab.state, speed: 1, activity: 'playing' } as LabState
    this.#state = shareStructure(this.#state, state)
    const due = WATCHED_TABLES.flatMap((kind) => this.#tables[kind].flush())
    for (const tell of due) tell()
    this.log.sync()
  }
}

/** Items of a list carry no kind. */
function named(object: KubeObject, { group, version, kind }: ResourceRef): KubeObject {
  if (object.kind) return object
  const apiVersion = group === '' ? version : `${group}/${version}`
  return { ...object, apiVersion, kind }
}
