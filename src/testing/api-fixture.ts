import { cel } from '../api/cel/cel'
import type { PluginOverrides } from '../api/kinds/admission/all-plugins'
import { ApiClient } from '../client/api-client'
import type { Identity } from '../client/request'
import { apiServerPort } from '../client/wire'
import {
  hostedCredentialFlags,
  loadAuthenticationOptions,
} from '../cluster/control-plane/credentials'
import { Flags } from '../cluster/control-plane/flags'
import { masterPki, openIn } from '../cluster/control-plane/pki'
import { Aggregator } from '../control-plane/apiserver/aggregation/aggregator'
import type { AuthenticationOptions } from '../control-plane/apiserver/authentication/options'
import { customResources } from '../control-plane/apiserver/custom-resources/custom-resources'
import { kubeApiserver } from '../control-plane/apiserver/server'
import { etcdServer } from '../control-plane/etcd/server'
import { defaultSpec } from '../lab/spec'
import type { Machine } from '../sim/machine'
import type { ProcessEnv, ProcessFactory } from '../sim/process'
import { Simulation } from '../sim/simulation'
import type { Future, Task } from '../sim/task'
import { type Micros, millis, seconds } from '../sim/time'
import { memberOptions } from './etcd/peers'

const epochMs = Date.UTC(2026, 0, 1)

export const admin: Identity = { user: 'kubernetes-admin', groups: ['system:masters'] }

export interface ApiFixtureOptions {
  /** The number of masters, each with an etcd member and an API server. Defaults to 1. */
  readonly masters?: number
  readonly seed?: number
  readonly latencyMicros?: Micros
  /** The admission plugins to enable and disable. */
  readonly plugins?: PluginOverrides
}

export interface ApiFixture {
  readonly sim: Simulation
  /** The master machines, in order from `master-1`. */
  readonly masters: readonly Machine[]
  /** The machine that the test's API client runs on. */
  readonly clientMachine: Machine
  /** The environment of the client process, for informers, event recorders and similar. */
  readonly env: ProcessEnv
  /** A client of the first master's API server, authenticated as `kubernetes-admin`. */
  readonly client: ApiClient
  /**
   * Creates a client of the API server on the master with this zero-based index. The identity
   * defaults to the administrator.
   */
  clientOf(master: number, identity?: Identity): ApiClient
  /**
   * Runs a task in the client process and returns its result. Throws after `timeout` of virtual
   * time, 60 s by default.
   */
  runTask<T>(task: Task<T>, timeout?: Micros): T
  /** Advances virtual time. */
  advance(by: Micros): void
  /**
   * Advances in steps of 100 ms until the condition holds. Throws after `timeout`, 60 s by default.
   */
  until(condition: () => boolean, timeout?: Micros): void
  /** Restarts a master's etcd member after its process has exited. */
  startEtcd(master: number): void
  /** Starts a process on the named machine, or by default on the client's machine. */
  start(name: string, factory: ProcessFactory, machine?: string): void
}

/**
 * Creates a simulation with etcd, API servers and a client machine, and waits until the servers are
 * ready.
 *
 * ```ts
 * const api = apiFixture() // One master; pass { masters: 3 } for three.
 * const pod = api.runTask(api.client.create(PODS, { metadata: { … }, spec: { … } }))
 * api.start('kube-scheduler', (env) => new Scheduler(env, …))
 * api.until(() => …) // Or api.advance(seconds(5)).
 * ```
 *
 * The namespaces `default` and `kube-system` exist. No controllers run, so call
 * `createServiceAccount(api)` before creating a pod.
 */
