import type { Micros } from '#engine/sim/time'

/** Thrown when a run violates a rule of a SPEC.md. */
export class Violation extends Error {
  override readonly name = 'Violation'
  readonly rule: string

  constructor(rule: string, message: string, run: { readonly seed: number; readonly now: Micros }) {
    super(`${rule}: ${message} (seed ${run.seed}, t=${run.now} µs)`)
    this.rule = rule
  }
}

/**
 * Receives the checkers' assertions: invariants that must hold, and rare events that should occur
 * in at least some runs.
 */
export class InvariantReporter {
  readonly #run: { readonly seed: number; readonly now: Micros }
  readonly #counts = new Map<string, number>()

  constructor(run: { readonly seed: number; readonly now: Micros }) {
    this.#run = run
  }

  get now(): Micros {
    return this.#run.now
  }

  /**
   * Throws a `Violation` unless `holds` is true. `rule` is a rule number from a SPEC.md, such as
   * `R1` or `A9`.
   */
  assert(holds: boolean, rule: string, message: string | (() => string)): void {
    if (!holds)
      throw new Violation(rule, typeof message === 'string' ? message : message(), this.#run)
  }

  /** Counts one occurrence of a rare event, to show which situations the runs have covered. */
  sometimes(event: RareEvent): void {
    this.#counts.set(event, (this.#counts.get(event) ?? 0) + 1)
  }

  counts(): ReadonlyMap<string, number> {
    return this.#counts
  }
}

/**
 * Events that swarm runs should reach occasionally. An event that never occurs is a gap in
 * coverage.
 */
export const rareEvents = [
  'etcd elected another leader',
  'an etcd term had no leader',
  'an etcd member restarted',
  'an etcd member was replaced',
  'an operator changed a machine',
  'etcd lost its quorum',
  'an etcd watch was closed',
  'a store was compacted',
  'an etcd member caught up by a snapshot',
  'an API watch was closed',
  'an API watch was resumed',
  'an API watch expired (410)',
  'a register write had an unknown outcome',
  'a compare-and-swap was refused (409)',
  'a controller-manager took over',
  'a scheduler took over',
  'a node became NotReady',
  'a pod was evicted from a lost node',
  'a container was restarted',
  'a container backed off (CrashLoopBackOff)',
  'a pod was orphaned by a label',
  'a rollout was interrupted by another',
  'a namespace with pods was deleted',
  'a pod could not be scheduled at first',
] as const

/** Additional events that swarm runs with a cloud provider should reach occasionally. */
export const cloudRareEvents = [
  'a load balancer was created',
  'a load balancer was deleted',
  'a node group scaled up',
  'a node group scaled down',
  'the cloud API was failing or throttled',
] as const

/** The events that the storage swarm should reach occasionally. */
export const storageRareEvents = [
  'a disk moved to another machine',
  'a disk was taken from a dead machine',
  'a disk was taken from an isolated machine',
] as const

/** The events that the diagnosis swarm should reach occasionally. */
export const diagnosisRareEvents = [
  'the control plane was stuck',
  'a part of the app was stuck',
  'a wait lasted until its deadline',
  'a result counted the failed visits',
  'a result accounted for a long action',
] as const

export type RareEvent = (
  | typeof rareEvents
  | typeof cloudRareEvents
  | typeof storageRareEvents
  | typeof diagnosisRareEvents
)[number]
