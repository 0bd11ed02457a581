// One swarm run: a random cluster gets random workload and faults, then must converge. Invariants
// are checked throughout.
import {
  CONFIGMAPS,
  DEPLOYMENTS,
  ENDPOINTSLICES,
  NODES,
  PODS,
  REPLICASETS,
  SERVICES,
} from '../../api/resources'
import { masterNames } from '../../cluster/addresses'
import { EtcdClient } from '../../control-plane/etcd/client'
import type { MemberInspection } from '../../control-plane/etcd/inspection'
import { hopText } from '../../lab/hop-text'
import { type Random, randomStream } from '../../sim/random'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { prefixOf } from '../checkers/api-history'
import { CloudNews, cloudDisagreements } from '../checkers/cloud-rules'
import { EtcdHistory } from '../checkers/etcd-history'
import { checkHolders } from '../checkers/lease-rules'
import { Ledger } from '../checkers/ledger'
import { ObjectRules } from '../checkers/object-rules'
import { addObserver, Observer } from '../checkers/observer'
import { answersLost, RunningRules, watchRemovals } from '../checkers/physical-rules'
import { nameOf, QuietObjects } from '../checkers/quiet-objects'
import { disagreements } from '../checkers/quiet-rules'
import { RaftRules } from '../checkers/raft-rules'
import { type Scenario, scenario } from '../scenario/scenario'
import { cloudFaults, cloudWishes } from './cloud'
import { type Fault, faults, healAll } from './faults'
import { Registers } from './registers'
import { createSomething, type Wish, wishes } from './workload'

const watchable = [PODS, CONFIGMAPS, DEPLOYMENTS, REPLICASETS, SERVICES, ENDPOINTSLICES, NODES]
const lookEvery: Micros = millis(200)
const faultyTime: Micros = seconds(90)
const convergeMax: Micros = minutes(15)
/**
 * The convergence timeout with a cloud provider. The cluster autoscaler removes unneeded workers
 * after 10 minutes, some of them one at a time.
 */
const shrinkMax: Micros = minutes(60)
/**
 * How long to wait before confirming convergence. The cluster autoscaler checks every 10 s whether
 * a worker is needed.
 */
const secondLook: Micros = seconds(25)
const idleTime: Micros = seconds(40)
/**
 * The longest backoff of a client that could not reach an API server: 30 s, at most doubled by
 * jitter.
 */
const backOffMax: Micros = seconds(65)

/**
 * etcd's snapshot count, by seed. Every third seed keeps so short a log that a member needs a
 * snapshot after an outage.
 */
const snapshotCounts = [10_000, 10_000, 60]

/**
 * The key prefixes that an idle cluster keeps writing: heartbeats, compaction and keys that expire.
 */
const heartbeats = [
  '/registry/coordination.k8s.io/leases/',
  '/registry/masterleases/',
  '/registry/compact_rev_key',
  '/registry/events/',
  '/registry/nodes/',
]

export interface SeedReport {
  readonly seed: number
  readonly counts: ReadonlyMap<string, number>
  readonly revisions: number
  readonly virtualTime: Micros
  readonly traceHash: string
}

/** Where the machines of a swarm run are hosted. */
export type Site = 'bare metal' | 'cloud'

/**
 * Runs the swarm test for one seed. Throws if an invariant is violated or the cluster does not
 * converge.
 */
export function runSeed(seed: number, site: Site = 'bare metal'): SeedReport {
  return new SwarmRun(seed, site).run()
}

class SwarmRun {
  readonly #chance: Random
  readonly #c: Scenario
  readonly #ledger: Ledger
  readonly #history: EtcdHistory
  readonly #raft: RaftRules
  readonly #running: RunningRules
  readonly #cloud: CloudNews | undefined
  readonly #faults: readonly Fault[]
  readonly #wishes: readonly Wish[]
  readonly #lives = new Map<string, { program: unknown; life: number }>()
  #observer: Observer | undefined
  #registers: Registers | undefined
  #heals: { at: Micros; what: () => void }[] = []

