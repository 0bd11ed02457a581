import type { Peer } from '../../sim/network'
import type { ProcessEnv, Timer } from '../../sim/process'
import { type Micros, millis, seconds } from '../../sim/time'
import type { Message, RaftLogEntry, RaftLogger, ReadState, SoftState } from '../raft'
import {
  type AppliedWrite,
  Applier,
  type MemberSnapshot,
  proposalOf,
  type RaftRequest,
  toEntry,
} from './applier'
import { ClientService } from './client-service'
import { DatabaseSize, defaultQuotaBytes } from './database-size'
import { ElectionSteps } from './election-steps'
import type { MemberIdentity } from './initial-cluster'
import { inspectMember, type LocatedMember, type MemberInspection } from './inspection'
import { Lessor } from './lessor'
import { log, raftLogger } from './log'
import { readIdentity, sizeFileIn } from './member-data'
import { addressOf, hostOf, type Membership, nodeIdOf, toConfChange } from './membership'
import { KvStore } from './mvcc/store'
import { type PeerMessage, PeerService, type Sender } from './peer-transport'
import { Proposals } from './proposals'
import { RaftDriver, type StateMachine } from './raft-driver'
import { ReadBarrier } from './read-barrier'
import { ReadOnlyRangeService } from './read-only-range-service'
import {
  clientPort,
  type EtcdAlarm,
  type EtcdEvent,
  type KeyValue,
  peerPort,
  prefixEnd,
} from './rpc'
import { type ServerTls, TlsListener } from './tls'
import { WatchHub } from './watch-hub'

export interface EtcdMemberOptions {
  readonly name: string
  /** `--advertise-client-urls`. */
  readonly clientUrls: readonly string[]
  /** The TLS settings of the client port. Undefined for plain HTTP. */
  readonly clientTls?: ServerTls | undefined
  /** The TLS settings for connections to and from peers. Undefined for plain HTTP. */
  readonly peerTls?: ServerTls | undefined
  /** `--quota-backend-bytes`. Default 2 GiB. */
  readonly quotaBytes?: number | undefined
  /** `--strict-reconfig-check`. Default true. */
  readonly checksReconfiguration?: boolean
  /**
   * Whether a peer's message that violates Raft's invariants ends the process, as in etcd, instead
   * of throwing. Users cause one when they give a member an older copy of its data.
   */
  readonly exitsOnPanic?: boolean
  /** Returns the name of the machine at a host, for the cause record and the lab. */
  readonly machineAt?: (host: string) => string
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
/** How long a removed member keeps running, so that its last messages are sent. */
const removalDelay: Micros = millis(100)
/** A commit takes one millisecond longer for each of these that the database holds. */
const bytesPerCommitMilli = 64 * 2 ** 20
const defragmentBase: Micros = millis(20)
const defragmentBytesPerMicro = 200

/** An etcd member. Connects Raft, the MVCC store, leases and watches, like etcd's `EtcdServer`. */
export class EtcdMember implements StateMachine {
  readonly identity: MemberIdentity
  readonly size: DatabaseSize
  readonly clientListener: TlsListener
  readonly peerListener: TlsListener
  /** This member's view of the cluster's members. */
  members: readonly LocatedMember[] = []
  readonly #nodeId: number
  readonly #sender: Sender
  #membership: Membership | undefined
  #addresses = new Map<number, string>()
  /** This member's own entry in `members`. Undefined once it has been removed. */
  #self: LocatedMember | undefined
  #isPublishing = false
  #isRemoved = false
  #defragmentedAt: Micros = 0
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
  #formerLeaderId = 0
  /** The term in which this member last learned of a leader. */
  #leaderTerm = 0
  #leaderElectedAt: Micros = 0
  #leaderlessSince: Micros
  #leaseCheckedAt: Micros = 0
  /** The number of watch progress intervals that had elapsed at the last periodic notification. */
  #progressCount = 0
  #stopping = false
  readonly #raftLogger: RaftLogger
  #ticksToStop = 0
  #nextTick: Timer | undefined
  #tickedAt: Micros = 0

