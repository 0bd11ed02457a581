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
} from '#engine/api/resources'
import { masterNames } from '#engine/cluster/addresses'
import { memberOn } from '#engine/cluster/etcd-members'
import { EtcdClient } from '#engine/control-plane/etcd/client'
import { exitPanic } from '#engine/control-plane/etcd/raft-driver'
import { hopText } from '#engine/lab/traffic/hop-text'
import { type Random, randomStream } from '#engine/sim/random'
import { type Micros, millis, minutes, seconds } from '#engine/sim/time'
import { prefixOf } from '../checkers/api-history'
import { CloudEventCounter, cloudFindings } from '../checkers/cloud-rules'
import { EtcdHistory } from '../checkers/etcd-history'
import { checkSingleLeader } from '../checkers/lease-rules'
import { ObjectRules } from '../checkers/object-rules'
import { addObserver, Observer } from '../checkers/observer'
import { quiescenceFindings } from '../checkers/quiescence-rules'
import { RaftRules } from '../checkers/raft-rules'
import { InvariantReporter } from '../checkers/reporter'
import { checkPodRemovals, RuntimeRules, responsesLost } from '../checkers/runtime-rules'
import { nameOf, StoredObjects } from '../checkers/stored-objects'
import { checkerTls } from '../etcd/peers'
import { type Scenario, scenario } from '../scenario/scenario'
import { cloudActions, cloudFaults } from './cloud'
import { faults, healAll, type SwarmFault } from './faults'
import { MemberReplacement } from './member-replacement'
import { RandomOperator } from './operator-faults'
import { Registers } from './registers'
import { randomCreateRequest, type WorkloadAction, workloadActions } from './workload'

const watchable = [PODS, CONFIGMAPS, DEPLOYMENTS, REPLICASETS, SERVICES, ENDPOINTSLICES, NODES]
const checkInterval: Micros = millis(200)
const faultPhaseDuration: Micros = seconds(90)
const convergeTimeout: Micros = minutes(15)
/**
 * The convergence timeout with a cloud provider. The cluster autoscaler removes unneeded workers
 * after 10 minutes, some of them one at a time.
 */
const cloudConvergeTimeout: Micros = minutes(60)
/**
 * How long to wait before confirming convergence. The cluster autoscaler checks every 10 s whether
 * a worker is needed.
 */
const autoscalerRecheckDelay: Micros = seconds(25)
const idleTime: Micros = seconds(40)
/**
 * The longest backoff of a client that could not reach an API server: 30 s, at most doubled by
 * jitter.
 */
const maxBackoff: Micros = seconds(65)

/**
 * etcd's snapshot count, by seed. Every third seed keeps so short a log that a member needs a
 * snapshot after an outage.
 */
const snapshotCounts = [10_000, 10_000, 60]

/** The weight of operator faults, by seed. Every other fault has weight 1. */
const operatorWeights = [6, 0, 2, 1, 3]

/**
 * The key prefixes that an idle cluster keeps writing: heartbeats, compaction and keys that expire.
 */
const idleWritePrefixes = [
  '/registry/leases/',
  '/registry/masterleases/',
  '/registry/compact_rev_key',
  '/registry/events/',
  '/registry/minions/',
]

export interface SeedReport {
  readonly seed: number
  readonly counts: ReadonlyMap<string, number>
  readonly revisions: number
  readonly virtualTime: Micros
  readonly traceHash: string
  /** Lines to print, whether or not the seed has passed. */
  readonly findings?: readonly string[]
  /** Why the seed has failed, if it still ran to its end. Undefined if it has passed. */
  readonly failure?: string | undefined
}

export function reportOf(c: Scenario, reporter?: InvariantReporter): SeedReport {
  return {
    seed: c.spec.seed,
    counts: reporter?.counts() ?? new Map(),
    revisions: c.cluster.revision,
    virtualTime: c.now,
    traceHash: c.sim.traceHash(),
  }
}

/** Where the machines of a swarm run are hosted. */
export type SwarmSite = 'bare metal' | 'cloud'

