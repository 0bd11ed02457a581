// Records who did what and why. Nothing here influences a run: components read the record only to
// find the causes of their own steps (K26).
import { type Action, Actions } from './actions'
import { FaultCauses } from './fault-causes'
import { GapRecord } from './gap-record'
import type { Micros } from './time'

/** A step's position in the record, from 1. A replay of the run assigns the same ids. */
export type StepId = number

/** The number of steps that the record keeps. Older steps are forgotten. */
export const stepsMax = 50_000

/** The number of earlier steps that one cause can name. */
export const causesPerStepMax = 8

/** The object that a step concerns. `namespace` is empty for a cluster-scoped object. */
export interface StepObject {
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

/** What a component observed before it acted. */
export interface Decision {
  /**
   * A clause in the past tense, whose subject is the component: `wanted 3 pods and saw 0`. It must
   * read well when followed by ", so it created …".
   */
  readonly saw: string
  /** Identifies a decision that a caption words differently. `client/causes.ts` has the codes. */
  readonly code?: string | undefined
  /** The number of objects that `saw` accounts for, such as the missing pods. Undefined for any number. */
  readonly count?: number | undefined
  /** The object whose key a script took from its queue. Undefined for any other actor. */
  readonly reconciled?: StepObject
  /** A rule of `client/rules.ts`. Undefined unless the decision follows one that a result can state. */
  readonly rule?: unknown
  /** The data behind the decision, such as the scheduler's scores. */
  readonly table?: DecisionTable
}

export interface DecisionTable {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (string | number)[])[]
}

/** Why the running code runs. */
export interface EventCause {
  /** The steps that led here, the decisive one first. Empty if the cause is unknown. */
  readonly steps: readonly StepId[]
  readonly decision?: Decision | undefined
  /** The action of an input that has no step yet, such as a request on its way. */
  readonly action?: Action | undefined
}

export const unknownCause: EventCause = { steps: [] }

/** The part of a step that the acting component supplies. */
export interface StepAction {
  /** `user`, or the component's name in Kubernetes: `kubelet`, `replicaset-controller`. */
  readonly actor: string
  readonly verb: string
  /** The machine on which the actor runs. For a lab command, its target, or empty if it has none. */
  readonly machine: string
  /** The pod in which the actor runs. Undefined unless the actor is a user's script. */
  readonly pod?: StepObject | undefined
  readonly object?: StepObject | undefined
  /**
   * What the actor did, as a clause in the past tense: `pulled nginx:1.27`. Undefined for a write,
   * whose `detail` says it. A pod's step may have the placeholders `{pod}` and `{container}`.
   */
  readonly text?: string | undefined
  /** Data whose shape depends on `verb`. `client/causes.ts` lists the verbs. */
  readonly detail?: unknown
}

/** The fields of a step that identify its actor. */
export type StepActor = Pick<StepAction, 'actor' | 'machine' | 'pod'>

/** One recorded action: an input, a write to the store, a timeout, or work on a machine. */
export interface CauseStep extends StepAction {
  readonly id: StepId
  readonly time: Micros
  /** The steps that led to this one, the decisive one first. */
  readonly because: readonly StepId[]
  readonly decision: Decision | undefined
  /** The latest action among the step's causes. Undefined if it follows from none. */
  readonly action?: Action | undefined
}

/** The name under which a component can find a step again, such as the revision that it wrote. */
export type StepKey = string | number

/** The key of the latest step in which a member of the store won an election or lost its leader. */
export const leadershipKey: StepKey = 'leadership'

/** Combines two causes. The decisive step and the decision are those of `first`. */
export function mergeCauses(first: EventCause, second: EventCause): EventCause {
  if (first.steps.length === 0) return second
  if (first.steps.length >= causesPerStepMax) return first
  const added = second.steps.filter((id) => !first.steps.includes(id))
  if (added.length === 0) return first
  const steps = [...first.steps, ...added].slice(0, causesPerStepMax)
  return { steps, decision: first.decision }
}

/**
 * The latest `capacity` steps of a run, and the cause of the code that is running. The kernel
 * carries that cause into tasks, timers and messages, like Go's `context.Context` (K27).
 */
export class CauseRecord {
  /** The cause of the running code. An assignment lasts until the task or event ends. */
  current: EventCause = unknownCause
  readonly faults = new FaultCauses()
  readonly actions: Actions
  readonly gaps: GapRecord
  readonly #now: () => Micros
  readonly #capacity: number
  /** A ring buffer: the step with a given id is at `(id - 1) % capacity`. */
  readonly #steps: CauseStep[] = []
  /** The keys of the step at the same position in `#steps`. */
  readonly #keys: (readonly StepKey[] | undefined)[] = []
  /** The steps from which the step at the same position took its keys, in the order of its keys. */
  readonly #earlier: (StepId[] | undefined)[] = []
  readonly #byKey = new Map<StepKey, StepId>()
  readonly #listeners = new Set<(step: CauseStep) => void>()
  #lastId: StepId = 0
  /** The step of a running `attempt`, until it is certain that the attempt has an effect. */
  #attempted: readonly [StepAction, EventCause] | undefined

  constructor(now: () => Micros, capacity = stepsMax) {
    this.actions = new Actions(now)
    this.gaps = new GapRecord({ now, currentAction: () => this.currentAction?.id })
    this.#now = now
    this.#capacity = capacity
  }

