import type { KubeObject } from '../../api/object'
import type { EtcdMember } from '../../control-plane/etcd/member'
import { advanceDigest } from '../../control-plane/etcd/mvcc/store'
import type { KeyValue } from '../../control-plane/etcd/rpc'
import { diagnose } from '../../explain/diagnosis/diagnose'
import type { Facts, Machinery } from '../../explain/diagnosis/facts'
import { IndexedObjects } from '../../explain/diagnosis/object-store'
import { typeOf } from '../../explain/references/object-type'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import { type Micros, millis, seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import { etcdHosts } from '../addresses'
import { newestMember } from '../etcd-members'
import { isReset } from './machine-state-cache'
import { type MachinerySources, machineryOf } from './machinery'

export interface DiagnoserSources extends MachinerySources {
  state(): Machinery['state']
  /** The member that had the latest write. Its store stays readable after it has exited. */
  lastWriter(): EtcdMember | undefined
}

/** Within this time, a process learns the result of its write, which is no step. */
const responseTime = millis(10)
/** A wait can end without a step in the cause record, as when a slow server begins to listen. */
const waitingAgeMax = seconds(0.5)
/** Other states rarely change without a step. */
const steadyAgeMax = seconds(10)

/** Diagnoses a simulated cluster. It only reads, so it never changes the run. */
export class Diagnoser {
  readonly #sources: DiagnoserSources
  #objects = new IndexedObjects()
  /** The objects by their keys in etcd, because a deletion doesn't have the object. */
  readonly #byKey = new Map<string, KubeObject>()
  #revision = 0
  /** The store's digest at `#revision`, which shows whether a member has the same history. */
  #digest = 0
  #latest: { diagnosis: Diagnosis; inputs: readonly unknown[]; expiresAt: Micros } | undefined
  /** When `recent` first saw its present inputs. */
  #changedAt: Micros = 0

  constructor(sources: DiagnoserSources) {
    this.#sources = sources
  }

  /** The result depends only on the present, and not on earlier calls. */
  diagnose(onlyId?: string): Diagnosis {
    return diagnose(this.facts(), onlyId)
  }

  /** Returns the input of a diagnosis, with `overrides` in place of those parts of the lab's state. */
  facts(overrides?: Partial<Machinery['state']>): Facts {
    const { sim, state } = this.#sources
    this.#refresh()
    const machinery = machineryOf(this.#sources, { ...state(), ...overrides })
    const customObjects = () => [...this.#byKey.values()].filter((one) => typeOf(one).includes('.'))
    return { now: sim.now, epochMs: sim.epochMs, objects: this.#objects, customObjects, machinery }
  }

  /**
   * Like `diagnose`, for a display. It does no work while nothing has happened, and an unchanged
   * diagnosis keeps its identity. `health` is any further input that can change.
   */
  recent(health: unknown): Diagnosis {
    const { causes, now } = this.#sources.sim
    // Requests are evidence too, but not steps.
    const hasBadRequests = now < this.#sources.requests.lastTroubleAt + steadyAgeMax
    const inputs = [causes.lastId, health, hasBadRequests]
    const last = this.#latest
    const isQuiet = last && jsonEqual(last.inputs, inputs)
    if (isQuiet && now < last.expiresAt) return last.diagnosis
    const fresh = this.diagnose()
    const diagnosis = last && jsonEqual(last.diagnosis, fresh) ? last.diagnosis : fresh
    const isWaiting = fresh.entries.some(({ state }) => state === 'waiting')
    const ageMax = isWaiting || hasBadRequests ? waitingAgeMax : steadyAgeMax
    if (!isQuiet) this.#changedAt = now
    const isSettled = now >= this.#changedAt + responseTime
    this.#latest = { diagnosis, inputs, expiresAt: now + (isSettled ? ageMax : 1) }
    return diagnosis
  }

  /** Returns the member with the newest objects. Undefined if a reset has deleted all of them. */
  #member(): EtcdMember | undefined {
    const { sim, spec, lastWriter } = this.#sources
    const [running, last] = [newestMember(sim, spec), lastWriter()]
    // A follower that is behind only lags. A leader that is behind has been restored.
    if (running && (running.isLeader || running.revision >= (last?.revision ?? 0))) return running
    const hosts = etcdHosts(spec).flatMap(({ name }) => sim.machine(name) ?? [])
    return hosts.every(isReset) ? undefined : last
  }

  #refresh(): void {
    const member = this.#member()
    const { revision = 0, digest = 0 } = member ?? {}
    if (revision === this.#revision && digest === this.#digest) return
    const changes = revision > this.#revision ? member?.changesSince(this.#revision) : undefined
    const continues = changes && advanceDigest(this.#digest, changes) === digest
    this.#revision = revision
    this.#digest = digest
    if (continues) {
      for (const { kv } of changes) this.#apply(kv)
      return
    }
    this.#objects = new IndexedObjects()
    this.#byKey.clear()
    for (const kv of member?.peek('/registry/') ?? []) this.#apply(kv)
  }

  #apply({ key, value, version }: KeyValue): void {
    const object = value as KubeObject | undefined
    if (version !== 0 && object?.metadata?.uid) {
      this.#byKey.set(key, object)
      this.#objects.set(object)
      return
    }
    const before = this.#byKey.get(key)
    if (before) this.#objects.delete(before)
    this.#byKey.delete(key)
  }
}