  constructor(seed: number, site: Site) {
    const isCloud = site === 'cloud'
    const chance = randomStream(seed, isCloud ? 'swarm/cloud' : 'swarm')
    this.#chance = chance
    const half = <T>(all: { readonly [name: string]: T }): T[] =>
      Object.values(all).filter(() => chance.chance(500))
    this.#c = scenario({
      seed,
      masters: [1, 3, 3, 3, 5][chance.below(5)] as number,
      workers: chance.between(2, 6),
      latencyMicros: [100, 500, 2_000, 10_000][chance.below(4)] as number,
      etcdSnapshotCount: snapshotCounts[seed % snapshotCounts.length] as number,
      // Workers are small, so that pods soon trigger a scale-up.
      ...(isCloud ? { provider: 'cloud', hosted: chance.chance(500), workerCpu: '1' } : {}),
    })
    this.#ledger = new Ledger(this.#c.sim)
    const watched = watchable.filter(() => chance.chance(300))
    this.#history = new EtcdHistory(this.#ledger, watched.map(prefixOf))
    this.#raft = new RaftRules(this.#ledger, this.#c.sim)
    this.#running = new RunningRules(this.#ledger, this.#c.sim)
    this.#cloud = isCloud ? new CloudNews(this.#ledger) : undefined
    this.#faults = [...half(faults), ...(isCloud ? half(cloudFaults) : [])]
    this.#wishes = [...half(wishes), ...(isCloud ? Object.values(cloudWishes) : [])]
    new ObjectRules(this.#ledger, this.#history, {
      bootTime: minutes(1),
      answersLost: () => answersLost(this.#c.sim),
    })
    watchRemovals(this.#ledger, this.#c.sim, this.#history)
    addObserver(this.#c.sim, (env) => {
      const masters = masterNames(this.#c.spec)
      const [ledger, history] = [this.#ledger, this.#history]
      this.#registers = new Registers(env, masters, ledger)
      this.#observer = new Observer(env, { masters, watched, ledger, history })
      return this.#observer
    })
  }

  run(): SeedReport {
    const c = this.#c
    this.#look(() => this.#c.cluster.ready(), minutes(5), 'R20', 'the cluster does not boot')
    c.inject('swarm.registers', () => this.#registers?.start())
    const quietAt = c.now + faultyTime
    while (c.now < quietAt) this.#disturb()
    this.#registers?.end()
    this.#heals = []
    c.inject('swarm.heal', () => healAll(c))
    this.#converge()
    this.#conclude()
    return {
      seed: c.spec.seed,
      counts: this.#ledger.counts(),
      revisions: this.#history.revision,
      virtualTime: c.now,
      traceHash: c.sim.traceHash(),
    }
  }

  /** Advances virtual time, and checks the Raft and leader election invariants at each step. */
  #advance(duration: Micros): void {
    const end = this.#c.now + duration
    while (this.#c.now < end) {
      this.#c.advance(Math.min(lookEvery, end - this.#c.now))
      for (const machine of this.#c.sim.machines) {
        const process = machine.process('etcd')
        if (process?.status !== 'running') continue
        let known = this.#lives.get(machine.id)
        if (known?.program !== process.program) {
          known = { program: process.program, life: (known?.life ?? 0) + 1 }
          this.#lives.set(machine.id, known)
        }
        this.#raft.look(process.program.inspect?.() as MemberInspection, known.life)
      }
      checkHolders(this.#ledger, this.#c.sim)
    }
  }

  #disturb(): void {
    const c = this.#c
    this.#advance(lookEvery)
    if (c.now % seconds(1) < lookEvery) {
      this.#running.look()
      if (c.state.provider) this.#cloud?.look(c.state.provider)
    }
    const due = this.#heals.filter(({ at }) => at <= c.now)
    this.#heals = this.#heals.filter(({ at }) => at > c.now)
    for (const { what } of due) c.inject('swarm.heal', what)
    if (this.#chance.chance(60)) this.#break()
    if (this.#chance.chance(150)) this.#wish()
  }

  #break(): void {
    const fault = this.#faults[this.#chance.below(Math.max(1, this.#faults.length))]
    if (!fault) return
    this.#c.inject('swarm.break', () =>
      fault(this.#c, this.#chance, (after, what) => {
        this.#heals.push({ at: this.#c.now + after, what })
      }),
    )
  }

  #wish(): void {
    const chance = this.#chance
    const wish = this.#wishes[chance.below(Math.max(1, this.#wishes.length))]
    const world = { history: this.#history, ledger: this.#ledger }
    const request = chance.chance(300) ? createSomething(world, chance) : wish?.(world, chance)
    if (request) this.#c.inject('swarm.wish', () => this.#c.cluster.outside.send(request))
  }

  /**
   * Advances until `done` returns true. Reports a violation of `rule` if `timeout` passes first.
   */
  #look(done: () => boolean, within: Micros, rule: string, otherwise: string): void {
    const end = this.#c.now + within
    while (!done()) {
      this.#ledger.demand(this.#c.now < end, rule, otherwise)
      this.#advance(seconds(1))
    }
  }

  #converge(): void {
    const c = this.#c
    const end = c.now + (this.#cloud ? shrinkMax : convergeMax)
    for (;;) {
      this.#advance(seconds(2))
      this.#running.look()
      let open = this.#disagreements()
      if (this.#cloud && open.length === 0 && c.cluster.settled()) {
        this.#advance(secondLook)
        open = this.#disagreements()
      }
      if (open.length === 0 && c.cluster.settled()) break
      if (c.now < end) continue
      const [first = 'R20: settled() stays false'] = open
      const [rule = ''] = first.split(':')
      this.#ledger.demand(false, rule, `does not converge: ${open.slice(0, 5).join('; ')}`)
    }
    this.#advance(backOffMax)
    // Some runs then idle long enough for the API servers to compact etcd's history twice.
    if (this.#chance.chance(80)) this.#advance(minutes(11))
  }

  #disagreements(): readonly string[] {
    const objects = new QuietObjects(this.#history.state)
    const { provider } = this.#c.state
    return [
      ...disagreements(objects, this.#c.sim),
      ...(provider ? cloudDisagreements(objects, provider) : []),
    ]
  }

  #conclude(): void {
    this.#advance(seconds(5))
    this.#membersAgree()
    this.#servicesAnswer()
    this.#staysQuiet()
    for (const stream of this.#observer?.streams ?? []) stream.conclude()
    this.#registers?.conclude()
    const open = this.#disagreements()
    const [first] = open
    this.#ledger.demand(first === undefined, first?.split(':')[0] ?? '', open.join('; '))
  }

  /**
   * Checks M5: every member has the same `hashKv` at the latest observed revision. The hashes are
   * requested again if a compaction happened between two members' responses.
   */
  #membersAgree(): void {
    const env = this.#observer?.env
    if (!env) return
    const { revision } = this.#history
    const ask = (master: string) => {
      const client = new EtcdClient(env, [master])
      const future = this.#c.inject('swarm.hash', () => env.spawn(client.hashKv(revision)))
      this.#look(() => future.done, seconds(20), 'R20', `${master} returns no hash`)
      return future.value?.ok ? future.value.value : undefined
    }
    const masters = masterNames(this.#c.spec)
    let answers = masters.map(ask)
    const compactions = () => new Set(answers.map((answer) => answer?.compactRevision))
    if (compactions().size > 1) answers = masters.map(ask)
    const texts = answers.map((a) => (a ? `${a.hash} after ${a.compactRevision}` : 'none'))
    const what = () => `hashes at ${revision} differ: ${texts.join(', ')}`
    this.#ledger.demand(new Set(texts).size === 1 && texts[0] !== 'none', 'M5', what)
  }

  /** Checks NW1: requests to a Service with ready pods succeed, and only those pods serve them. */
  #servicesAnswer(): void {
    const objects = new QuietObjects(this.#history.state)
    for (const service of objects.services) {
      const behind = objects.behind(service).map(nameOf)
      if (!service.spec.selector || behind.length === 0) continue
      const { name, namespace } = service.metadata
      // CoreDNS serves HTTP only on its metrics port, and its own pods can't resolve cluster names.
      const isDns = name === 'kube-dns'
      const url = isDns
        ? `http://${service.spec.clusterIP}:9153/metrics`
        : `http://${name}.${namespace}`
      for (let i = 0; i < 4; i++) {
        this.#expectAnswer(i % 2 === 0 ? 'outside' : `pod/${behind[0]}`, url, behind)
      }
      const publicIp = service.status?.loadBalancer?.ingress?.[0]?.ip
      if (publicIp) this.#expectAnswer('internet', `http://${publicIp}`, behind)
    }
  }

  #expectAnswer(from: string, url: string, pods: readonly string[]): void {
    const { status, pod = '', error, hops = [] } = this.#c.request(from, url)
    const what = () => {
      const way = hops.map(hopText).join(' ')
      return `${from} requested ${url}: ${status} ${error ?? ''} by ${pod}. ${way}`
    }
    this.#ledger.demand(status === 200 && pods.includes(pod), 'NW1', what)
  }

  /** Checks CM14: at quiescence, only heartbeats are written to etcd. */
  #staysQuiet(): void {
    const from = this.#history.revision + 1
    this.#advance(idleTime)
    for (let revision = from; revision <= this.#history.revision; revision++) {
      for (const { type, kv } of this.#history.at(revision)) {
        const expected = heartbeats.some((prefix) => kv.key.startsWith(prefix))
        this.#ledger.demand(expected, 'CM14', () => `${type} of ${kv.key} in an idle cluster`)
      }
    }
  }
}
