import type { Deadline, TimerSetting } from '../../api/deadline'
import type { Event, Node, Pod } from '../../api/generated/core-v1'
import { parseTime } from '../../api/machinery/time'
import type { KubeObject } from '../../api/object'
import { type FieldPath, objectId, type Source, type Verdict } from '../../lab/diagnosis/diagnosis'
import type { MachineState } from '../../lab/state'
import { type Micros, seconds } from '../../sim/time'
import { templateOf } from '../references/pod-template'
import type { Facts, Machinery } from './facts'
import type { IndexedObjects } from './object-store'
import { fieldSource, inherit, nameOf, ok } from './verdict'

/** The slack in comparing times: timestamps have whole seconds, and components act just after a deadline. */
export const timeTolerance: Micros = seconds(2)

/** The facts of one diagnosis, and the results that its rules share. */
export class DiagnosisContext {
  readonly now: Micros
  readonly objects: IndexedObjects
  readonly machinery: Machinery | undefined
  readonly #facts: Facts
  readonly #judge: (context: DiagnosisContext, object: KubeObject) => Verdict
  readonly #results = new Map<unknown, Map<unknown, unknown>>()
  readonly #verdicts = new Map<KubeObject, Verdict>()
  readonly #machines: ReadonlyMap<string, MachineState>

  /** `judge` picks the rule for an object's kind. Rules reach each other through `verdictOf`. */
  constructor(facts: Facts, judge: (context: DiagnosisContext, object: KubeObject) => Verdict) {
    this.now = facts.now
    this.objects = facts.objects
    this.machinery = facts.machinery
    this.#facts = facts
    this.#judge = judge
    this.#machines = new Map(facts.machinery?.state.machines.map((one) => [one.id, one]))
  }

  /** Calls `rule` once for each argument in this diagnosis. */
  once<T, A = undefined>(rule: (context: DiagnosisContext, argument: A) => T, argument?: A): T {
    const results = this.#results.get(rule) ?? new Map<unknown, unknown>()
    this.#results.set(rule, results)
    if (!results.has(argument)) results.set(argument, rule(this, argument as A))
    return results.get(argument) as T
  }

  /** Returns an object's verdict. In a cycle, as of two apps that call each other, the inner call returns `ok`. */
  verdictOf(object: KubeObject): Verdict {
    if (!this.#verdicts.has(object)) {
      this.#verdicts.set(object, ok)
      this.#verdicts.set(object, this.#judge(this, object))
    }
    return this.#verdicts.get(object) as Verdict
  }

  /** Returns an object's verdict as that of another which depends on it. Undefined if it is `ok`. */
  inheritFrom(object: KubeObject): Verdict | undefined {
    return inherit(this.verdictOf(object), objectId(nameOf(object)))
  }

  isListed(kind: string, namespace?: string): boolean {
    return this.#facts.isListed?.(kind, namespace) ?? true
  }

  customObjects(): readonly KubeObject[] {
    return this.#facts.customObjects?.() ?? []
  }

  /** Undefined if there is no such machine, and on a real cluster. */
  machine(id: string): MachineState | undefined {
    return this.#machines.get(id)
  }

  node(name: string): Node | undefined {
    return this.objects.get('Node', name)
  }

  /** Returns the time of a component's deadline. Undefined if it has none that matches. */
  deadline(type: Deadline['type'], subject: string): Micros | undefined {
    return this.once(deadlinesBySubject).get(`${type} ${subject}`)?.at
  }

  /** Describes a deadline as a timer with its setting, such as `tolerationSeconds: 300`. Undefined if none. */
  timer(type: Deadline['type'], subject: string, field: string): TimerSetting | undefined {
    const found = this.once(deadlinesBySubject).get(`${type} ${subject}`)
    return found && { setting: `${field}: ${(found.at - found.since) / seconds(1)}`, at: found.at }
  }

  /** Returns `time` if it is in the future or has only just passed, and otherwise undefined. */
  ifAhead(time: Micros | undefined): Micros | undefined {
    return time !== undefined && time + timeTolerance > this.now ? time : undefined
  }

  get epochMs(): number {
    return this.#facts.epochMs
  }

  /** Converts an API timestamp to the time scale of `now`. A missing timestamp is infinitely long ago. */
  timeOf(timestamp: string | null | undefined): Micros {
    const epochMicros = timestamp ? parseTime(timestamp) : undefined
    return (epochMicros ?? Number.NEGATIVE_INFINITY) - this.epochMs * 1000
  }

  /** Returns when an object was created, or last changed outside its status. */
  writtenAt({ metadata }: KubeObject): Micros {
    const writes = metadata.managedFields?.filter(({ subresource }) => subresource !== 'status')
    const times = [metadata.creationTimestamp, ...(writes ?? []).map(({ time }) => time)]
    return Math.max(...times.map((time) => this.timeOf(time)))
  }

  /** Returns when an Event last occurred. */
  occurredAt({ lastTimestamp, series, eventTime }: Event): Micros {
    return this.timeOf(lastTimestamp ?? series?.lastObservedTime ?? eventTime)
  }

  /** Undefined if the object has no Event that matches. */
  latestEvent(object: KubeObject, matches: (event: Event) => boolean): Event | undefined {
    const events = this.objects.eventsOf(object).filter(matches)
    return events.sort((a, b) => this.occurredAt(a) - this.occurredAt(b)).at(-1)
  }

  /** Returns the object that the user wrote: the topmost controller, or else the object itself. */
  workloadOf(object: KubeObject): KubeObject {
    const owner = this.objects.controllerOf(object)
    return (owner && this.objects.controllerOf(owner)) ?? owner ?? object
  }

  /** Like `fieldSource` for fields of a pod, but names them in the template of its workload. */
  podSource(pod: Pod | KubeObject, ...fields: readonly FieldPath[]): Source {
    const workload = this.workloadOf(pod)
    const template = templateOf(workload)?.path ?? []
    return fieldSource(workload, ...fields.map((field) => [...template, ...field]))
  }
}

/** Indexes the components' deadlines by type and subject, because a dead worker has a deadline for each pod. */
function deadlinesBySubject({ machinery }: DiagnosisContext): ReadonlyMap<string, Deadline> {
  return new Map(
    machinery?.state.deadlines?.map((one) => {
      const subject = 'pod' in one ? one.pod : 'lease' in one ? one.lease : one.machine
      return [`${one.type} ${subject}`, one]
    }),
  )
}