  /** `directory` is where the member's data is on the disk. */
  constructor(env: ProcessEnv, options: EtcdMemberOptions, directory: string) {
    this.#env = env
    this.#options = options
    const identity = readIdentity(env.disk, directory)
    this.identity = identity
    this.#nodeId = nodeIdOf(identity.memberId)
    // A copy of the settings, because each process opens its own connections.
    const sender = { ...identity, tls: options.peerTls && { ...options.peerTls } }
    this.#sender = sender
    this.clientListener = new TlsListener(env.clock, options.clientTls)
    this.peerListener = new TlsListener(env.clock, options.peerTls)
    this.#tickMicros = millis(options.heartbeatMs ?? 100)
    this.#electionMicros = millis(options.electionMs ?? 1_000)
    this.#progressMicros = millis(options.watchProgressMs ?? 600_000)
    this.#requestTimeout = requestTimeoutBase + 2 * this.#electionMicros
    const now = env.clock.monotonic()
    this.#leaderlessSince = now
    this.#elections = new ElectionSteps(env, () => this.voters.map(({ machine }) => machine))
    this.#lessor = new Lessor(this.#electionMicros)
    this.#hub = new WatchHub(this.#store)
    const { quotaBytes = defaultQuotaBytes, onWrite } = options
    const file = sizeFileIn(directory)
    this.size = new DatabaseSize(this.#store, { disk: env.disk, file, quotaBytes })
    const deps = { store: this.#store, size: this.size, lessor: this.#lessor, hub: this.#hub }
    this.#applier = new Applier({ ...deps, identity, now: () => env.clock.monotonic(), onWrite })
    // Request ids start at the current time. There is less than one request per microsecond, so a
    // restarted member never reuses an id.
    this.#proposals = new Proposals(this.#nodeId, now, this.#requestTimeout)
    this.#reads = new ReadBarrier((id) => this.#driver.readIndex(id), now, this.#requestTimeout)
    this.#raftLogger = raftLogger(env, (id) => this.members.find(({ nodeId }) => nodeId === id)?.id)
    this.#driver = new RaftDriver(env, {
      nodeId: this.#nodeId,
      address: (id) => this.#addresses.get(id),
      wrap: (message): PeerMessage => ({ sender, message }),
      directory,
      tickMicros: this.#tickMicros,
      electionTicks: Math.round(this.#electionMicros / this.#tickMicros),
      snapshotCount: options.snapshotCount ?? 10_000,
      catchUpEntries: options.catchUpEntries ?? 5_000,
      exitsOnPanic: options.exitsOnPanic ?? false,
      logger: this.#raftLogger,
      machine: this,
    })
    this.#service = new ClientService(env, {
      ...deps,
      sender,
      listener: this.clientListener,
      version: this.version,
      checksReconfiguration: options.checksReconfiguration ?? true,
      applier: this.#applier,
      proposals: this.#proposals,
      reads: this.#reads,
      driver: this.#driver,
      isLearner: this.isLearner,
      defragment: () => this.#defragment(),
    })
  }

  start(): void {
    const env = this.#env
    const { identity } = this
    const membership = () => this.#applier.membership
    const peers = new PeerService(env, this.#sender, {
      identity,
      membership,
      listener: this.peerListener,
      receive: (message, peer) => this.#receive(message, peer),
      acceptQuiescence: (message, heartbeat) => this.#driver.acceptQuiescence(message, heartbeat),
      serveForwarded: (request, reply) => this.#service.serve(request, reply),
      onRemoved: () => this.#leaveCluster(),
    })
    env.network.listen(peerPort, peers)
    env.network.listen(clientPort, this.#service)
    new ReadOnlyRangeService(env.readOnly, {
      identity,
      membership,
      listener: this.clientListener,
      isLearner: this.isLearner,
      service: this.#service,
      driver: this.#driver,
      requestTimeout: this.#requestTimeout,
    }).start()
    this.#tickAfter(this.#tickMicros)
    this.#driver.start()
  }

  #receive(message: Message, { ip }: Peer): void {
    // A member that has missed the addition of the present leader must still respond to it, or it
    // would never catch up. etcd's `Transport.AddRemote`.
    if (!this.#addresses.has(message.from)) this.#addresses.set(message.from, `${ip}:${peerPort}`)
    this.#driver.receive(message)
  }

  readonly isLearner = (): boolean => this.#self?.isLearner === true

  get version(): string {
    return this.#options.version ?? '3.6.8'
  }

  get voters(): readonly LocatedMember[] {
    return this.members.filter(({ isLearner }) => !isLearner)
  }

  get alarms(): readonly EtcdAlarm[] {
    return this.#applier.alarms
  }

  get hasLeader(): boolean {
    return this.#leaderId !== 0
  }