  /** The id of the oldest step that is still recorded. */
  get firstId(): StepId {
    return Math.max(1, this.#lastId - this.#capacity + 1)
  }

  /** The id of the latest step, or 0 if there is none. */
  get lastId(): StepId {
    return this.#lastId
  }

  /** The number of keys that `find` knows. */
  get keyCount(): number {
    return this.#byKey.size
  }

  /** The latest action among the causes of the running code. Undefined if there is none. */
  get currentAction(): Action | undefined {
    let latest = this.current.action
    for (const id of this.current.steps) {
      const action = this.step(id)?.action
      if (action && action.id > (latest?.id ?? 0)) latest = action
    }
    return latest
  }

  /** Returns a step. Undefined if it has been forgotten, or hasn't happened yet. */
  step(id: StepId): CauseStep | undefined {
    if (id < this.firstId || id > this.#lastId) return undefined
    return this.#steps[(id - 1) % this.#capacity]
  }

  /**
   * Records a step whose cause is the current one, and returns the step as a cause for later work.
   * `find` returns it under each of `keys`, until a later step takes the key.
   */
  add(action: StepAction, keys?: readonly StepKey[]): EventCause {
    if (this.#attempted) this.#confirmAttempt()
    const id = ++this.#lastId
    const position = (id - 1) % this.#capacity
    for (const key of this.#keys[position] ?? []) {
      if (this.#byKey.get(key) === id - this.#capacity) this.#byKey.delete(key)
    }
    const { actor, verb, machine, pod, object, text, detail } = action
    const { steps: because, decision } = this.current
    const time = this.#now()
    const step: CauseStep = {
      id,
      time,
      actor,
      verb,
      machine,
      pod,
      object,
      text,
      detail,
      because,
      decision,
      action: this.currentAction,
    }
    if (actor === 'user') step.action?.noteInput(time)
    this.#steps[position] = step
    this.#keys[position] = keys
    this.#earlier[position] = keys && this.#takeKeys(keys, id)
    for (const listener of this.#listeners) listener(step)
    return { steps: [id] }
  }

  /** Makes `find` return the decisive step of `cause` under one more key. */
  addKey(key: StepKey, { steps: [id = 0] }: EventCause): void {
    if (this.#attempted) this.#confirmAttempt()
    if (!this.step(id)) return
    const position = (id - 1) % this.#capacity
    this.#keys[position] = [...(this.#keys[position] ?? []), key]
    this.#byKey.set(key, id)
  }

  /** Makes `find` return no step for a key, because the key now means something else. */
  releaseKey(key: StepKey): void {
    this.#byKey.delete(key)
  }

  /** Points the keys at a step. Returns the steps that had them, or undefined if all are new. */
  #takeKeys(keys: readonly StepKey[], id: StepId): StepId[] | undefined {
    let earlier: StepId[] | undefined
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index] as StepKey
      const holder = this.#byKey.get(key)
      if (holder !== undefined) {
        earlier ??= new Array<StepId>(keys.length).fill(0)
        earlier[index] = holder
      }
      this.#byKey.set(key, id)
    }
    return earlier
  }

  /** Yields the recorded steps with this key, newest first. */
  *history(key: StepKey): Generator<CauseStep> {
    for (let step = this.step(this.#byKey.get(key) ?? 0); step;) {
      yield step
      const position = (step.id - 1) % this.#capacity
      step = this.step(this.#earlier[position]?.[this.#keys[position]?.indexOf(key) ?? 0] ?? 0)
    }
  }

  /** Records a step like `add`, and makes it the current cause. */
  enter(action: StepAction, keys?: readonly StepKey[]): void {
    this.current = this.add(action, keys)
  }

  /**
   * Runs `perform` with the input `action` as its cause. If `perform` returns an error, and caused
   * no other step, the input is not recorded.
   */
  attempt(action: StepAction, perform: () => string | undefined): string | undefined {
    this.#attempted = [action, { steps: [], action: this.currentAction }]
    const error = this.within({ steps: [this.#lastId + 1] }, perform)
    if (error === undefined) this.#confirmAttempt()
    this.#attempted = undefined
    return error
  }

  #confirmAttempt(): void {
    const [action, cause = unknownCause] = this.#attempted ?? []
    this.#attempted = undefined
    if (action) this.within(cause, () => this.add(action))
  }

  /** Returns the latest step with this key as a cause, or the unknown cause if there is none. */
  find(key: StepKey): EventCause {
    const id = this.#byKey.get(key)
    return id === undefined ? unknownCause : { steps: [id] }
  }

  /**
   * Attaches a decision to the steps that the running task causes from now on. If `because` is
   * known, it replaces the current cause.
   */
  decide(decision: Decision, because: EventCause = unknownCause): void {
    const { steps } = because.steps.length > 0 ? because : this.current
    this.current = { steps, decision }
  }

  /** Runs `action` with the given cause, then restores the current one. */
  within<T>(cause: EventCause, action: () => T): T {
    const outer = this.current
    this.current = cause
    try {
      return action()
    } finally {
      this.current = outer
    }
  }

  /**
   * Calls `listener` with each new step, in the middle of an event, so it must only read. Returns a
   * function that unsubscribes.
   */
  subscribe(listener: (step: CauseStep) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }
}
