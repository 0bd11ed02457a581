import { assert } from '../../sim/assert'
import type { Process, ProcessEnv, ProcessFactory, Timer } from '../../sim/process'
import { type Micros, millis, seconds } from '../../sim/time'
import type { Entry, Message, ReadState, SoftState } from '../raft'
import { type AppliedWrite, Applier, type MemberSnapshot, type Proposal } from './applier'
import { ClientService } from './client-service'
import { ElectionSteps } from './election-steps'
import { inspectMember, type MemberInspection } from './inspection'
import { Lessor } from './lessor'
import { MirrorReadService } from './mirror-read-service'
import { KvStore } from './mvcc/store'
import { Proposals } from './proposals'
import { RaftDriver, type StateMachine } from './raft-driver'
import { ReadBarrier } from './read-barrier'
import { clientPort, type KeyValue, peerPort, prefixEnd, type WatchEvent } from './rpc'
import { WatchHub } from './watch-hub'

export interface EtcdPeer {
  readonly id: number
  readonly name: string
  /** The name or IP of the peer's machine. */
  readonly host: string
}

export interface EtcdMemberOptions {
  readonly name: string
  /** This member's id, which must be in `peers`. Ids start at 1. */
  readonly memberId: number
  /**
   * All members of the initial cluster, including this one, like `--initial-cluster`. Every member
   * must have the same list.
   */
  readonly peers: readonly EtcdPeer[]
  readonly dataDir?: string
  /**
   * `--heartbeat-interval`: the length of a Raft tick. The leader sends heartbeats on every tick.
   * Default 100 ms.
   */
  readonly heartbeatMs?: number
  /**
   * `--election-timeout`: how long a follower waits for its leader before it may campaign. Default
   * 1,000 ms.
   */
  readonly electionMs?: number
  /** `--snapshot-count`: the number of log entries between snapshots. Default 10,000. */
  readonly snapshotCount?: number
  /**
   * The number of log entries that are retained before a snapshot, for slow followers. Default
   * 5,000.
   */
  readonly catchUpEntries?: number
  /**
   * `--watch-progress-notify-interval`: how often idle watchers get a progress notification.
   * Default 10 minutes.
   */
  readonly watchProgressMs?: number
  readonly version?: string
  /** Observes each transaction that changes this member's store. It must not affect the run. */
  readonly onWrite?: (write: AppliedWrite) => void
}

const requestTimeoutBase: Micros = seconds(5)
const leaseCheckMicros: Micros = millis(500)
const leaderlessElections = 3
const transferTicksMax = 10

/**
 * Returns the process factory of an etcd member, which listens for peers on port 2380 and for
 * clients on 2379.
 */
export function etcdMember(options: EtcdMemberOptions): ProcessFactory {
  return (env) => new EtcdMember(env, options)
}

/** An etcd member. Connects Raft, the MVCC store, leases and watches, like etcd's `EtcdServer`. */
export class EtcdMember implements Process, StateMachine {
  readonly #env: ProcessEnv
  readonly #options: EtcdMemberOptions
  readonly #tickMicros: Micros
  readonly #electionMicros: Micros
  readonly #progressMicros: Micros
  readonly #store = new KvStore()
  readonly #lessor: Lessor
  readonly #hub: WatchHub
  readonly #applier: Applier
  readonly #proposals: Proposals
  readonly #reads: ReadBarrier
  readonly #driver: RaftDriver
  readonly #service: ClientService
  readonly #requestTimeout: Micros
  readonly #elections: ElectionSteps
  #leaderId = 0
  /** The term in which this member last learned of a leader. */
  #leaderTerm = 0
  #leaderElectedAt: Micros = 0
  #leaderlessSince: Micros
  #leaseCheckedAt: Micros = 0
  /** The number of watch progress intervals that had elapsed at the last periodic notification. */
  #progressCount = 0
  #stopping = false
  #ticksToStop = 0
  #nextTick: Timer | undefined
  #tickedAt: Micros = 0