/**
 * Runs the swarm test for one seed. Throws if an invariant is violated or the cluster does not
 * converge.
 */
export function runSeed(seed: number, site: SwarmSite = 'bare metal'): SeedReport {
  return new SwarmRun(seed, site).run()
}

class SwarmRun {
  readonly #random: Random
  readonly #c: Scenario
  readonly #reporter: InvariantReporter
  readonly #history: EtcdHistory
  readonly #raftRules: RaftRules
  readonly #runtimeRules: RuntimeRules
  readonly #cloudEvents: CloudEventCounter | undefined
  readonly #operator: RandomOperator
  readonly #faults: readonly SwarmFault[]
  readonly #actions: readonly WorkloadAction[]
  readonly #incarnations = new Map<string, { program: unknown; incarnation: number }>()
  #observer: Observer | undefined
  #registers: Registers | undefined
  #replacement: MemberReplacement | undefined
  #heals: { at: Micros; undo: () => void }[] = []

  constructor(seed: number, site: SwarmSite) {
    const isCloud = site === 'cloud'
    const random = randomStream(seed, isCloud ? 'swarm/cloud' : 'swarm')
    this.#random = random
    const randomHalf = <T>(all: { readonly [name: string]: T }): T[] =>
      Object.values(all).filter(() => random.chance(500))
    this.#c = scenario({
      seed,
      masters: [1, 3, 3, 3, 5][random.below(5)] as number,
      workers: random.between(2, 6),
      latencyMicros: [100, 500, 2_000, 10_000][random.below(4)] as number,
      etcdSnapshotCount: snapshotCounts[seed % snapshotCounts.length] as number,
      // Workers are small, so that pods soon trigger a scale-up.
      ...(isCloud ? { provider: 'cloud', hosted: random.chance(500), workerCpu: '1' } : {}),
    })
    this.#reporter = new InvariantReporter(this.#c.sim)
    const watched = watchable.filter(() => random.chance(300))
    this.#history = new EtcdHistory(this.#reporter, watched.map(prefixOf))
    this.#raftRules = new RaftRules(this.#reporter, this.#c.sim)
    this.#runtimeRules = new RuntimeRules(this.#reporter, this.#c.sim)
    this.#cloudEvents = isCloud ? new CloudEventCounter(this.#reporter) : undefined
    const { masters, hosted } = this.#c.spec
    const replaceMember: SwarmFault = () => this.#replacement?.start(random.between(1, masters))
    this.#operator = new RandomOperator(this.#c, this.#reporter)
    this.#faults = [
      ...randomHalf(faults),
      ...(isCloud ? randomHalf(cloudFaults) : []),
      ...(masters >= 3 && !hosted && seed % 4 !== 0 ? [replaceMember] : []),
      ...(hosted
        ? []
        : Array<SwarmFault>(operatorWeights[seed % operatorWeights.length]!).fill(
            this.#operator.fault,
          )),
    ]
    this.#actions = [
      ...randomHalf(workloadActions),
      ...(isCloud ? Object.values(cloudActions) : []),
    ]
    new ObjectRules(this.#reporter, this.#history, {
      bootTime: minutes(1),
      responsesLost: () => responsesLost(this.#c.sim),
    })
    checkPodRemovals(this.#reporter, this.#c.sim, this.#history)
    addObserver(this.#c.sim, (env) => {
      const masters = masterNames(this.#c.spec)
      const [reporter, history] = [this.#reporter, this.#history]
      this.#registers = new Registers(env, masters, reporter)
      this.#replacement = new MemberReplacement(env, this.#c, reporter)
      this.#observer = new Observer(env, {
        masters,
        watched,
        reporter,
        history,
        tls: checkerTls(this.#c.spec),
      })
      return this.#observer
    })
  }

  run(): SeedReport {
    const c = this.#c
    this.#advanceUntil(
      () => this.#c.cluster.ready(),
      minutes(5),
      'R20',
      'the cluster does not boot',
    )
    c.inject('swarm.registers', () => this.#registers?.start())
    const faultsEndAt = c.now + faultPhaseDuration
    while (c.now < faultsEndAt) this.#faultPhaseStep()
    this.#registers?.stopWorkers()
    this.#heals = []
    c.inject('swarm.heal', () => healAll(c))
    this.#operator.undoAll((done) => this.#advanceUntil(done, convergeTimeout, 'R20', 'ssh hangs'))
    this.#converge()
    this.#checkAtEnd()
    return {
      seed: c.spec.seed,
      counts: this.#reporter.counts(),
      revisions: this.#history.revision,
      virtualTime: c.now,
      traceHash: c.sim.traceHash(),
    }
  }

  /** Advances virtual time, and checks the Raft and leader election invariants at each step. */
  #advance(duration: Micros): void {
    const end = this.#c.now + duration
    while (this.#c.now < end) {
      this.#c.advance(Math.min(checkInterval, end - this.#c.now))
      for (const machine of this.#c.sim.machines) {
        const hasPanicked = machine.process('etcd')?.exited.value === exitPanic
        this.#reporter.assert(!hasPanicked, 'R4', () => `etcd panicked on ${machine.id}`)
        const member = memberOn(machine)
        if (!member) continue
        let current = this.#incarnations.get(machine.id)
        if (current?.program !== member) {
          current = { program: member, incarnation: (current?.incarnation ?? 0) + 1 }
          this.#incarnations.set(machine.id, current)
        }
        this.#raftRules.check(member.inspect(), current.incarnation)
      }
      checkSingleLeader(this.#reporter, this.#c.sim)
    }
  }

  #faultPhaseStep(): void {
    const c = this.#c
    this.#advance(checkInterval)
    if (c.now % seconds(1) < checkInterval) {
      this.#runtimeRules.check()
      if (c.state.provider) this.#cloudEvents?.observe(c.state.provider)
    }
    const due = this.#heals.filter(({ at }) => at <= c.now)
    this.#heals = this.#heals.filter(({ at }) => at > c.now)
    for (const { undo } of due) c.inject('swarm.heal', undo)
    if (this.#random.chance(60)) this.#injectFault()
    if (this.#random.chance(150)) this.#sendWorkloadRequest()
  }

  #injectFault(): void {
    const fault = this.#faults[this.#random.below(Math.max(1, this.#faults.length))]
    if (!fault) return
    this.#c.inject('swarm.break', () =>
      fault(this.#c, this.#random, (after, undo) => {
        this.#heals.push({ at: this.#c.now + after, undo })
      }),
    )
  }

  #sendWorkloadRequest(): void {
    const random = this.#random
    const action = this.#actions[random.below(Math.max(1, this.#actions.length))]
    const context = { history: this.#history, reporter: this.#reporter }
    const request = random.chance(300)
      ? randomCreateRequest(context, random)
      : action?.(context, random)
    if (request) this.#c.inject('swarm.wish', () => this.#c.cluster.outside.send(request))
  }

  /**
   * Advances until `done` returns true. Reports a violation of `rule` if `timeout` passes first.
   */
  #advanceUntil(done: () => boolean, timeout: Micros, rule: string, message: string): void {
    const end = this.#c.now + timeout
    while (!done()) {
      this.#reporter.assert(this.#c.now < end, rule, message)
      this.#advance(seconds(1))
    }
  }

  #converge(): void {
    const c = this.#c
    const end = c.now + (this.#cloudEvents ? cloudConvergeTimeout : convergeTimeout)
    for (;;) {
      this.#advance(seconds(2))
      this.#runtimeRules.check()
      let findings = this.#findings()
      if (this.#cloudEvents && findings.length === 0 && c.cluster.settled()) {
        this.#advance(autoscalerRecheckDelay)
        findings = this.#findings()
      }
      if (findings.length === 0 && c.cluster.settled()) break
      if (c.now < end) continue
      const [first = 'R20: settled() stays false'] = findings
      const [rule = ''] = first.split(':')
      this.#reporter.assert(false, rule, `does not converge: ${findings.slice(0, 5).join('; ')}`)
    }
    this.#advance(maxBackoff)
    // In 8% of runs, stay idle long enough for the API servers to compact etcd's history twice.
    if (this.#random.chance(80)) this.#advance(minutes(11))
  }

  #findings(): readonly string[] {
    const objects = new StoredObjects(this.#history.state)
    const { provider } = this.#c.state
    return [
      ...(this.#replacement?.isInProgress ? ['EM3: a member is still being replaced'] : []),
      ...quiescenceFindings(objects, this.#c.sim),
      ...(provider ? cloudFindings(objects, provider) : []),
    ]
  }

  #checkAtEnd(): void {
    this.#advance(seconds(5))
    this.#checkMemberHashes()
    this.#checkServices()
    this.#checkIdleWrites()
    for (const stream of this.#observer?.streams ?? []) stream.checkAtEnd()
    this.#registers?.checkAtEnd()
    const findings = this.#findings()
    const [first] = findings
    this.#reporter.assert(first === undefined, first?.split(':')[0] ?? '', findings.join('; '))
  }

  /**
   * Checks M5: every member has the same `hashKv` at the latest observed revision. The hashes are
   * requested again if a compaction happened between two members' responses.
   */
  #checkMemberHashes(): void {
    const env = this.#observer?.env
    if (!env) return
    const { revision } = this.#history
    const requestHash = (master: string) => {
      const client = new EtcdClient(env, [master], { tls: checkerTls(this.#c.spec) })
      const future = this.#c.inject('swarm.hash', () => env.spawn(client.hashKv(revision)))
      this.#advanceUntil(() => future.done, seconds(20), 'R20', `${master} returns no hash`)
      return future.value?.ok ? future.value.value : undefined
    }
    const masters = masterNames(this.#c.spec)
    let results = masters.map(requestHash)
    const compactions = () => new Set(results.map((result) => result?.compactRevision))
    if (compactions().size > 1) results = masters.map(requestHash)
    const summaries = results.map((a) => (a ? `${a.hash} after ${a.compactRevision}` : 'none'))
    const message = () => `hashes at ${revision} differ: ${summaries.join(', ')}`
    this.#reporter.assert(new Set(summaries).size === 1 && summaries[0] !== 'none', 'M5', message)
  }

  /** Checks NW1: requests to a Service with ready pods succeed, and only those pods serve them. */
  #checkServices(): void {
    const objects = new StoredObjects(this.#history.state)
    for (const service of objects.services) {
      const readyPods = objects.readyPodsOf(service).map(nameOf)
      if (!service.spec.selector || readyPods.length === 0) continue
      const { name, namespace } = service.metadata
      // CoreDNS serves HTTP only on its metrics port, and its own pods can't resolve cluster names.
      const isDns = name === 'kube-dns'
      const url = isDns
        ? `http://${service.spec.clusterIP}:9153/metrics`
        : `http://${name}.${namespace}`
      for (let i = 0; i < 4; i++) {
        this.#checkRequest(i % 2 === 0 ? 'outside' : `pod/${readyPods[0]}`, url, readyPods)
      }
      const { ip, hostname: host = ip } = service.status?.loadBalancer?.ingress?.[0] ?? {}
      if (host) this.#checkRequest('internet', `http://${host}`, readyPods)
    }
  }

  #checkRequest(from: string, url: string, pods: readonly string[]): void {
    const { status, pod = '', error, hops = [] } = this.#c.request(from, url)
    const message = () => {
      const trace = hops.map(hopText).join(' ')
      return `${from} requested ${url}: ${status} ${error ?? ''} by ${pod}. ${trace}`
    }
    this.#reporter.assert(status === 200 && pods.includes(pod), 'NW1', message)
  }

  /** Checks CM14: at quiescence, only heartbeats are written to etcd. */
  #checkIdleWrites(): void {
    const from = this.#history.revision + 1
    this.#advance(idleTime)
    for (let revision = from; revision <= this.#history.revision; revision++) {
      for (const { type, kv } of this.#history.at(revision)) {
        const expected = idleWritePrefixes.some((prefix) => kv.key.startsWith(prefix))
        this.#reporter.assert(expected, 'CM14', () => `${type} of ${kv.key} in an idle cluster`)
      }
    }
  }
}
