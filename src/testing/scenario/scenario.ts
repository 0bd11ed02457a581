import {
  apiVersionOf,
  type KubeObject,
  keyOf,
  type ResourceRef,
  resourcePath,
  splitKey,
} from '#engine/api/object'
import * as resources from '#engine/api/resources'
import { ApiClient, type ObjectList } from '#engine/client/api-client'
import type { ApiRequest, ApiResponse, Result } from '#engine/client/request'
import { resultOf } from '#engine/client/result'
import { apiServerPort } from '#engine/client/wire'
import type { Cluster, ClusterOptions } from '#engine/cluster/cluster'
import { administrator } from '#engine/cluster/outside'
import { isReadOnly } from '#engine/cluster/read-only'
import type { LabCommand, TrafficResponse } from '#engine/lab/commands/commands'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import type { Simulation } from '#engine/sim/simulation'
import type { Future } from '#engine/sim/task'
import { type Micros, millis, minutes, seconds } from '#engine/sim/time'
import { AccessChecker } from '../checkers/access-rules'
import { createCluster } from '../fixtures/create-cluster'
import { describeCommand, ScenarioFailure, type ScenarioStep } from './failure'
import { MachineHandle } from './machine-handle'
import { objectsOf } from './manifest'
import { WatchedView } from './view'

const bootTimeout = minutes(10)
const responseTimeout = minutes(2)
const pollInterval = millis(100)
const maxEventsPerInstant = 100_000

/**
 * Creates a cluster for a test, with the operations that a user has in the lab. Calls are
 * synchronous, and advance virtual time as needed.
 */
export function scenario(spec: Partial<ClusterSpec> = {}, options: ClusterOptions = {}): Scenario {
  return new Scenario(spec, options)
}

interface Rule {
  readonly what: string
  readonly holds: () => boolean
}

export class Scenario {
  readonly spec: ClusterSpec
  readonly cluster: Cluster
  /** Checks that no component is refused (AU1). A test that revokes a permission disables it. */
  readonly access: AccessChecker
  readonly #steps: ScenarioStep[] = []
  readonly #rules = new Set<Rule>()
  readonly #views = new Map<ResourceRef, WatchedView<KubeObject>>()
  #changed = false
  #lastEvent: Micros = -1
  #eventsThisInstant = 0

  constructor(spec: Partial<ClusterSpec>, options: ClusterOptions = {}) {
    this.spec = { ...defaultSpec, ...spec }
    this.cluster = createCluster(this.spec, { freezes: true, ...options })
    this.access = new AccessChecker(this.cluster, this.spec)
  }

  get sim(): Simulation {
    return this.cluster.sim
  }

  get now(): Micros {
    return this.sim.now
  }

  get state(): ReturnType<Cluster['physicalState']> {
    return this.cluster.physicalState()
  }

  /** Runs until every Node is registered and Ready, and the add-ons are installed. */
  boot(timeout: Micros = bootTimeout): void {
    this.until(
      'the cluster is ready',
      () => this.cluster.ready() && this.cluster.hasAddOns(),
      timeout,
    )
  }

  advance(duration: Micros): void {
    this.#runTo(this.now + duration)
  }

  /**
   * Runs until `condition` holds, checking it every 100 ms of virtual time. Fails after `timeout`.
   */
  until(what: string, condition: () => boolean, timeout: Micros = minutes(5)): void {
    const end = this.now + timeout
    while (!condition()) {
      if (this.now >= end)
        this.fail(`timed out after ${timeout / seconds(1)} s waiting until: ${what}`)
      this.#runTo(Math.min(end, this.now + pollInterval))
    }
  }

  /**
   * Asserts a condition after every event that changes a view. Returns a function that removes the
   * assertion.
   */
  always(what: string, holds: () => boolean): () => void {
    const rule = { what, holds }
    this.#rules.add(rule)
    this.#changed = true
    return () => this.#rules.delete(rule)
  }

  expect(what: string, holds: boolean): void {
    if (!holds) this.fail(what)
  }