  constructor(env: ProcessEnv, options: EtcdMemberOptions) {
    this.#env = env
    this.#options = options
    const { memberId, peers } = options
    assert(
      peers.some(({ id }) => id === memberId),
      `member ${memberId} is not among its peers`,
    )
    this.#tickMicros = millis(options.heartbeatMs ?? 100)
    this.#electionMicros = millis(options.electionMs ?? 1_000)
    this.#progressMicros = millis(options.watchProgressMs ?? 600_000)
    const requestTimeout = requestTimeoutBase + 2 * this.#electionMicros
    this.#requestTimeout = requestTimeout
    const now = env.clock.monotonic()
    this.#leaderlessSince = now
    this.#elections = new ElectionSteps(
      env,
      peers.map(({ host }) => host),
    )
    this.#lessor = new Lessor(this.#electionMicros)
    this.#hub = new WatchHub(this.#store)
    const deps = { memberId, store: this.#store, lessor: this.#lessor, hub: this.#hub }
    this.#applier = new Applier({
      ...deps,
      now: () => env.clock.monotonic(),
      onWrite: options.onWrite,
    })
    // Request ids start at the current time. There is less than one request per microsecond, so a
    // restarted member never reuses an id.
    this.#proposals = new Proposals(memberId, now, requestTimeout)
    this.#reads = new ReadBarrier((id) => this.#driver.readIndex(id), now, requestTimeout)
    const peerAddresses = new Map(peers.map(({ id, host }) => [id, `${host}:${peerPort}`]))
    this.#driver = new RaftDriver(
      env,
      {
        memberId,
        voters: peers.map(({ id }) => id),
        address: (id) => peerAddresses.get(id),
        directory: `${options.dataDir ?? '/var/lib/etcd'}/member`,
        tickMicros: this.#tickMicros,
        electionTicks: Math.round(this.#electionMicros / this.#tickMicros),
        snapshotCount: options.snapshotCount ?? 10_000,
        catchUpEntries: options.catchUpEntries ?? 5_000,
        machine: this,
      },
      this.#applier.snapshot(),
    )
    this.#service = new ClientService(env, {
      ...deps,
      version: options.version ?? '3.6.0',
      applier: this.#applier,
      proposals: this.#proposals,
      reads: this.#reads,
      driver: this.#driver,
      hostOf: (id) => peers.find((peer) => peer.id === id)?.host,
    })
  }

  start(): void {
    this.#env.network.listen(peerPort, {
      onDatagram: (message) => this.#driver.receive(message as Message),
      onQuiesce: (message, heartbeat) =>
        this.#driver.acceptQuiescence(message as Message, heartbeat),
      onCall: (message, reply) => {
        this.#driver.receive(message as Message)
        reply(undefined)
      },
    })
    this.#env.network.listen(clientPort, this.#service)
    const { memberId, peers } = this.#options
    const deps = { service: this.#service, driver: this.#driver, memberId, peers }
    new MirrorReadService(this.#env.mirror, {
      ...deps,
      requestTimeout: this.#requestTimeout,
    }).start()
    this.#tickAfter(this.#tickMicros)
    this.#driver.start()
  }

  /** The revision of the last write that this member has applied. */
  get revision(): number {
    return this.#store.revision
  }

  get appliedIndex(): number {
    return this.#driver.appliedIndex
  }

  get isLeader(): boolean {
    return this.#driver.isLeader
  }

  /**
   * Returns the machines of the majority with which this member committed the log entry at `index`.
   * Empty unless it did so as the leader, and is still applying the entry.
   */
  confirmersOf(index: number): string[] {
    return this.#driver.confirmersOf(index).map((id) => this.#hostOf(id))
  }

  #hostOf(memberId: number): string {
    return this.#options.peers.find(({ id }) => id === memberId)?.host ?? ''
  }

  /**
   * Returns the events after `revision`, oldest first. Undefined if that history has been
   * compacted.
   */
  changesSince(revision: number): WatchEvent[] | undefined {
    if (revision < this.#store.compactRevision || revision < 1) return undefined
    const changes: WatchEvent[] = []
    for (let each = revision + 1; each <= this.#store.revision; each++) {
      for (const event of this.#store.eventsAt(each)) changes.push(event)
    }
    return changes
  }

  /**
   * Returns the keys under `prefix` directly from this member's store, without a request or a read
   * barrier. For the lab.
   */
  peek(prefix: string): readonly KeyValue[] {
    return this.#store.range({ key: prefix, rangeEnd: prefixEnd(prefix) }).kvs
  }

  /**
   * Returns a key's value directly from this member's store, like `peek`. Undefined if the key
   * doesn't exist.
   */
  get(key: string): unknown {
    return this.#store.range({ key }).kvs[0]?.value
  }

  /** Transfers leadership if this member is the leader, and then exits, as etcd does on SIGTERM. */
  stop(): void {
    if (this.#stopping) return
    this.#stopping = true
    this.#ticksToStop = transferTicksMax
    const transferee = this.#driver.isLeader ? this.#chooseTransferee() : undefined
    if (transferee === undefined) this.#env.exit(0)
    else this.#driver.transferLeadership(transferee)
  }

  inspect(): MemberInspection {
    return inspectMember(this.#options, this.#driver, this.#store, {
      leases: this.#lessor.size,
      watchers: this.#hub.size,
    })
  }

  apply(entries: readonly Entry[]): void {
    const { memberId } = this.#options
    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i] as Entry
      const proposal = entry.type === 'normal' ? (entry.data as Proposal | undefined) : undefined
      if (!proposal) continue
      const isAwaited = proposal.memberId === memberId && this.#proposals.isWaitingFor(proposal.id)
      const result = this.#applier.apply(entry, isAwaited)
      if (isAwaited && result) this.#proposals.complete(proposal.id, result)
    }
    this.#hub.flush()
    this.#reads.onApplied(this.#driver.appliedIndex, this.#env.clock.monotonic())
  }

  snapshot(): MemberSnapshot {
    return this.#applier.snapshot()
  }

  restore(snapshot: unknown): void {
    this.#applier.restore(snapshot as MemberSnapshot)
  }

  onRole(role: SoftState): void {
    const now = this.#env.clock.monotonic()
    const isLeader = role.raftState === 'StateLeader'
    if (isLeader) this.#lessor.promote(now, this.#electionMicros)
    else this.#lessor.demote()
    const { name } = this.#options
    const { term } = this.#driver
    if (!isLeader && this.#leaderId === this.#options.memberId) {
      this.#elections.onStepDown(term, term > this.#leaderTerm)
    } else if (role.raftState === 'StatePreCandidate' && this.#leaderId !== 0) {
      this.#elections.onTimeout(this.#hostOf(this.#leaderId), term)
    }
    if (role.lead === 0 && this.#leaderId !== 0) {
      this.#leaderlessSince = now
      this.#env.note('etcd.leaderless', `${name} lost its leader at term ${term}`)
    } else if (role.lead !== 0 && role.lead !== this.#leaderId) {
      this.#leaderElectedAt = now
      this.#leaderTerm = term
      this.#elections.onLeader(term, isLeader)
      this.#reads.retry(now, true)
      if (isLeader) this.#env.note('etcd.leader', `${name} became leader at term ${term}`)
    }
    this.#leaderId = role.lead
    if (this.#stopping && !isLeader) this.#env.exit(0)
  }

  onReadStates(states: readonly ReadState[]): void {
    this.#reads.confirm(states, this.#driver.appliedIndex, this.#env.clock.monotonic())
  }

  proposeNow(): void {
    if (this.#driver.role.lead === 0) return
    this.#proposals.flush(this.#propose)
  }

  readonly #propose = (batch: readonly Proposal[]): boolean => this.#driver.propose(batch)

  /** Resumes ticking after quiescence, in phase with the earlier ticks. */
  onTicksNeeded(): void {
    const since = this.#env.clock.monotonic() - this.#tickedAt
    this.#tickAfter(this.#tickMicros - (since % this.#tickMicros))
  }

  #tickAfter(delay: Micros): void {
    this.#nextTick?.cancel()
    this.#nextTick = this.#env.clock.after(delay, () => this.#tick(), 'etcd.tick')
  }

  #tick(): void {
    const now = this.#env.clock.monotonic()
    this.#tickedAt = now
    this.#driver.tick()
    this.#proposals.expire(now, this.#leaderElectedAt, this.#electionMicros)
    this.#reads.expire(now)
    this.#reads.retry(now, false)
    this.#cancelWatchesIfLeaderless(now)
    if (now - this.#leaseCheckedAt >= leaseCheckMicros) this.#revokeExpired(now)
    const progressCount = Math.floor(now / this.#progressMicros)
    if (progressCount > this.#progressCount) {
      this.#progressCount = progressCount
      this.#hub.sendPeriodicProgress()
    }
    this.#tickAfter(this.#driver.isQuiesced ? this.#quiescedTickDelay(now) : this.#tickMicros)
    if (this.#stopping && --this.#ticksToStop <= 0) this.#env.exit(0)
  }

  /**
   * Returns the delay until the next tick while Raft is quiesced. No request can get stuck in that
   * state, so only watch progress notifications and, on the leader, lease expiry need a tick.
   */
  #quiescedTickDelay(now: Micros): Micros {
    const untilProgress = this.#progressMicros - (now % this.#progressMicros)
    if (!this.#driver.isLeader) return untilProgress
    return Math.min(untilProgress, Math.max(this.#lessor.nextExpiry(now) - now, leaseCheckMicros))
  }

  #cancelWatchesIfLeaderless(now: Micros): void {
    if (this.#driver.role.lead !== 0 || this.#hub.size === 0) return
    const timeout = leaderlessElections * this.#electionMicros
    if (now - this.#leaderlessSince >= timeout) this.#hub.onLeaderLost()
  }

  #revokeExpired(now: Micros): void {
    this.#leaseCheckedAt = now
    if (!this.#driver.isLeader) return
    const expired = this.#lessor.takeExpired(now)
    if (expired.length === 0) return
    const { term } = this.#driver
    for (const id of expired) this.#proposals.submitInternal({ type: 'leaseRevoke', id }, term)
    this.#driver.work()
  }

  /**
   * Returns the recently active voter with the longest replicated log, as the target of a
   * leadership transfer. Undefined if there is none.
   */
  #chooseTransferee(): number | undefined {
    const { memberId } = this.#options
    let best: number | undefined
    let bestMatch = -1
    for (const [id, progress] of this.#driver.status().progress) {
      if (id === memberId || progress.isLearner || !progress.recentActive) continue
      if (progress.match <= bestMatch) continue
      best = id
      bestMatch = progress.match
    }
    return best
  }
}