export function apiFixture(options: ApiFixtureOptions = {}): ApiFixture {
  const { masters: count = 1, seed = 1, latencyMicros = 500 } = options
  const sim = new Simulation({ seed, epochMs, latencyMicros })
  const masters: Machine[] = []
  for (let i = 0; i < count; i++) masters.push(addMaster(sim, i, options))
  let env: ProcessEnv | undefined
  const clientMachine = sim.addMachine({
    id: 'client',
    ip: '10.0.1.1',
    bootMicros: millis(1),
    boot: (host) => {
      host.start('client', (processEnv) => {
        env = processEnv
        return { start: () => {} }
      })
    },
  })
  for (const machine of sim.machines) machine.powerOn()
  const isReady = () => env !== undefined && masters.every((machine) => isServerReady(machine))
  advanceUntil(sim, isReady, seconds(60))
  const clientEnv = env as unknown as ProcessEnv
  const clientOf = (master: number, identity = admin) =>
    new ApiClient(clientEnv, {
      server: `${masters[master]?.ip}:${apiServerPort}`,
      identity,
      userAgent: 'test',
    })
  return {
    sim,
    masters,
    clientMachine,
    env: clientEnv,
    client: clientOf(0),
    clientOf,
    runTask: (task, timeout = seconds(60)) => runTask(sim, clientEnv, task, timeout),
    advance: (by) => void sim.runUntil(sim.now + by),
    until: (condition, timeout = seconds(60)) => advanceUntil(sim, condition, timeout),
    startEtcd: (master) =>
      sim.inject(
        'test.start',
        () => void masters[master]?.start('etcd', etcdMemberOf(master, count)),
      ),
    start(name, factory, machine) {
      const target = machine ? sim.machine(machine) : clientMachine
      if (!target) throw new Error(`no machine ${machine}`)
      sim.inject('test.start', () => void target.host(target.bootOwner).start(name, factory))
    },
  }
}

/** Creates a namespace's `default` ServiceAccount, which admission requires for pods. */
export function createServiceAccount(api: ApiFixture, namespace = 'default'): void {
  const body = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } }
  const path = `/api/v1/namespaces/${namespace}/serviceaccounts`
  const response = api.runTask(api.client.send({ method: 'POST', path, body }))
  if (response.status !== 201) throw new Error(JSON.stringify(response.body))
}

const ipOf = (master: number) => `10.0.0.${master + 1}`

function etcdMemberOf(master: number, count: number): ProcessFactory {
  const hosts = Array.from({ length: count }, (_, i) => ipOf(i))
  return etcdServer(memberOptions(hosts, master))
}

function addMaster(sim: Simulation, master: number, options: ApiFixtureOptions): Machine {
  const { masters: count = 1, plugins } = options
  return sim.addMachine({
    id: `master-${master + 1}`,
    ip: ipOf(master),
    bootMicros: millis(1),
    boot: (host) => {
      host.start('etcd', etcdMemberOf(master, count))
      host.start(
        'kube-apiserver',
        kubeApiserver({
          etcdEndpoints: ['127.0.0.1'],
          serviceCidr: '10.96.0.0/16',
          nodePortRange: { first: 30_000, last: 32_767 },
          advertiseAddress: ipOf(master),
          plugins,
          loadAggregator: () => Aggregator,
          customResources: () => customResources,
          authentication: authenticationOptions(master + 1),
          cel: () => cel,
        }),
      )
    },
  })
}

/** The authentication options that kubeadm gives an API server. */
function authenticationOptions(master: number): AuthenticationOptions {
  const open = openIn(masterPki(defaultSpec, master))
  const options = loadAuthenticationOptions(new Flags(new Map(hostedCredentialFlags)), open)
  if (typeof options === 'string') throw new Error(options)
  return options
}

function isServerReady(machine: Machine): boolean {
  const inspection = machine.process('kube-apiserver')?.program.inspect?.()
  return (inspection as { ready?: boolean } | undefined)?.ready === true
}

function runTask<T>(sim: Simulation, env: ProcessEnv, task: Task<T>, timeout: Micros): T {
  let future: Future<T> | undefined
  sim.inject('test.task', () => {
    future = env.spawn(task)
  })
  const deadline = sim.now + timeout
  while (!future?.done) {
    const next = sim.nextEventTime
    if (next === undefined || next > deadline) throw new Error(`task not done within ${timeout} µs`)
    sim.step()
  }
  return future.value as T
}

function advanceUntil(sim: Simulation, condition: () => boolean, timeout: Micros): void {
  const deadline = sim.now + timeout
  while (!condition()) {
    if (sim.now >= deadline) throw new Error(`condition not met within ${timeout} µs`)
    sim.runUntil(sim.now + millis(100))
  }
}