  fail(message: string, cause?: unknown): never {
    throw new ScenarioFailure(
      message,
      { spec: this.spec, now: this.now, steps: this.#steps },
      cause,
    )
  }

  /** Runs until the cluster has converged. */
  settle(timeout: Micros = minutes(10)): void {
    this.until('the cluster is settled', () => this.cluster.settled(), timeout)
  }

  machine(id: string): MachineHandle {
    return new MachineHandle(
      id,
      (command) => this.perform(command),
      () => this.state.machines.find((machine) => machine.id === id),
    )
  }

  perform(command: LabCommand): void {
    const error = this.inject('lab.command', () => this.tryPerform(command))
    if (error) this.fail(`${describeCommand(command)}: ${error}`)
  }

  /**
   * Performs a lab command, and returns its error if it cannot be performed now. Must be called
   * inside a simulation event.
   */
  tryPerform(command: LabCommand): string | undefined {
    this.#record(describeCommand(command))
    return this.cluster.perform(command)
  }

  /** Sends a request to the API server as the administrator, and waits for the result. */
  send<T>(request: ApiRequest): Result<T> {
    return resultOf<T>(this.sendRaw(request))
  }

  /** Sends a request like `send`, but returns the raw response with its status code. */
  sendRaw(request: ApiRequest): ApiResponse {
    if (request.method !== 'GET') this.#record(`${request.method} ${request.path}`)
    const send = () => this.cluster.outside.send(request)
    const future = isReadOnly(request)
      ? this.runReadOnly(send)
      : this.inject('client.request', send)
    return this.#await(future, `${request.method} ${request.path}`)
  }

  /** Sends a request directly to one master's API server, bypassing the load balancer. */
  sendTo<T>(master: string, request: ApiRequest): Result<T> {
    this.#record(`${request.method} ${request.path} at ${master}`)
    const server = `${master}:${apiServerPort}`
    const future = this.inject('client.request', () => {
      const { env } = this.cluster.outside
      const client = new ApiClient(env, { server, identity: administrator, userAgent: 'kubarium' })
      return env.spawn(client.request<T>(request))
    })
    return this.#await(future, `${request.method} ${request.path} at ${master}`)
  }

  get<T extends KubeObject>(ref: ResourceRef<T>, key: string): T | undefined {
    const result = this.send<T>({ method: 'GET', path: resourcePath(ref, splitKey(key)) })
    if (result.ok) return result.value
    if (result.error.code === 404) return undefined
    return this.fail(`get ${ref.resource} ${key}: ${result.error.message}`)
  }

  list<T extends KubeObject>(ref: ResourceRef<T>, namespace?: string): readonly T[] {
    const path = resourcePath(ref, { namespace })
    return this.#unwrap(this.send<ObjectList<T>>({ method: 'GET', path }), path).items
  }

  /**
   * Returns a watch-based cache of a resource, which can be read without advancing time. The first
   * call waits for the initial list.
   */
  view<T extends KubeObject>(ref: ResourceRef<T>): WatchedView<T> {
    let view = this.#views.get(ref as ResourceRef) as WatchedView<T> | undefined
    if (!view) {
      const outside = () => this.cluster.outside
      const onChange = () => {
        this.#changed = true
      }
      view = this.runReadOnly(() => new WatchedView(outside, ref, onChange))
      this.#views.set(ref as ResourceRef, view as unknown as WatchedView<KubeObject>)
    }
    const { synced } = view
    const current = view
    if (!synced) this.until(`${ref.resource} are listed`, () => current.synced)
    return view
  }

  /** Creates each object of a manifest, or patches the object if it already exists. */
  apply(manifest: string | KubeObject | readonly KubeObject[]): void {
    for (const object of objectsOf(manifest)) {
      const result = this.tryApply(object)
      if (!result.ok) this.fail(`apply ${object.kind} ${keyOf(object)}: ${result.error.message}`)
    }
  }

  tryApply(object: KubeObject): Result<KubeObject> {
    const ref = refOf(object)
    const { name, namespace = ref.namespaced ? 'default' : undefined } = object.metadata
    const created = this.send<KubeObject>({
      method: 'POST',
      path: resourcePath(ref, { namespace }),
      body: object,
    })
    if (created.ok || created.error.reason !== 'AlreadyExists') return created
    return this.send<KubeObject>({
      method: 'PATCH',
      path: resourcePath(ref, { namespace, name }),
      contentType: 'application/strategic-merge-patch+json',
      body: object,
    })
  }

  patch<T extends KubeObject>(ref: ResourceRef<T>, key: string, body: object): T {
    const path = resourcePath(ref, splitKey(key))
    const contentType = 'application/strategic-merge-patch+json'
    return this.#unwrap(this.send<T>({ method: 'PATCH', path, contentType, body }), path)
  }

  delete(ref: ResourceRef, key: string): void {
    const path = resourcePath(ref, splitKey(key))
    this.#unwrap(this.send({ method: 'DELETE', path }), path)
  }

  /**
   * Sends an HTTP request through the cluster's network. `from` is the client, such as `outside` or
   * `pod/NAMESPACE/NAME`.
   */
  request(from: string, url: string): TrafficResponse {
    const future = this.inject('lab.request', () => this.cluster.request(from, url))
    if (typeof future === 'string') return this.fail(future)
    return this.#await(future, `a request to ${url}`)
  }

  /**
   * Sends `count` requests, and returns how many each pod served. Fails unless every request
   * succeeds.
   */
  responsesByPod(url: string, count: number, from = 'outside'): ReadonlyMap<string, number> {
    const counts = new Map<string, number>()
    for (let i = 0; i < count; i++) {
      const { status, pod = '?', error } = this.request(from, url)
      if (status !== 200) this.fail(`${url} returned ${status} ${error ?? ''} from ${pod}`)
      counts.set(pod, (counts.get(pod) ?? 0) + 1)
    }
    return counts
  }

  /**
   * The machine whose etcd member is leader in the highest term among running members. Undefined if
   * that term has no leader.
   */
  get etcdLeader(): string | undefined {
    const running = this.state.etcd.filter(({ role }) => role !== 'down')
    const term = Math.max(0, ...running.map((member) => member.term))
    return running.find((member) => member.role === 'leader' && member.term === term)?.machine
  }

  expectLeader(timeout: Micros = seconds(10)): string {
    this.until('etcd has a leader', () => this.etcdLeader !== undefined, timeout)
    return this.etcdLeader as string
  }

  /**
   * Returns the machine whose process considers itself the holder of this lease. Undefined if there
   * is none.
   */
  leaseHolder(name: string): string | undefined {
    return this.state.leases.find((lease) => lease.name === name)?.machine
  }

  /**
   * Runs an action whose read-only requests are served by a separate event loop (the read-only loop), so
   * that they don't affect the run.
   */
  runReadOnly<T>(action: () => T): T {
    let result: { value: T } | undefined
    this.sim.runReadOnly(() => {
      result = { value: action() }
    })
    return (result as { value: T }).value
  }

  /** Runs an action as an external input to the run, between two simulation events. */
  inject<T>(kind: string, action: () => T): T {
    let result: { value: T } | undefined
    this.sim.inject(kind, () => {
      result = { value: action() }
    })
    return (result as { value: T }).value
  }

  #await<T>(future: Future<T>, what: string): T {
    const end = this.now + responseTimeout
    while (!future.done) {
      if (this.now >= end || !this.#step()) this.fail(`no response to ${what}`)
    }
    return future.value as T
  }

  #unwrap<T>(result: Result<T>, what: string): T {
    if (!result.ok) this.fail(`${what}: ${result.error.message}`)
    return result.value
  }

  #runTo(end: Micros): void {
    for (;;) {
      const next = this.sim.nextEventTime
      if (next === undefined || next > end) break
      this.#step()
    }
    this.sim.runUntil(end)
    const violation = this.access.check()
    if (violation) this.fail(violation)
  }

  #step(): boolean {
    const next = this.sim.nextEventTime
    if (next === undefined) return false
    this.sim.step()
    this.#eventsThisInstant = next === this.#lastEvent ? this.#eventsThisInstant + 1 : 0
    this.#lastEvent = next
    if (this.#eventsThisInstant > maxEventsPerInstant)
      this.fail('livelock: too many events at one instant')
    if (this.#changed) {
      this.#changed = false
      for (const { what, holds } of this.#rules) if (!holds()) this.fail(`no longer true: ${what}`)
    }
    return true
  }

  #record(what: string): void {
    this.#steps.push({ time: this.now, what })
  }
}

const refs = Object.values(resources) as readonly ResourceRef[]

export function refOf(object: KubeObject): ResourceRef {
  const ref = refs.find((r) => r.kind === object.kind && apiVersionOf(r) === object.apiVersion)
  if (!ref) throw new Error(`no resource for ${object.apiVersion} ${object.kind}`)
  return ref
}