  /** The machine of the last leader that this member lost, or '', and when it last gained one. */
  get takeover(): { readonly from: string; readonly at: Micros } {
    return { from: this.machineOf(this.#formerLeaderId), at: this.#leaderElectedAt }
  }

  /** The running hash of the store's changes. See `advanceDigest`. */
  get digest(): number {
    return this.#store.digest
  }

  /** The revision of the last write that this member has applied. */
  get revision(): number {
    return this.#store.revision
  }

  get appliedIndex(): number {
    return this.#driver.appliedIndex
  }

  get syncDurations(): RaftDriver['syncDurations'] {
    return this.#driver.syncDurations
  }

  get isLeader(): boolean {
    return this.#driver.isLeader
  }

  /**
   * Returns the machines of the majority with which this member committed the log entry at `index`.
   * Empty unless it did so as the leader, and is still applying the entry.
   */
  confirmersOf(index: number): string[] {
    return this.#driver.confirmersOf(index).map((id) => this.machineOf(id))
  }

  /** Returns the machine of a Raft node, or '' if it isn't a member. */
  machineOf(nodeId: number): string {
    return this.members.find((member) => member.nodeId === nodeId)?.machine ?? ''
  }

  /**
   * Returns the events after `revision`, oldest first. Undefined if that history has been
   * compacted.
   */
  changesSince(revision: number): EtcdEvent[] | undefined {
    if (revision < this.#store.compactRevision || revision < 1) return undefined
    const changes: EtcdEvent[] = []
    for (let each = revision + 1; each <= this.#store.revision; each++) {
      for (const event of this.#store.eventsAt(each)) changes.push(event)
    }
    return changes
  }

  /**
   * Returns the keys under `prefix` directly from this member's store, without a request or a read
   * barrier. For the lab. The revision 0 is the latest.
   */
  peek(prefix: string, revision = 0): readonly KeyValue[] {
    return this.#store.range({ key: prefix, rangeEnd: prefixEnd(prefix), revision }).kvs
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
    return inspectMember(this.#driver, this.#store, {
      ...this.identity,
      name: this.#options.name,
      members: this.members,
      leases: this.#lessor.size,
      watchers: this.#hub.size,
    })
  }

  /** Returns the whole in-memory Raft log, for the lab. */
  peekLog(): ReturnType<RaftDriver['log']> {
    return this.#driver.log(Number.MAX_SAFE_INTEGER)
  }

  apply(entries: readonly RaftLogEntry[]): void {
    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i] as RaftLogEntry
      const proposal = proposalOf(entry)
      if (!proposal) continue
      const { nodeId, id, request } = proposal
      const isAwaited = nodeId === this.#nodeId && this.#proposals.isWaitingFor(id)
      const result = this.#applier.apply(entry, isAwaited)
      if (request.type === 'memberChange' && result?.ok) {
        this.#driver.applyConfChange(toConfChange(request.change))
      }
      if (isAwaited && result) this.#proposals.complete(id, result)
    }
    this.#updateMembers()
    this.#hub.flush()
    this.#reads.onApplied(this.#driver.appliedIndex, this.#env.clock.monotonic())
  }

  snapshot(): MemberSnapshot {
    return this.#applier.snapshot()
  }

  restore(snapshot: unknown): void {
    this.#applier.restore(snapshot as MemberSnapshot)
    this.#updateMembers()
  }

  commitDelay(): Micros {
    const forSize = millis(Math.floor(this.size.recentBytes / bytesPerCommitMilli))
    return Math.max(forSize, this.#defragmentedAt - this.#env.clock.monotonic())
  }

  /** Rewrites the database file. Returns how long that takes, during which no write commits. */
  #defragment(): Micros {
    const { size } = this
    const duration = defragmentBase + Math.floor(size.bytesInUse / defragmentBytesPerMicro)
    this.#defragmentedAt = this.#env.clock.monotonic() + duration
    size.defragment(this.#driver.appliedIndex)
    return duration
  }

  /** Derives `members` and the peers' addresses from the applied membership, if it has changed. */
  #updateMembers(): void {
    const { membership } = this.#applier
    if (membership === this.#membership) return
    this.#membership = membership
    const { machineAt = (host: string) => host } = this.#options
    const { memberId } = this.identity
    this.members = membership.members.map((member) => {
      const host = hostOf(member.peerUrls[0] ?? '')
      const machine = member.id === memberId ? this.#env.self.machine : machineAt(host)
      return { ...member, nodeId: nodeIdOf(member.id), machine }
    })
    this.#addresses = new Map(
      this.members.map(({ nodeId, peerUrls }) => [nodeId, addressOf(peerUrls[0] ?? '')]),
    )
    this.#self = this.members.find(({ id }) => id === memberId)
    if (membership.removed.includes(memberId)) this.#leaveCluster()
  }

  #leaveCluster(): void {
    if (this.#isRemoved) return
    this.#isRemoved = true
    const env = this.#env
    const error = 'the member has been permanently removed from the cluster'
    log(env, 'warn', { msg: 'server error', error })
    log(env, 'warn', { msg: 'data-dir used by this member must be removed' })
    env.clock.after(removalDelay, () => env.exit(0), 'etcd.exit')
  }

  /** Announces this member's name and client URLs, unless the cluster already has them. */
  #publish(): void {
    const { name, clientUrls } = this.#options
    const self = this.#self
    if (!self || this.#isPublishing || !this.hasLeader) return
    if (self.name === name && self.clientUrls.join() === clientUrls.join()) return
    this.#isPublishing = true
    this.#service.propose({ type: 'publish', id: self.id, name, clientUrls }, () => {
      this.#isPublishing = false
    })
  }

  onRole(role: SoftState): void {
    const now = this.#env.clock.monotonic()
    const isLeader = role.raftState === 'StateLeader'
    if (isLeader) this.#lessor.promote(now, this.#electionMicros)
    else this.#lessor.demote()
    const { term } = this.#driver
    if (!isLeader && this.#leaderId === this.#nodeId) {
      this.#elections.onStepDown(term, term > this.#leaderTerm)
    } else if (role.raftState === 'StatePreCandidate' && this.#leaderId !== 0) {
      this.#elections.onTimeout(this.machineOf(this.#leaderId), term)
    }
    if (role.lead === 0 && this.#leaderId !== 0) {
      this.#leaderlessSince = now
    } else if (role.lead !== 0 && role.lead !== this.#leaderId) {
      this.#leaderElectedAt = now
      this.#leaderTerm = term
      this.#elections.onLeader(term, isLeader)
      this.#reads.retry(now, true)
    }
    if (role.lead !== this.#leaderId) this.#logLeaderChange(role.lead)
    if (role.lead !== this.#leaderId && this.hasLeader) this.#formerLeaderId = this.#leaderId
    this.#leaderId = role.lead
    if (this.#stopping && !isLeader) this.#env.exit(0)
  }

  /** The lines of etcd-io/raft's `node.run`. */
  #logLeaderChange(leaderId: number): void {
    const [self, old, next] = [this.#nodeId, this.#leaderId, leaderId].map((id) => id.toString(16))
    let change = `changed leader from ${old} to ${next}`
    if (leaderId === 0) change = `lost leader ${old}`
    else if (this.#leaderId === 0) change = `elected leader ${next}`
    this.#raftLogger.info(`raft.node: ${self} ${change} at term ${this.#driver.term}`)
  }

  onReadStates(states: readonly ReadState[]): void {
    this.#reads.confirm(states, this.#driver.appliedIndex, this.#env.clock.monotonic())
  }

  proposeNow(): void {
    if (this.#driver.role.lead === 0) return
    this.#proposals.flush(this.#propose)
  }

  readonly #propose = (batch: readonly RaftRequest[]): boolean =>
    this.#driver.propose(batch.map(toEntry))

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
    if (this.#isRemoved) return
    const now = this.#env.clock.monotonic()
    this.#tickedAt = now
    this.#driver.tick()
    this.#proposals.expire(now, this.#leaderElectedAt, this.#electionMicros)
    this.#publish()
    this.#reads.expire(now)
    this.#reads.retry(now, false)
    this.#cancelWatchesIfLeaderless(now)
    if (now - this.#leaseCheckedAt >= leaseCheckMicros) this.#revokeExpired(now)
    const progressCount = Math.floor(now / this.#progressMicros)
    if (progressCount > this.#progressCount) {
      this.#progressCount = progressCount
      this.#hub.sendPeriodicProgress()
    }
    const isIdle = this.#driver.isQuiesced && !this.#proposals.isWaiting
    this.#tickAfter(isIdle ? this.#quiescedTickDelay(now) : this.#tickMicros)
    if (this.#stopping && --this.#ticksToStop <= 0) this.#env.exit(0)
  }

  /**
   * Returns the delay until the next tick while Raft is quiesced and no request waits. In that
   * state, only watch progress notifications and, on the leader, lease expiry need a tick.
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
    let best: number | undefined
    let bestMatch = -1
    for (const [id, progress] of this.#driver.status().progress) {
      if (id === this.#nodeId || progress.isLearner || !progress.recentActive) continue
      if (progress.match <= bestMatch) continue
      best = id
      bestMatch = progress.match
    }
    return best
  }
}
