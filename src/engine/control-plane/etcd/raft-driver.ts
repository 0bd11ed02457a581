import type { ProcessEnv } from '../../sim/process'
import type { QuiescedHeartbeat } from '../../sim/quiescence'
import { type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import {
  type ConfChangeSingle,
  type ConfState,
  type HardState,
  MemoryStorage,
  type Message,
  makeMessage,
  RaftInvariantError,
  type RaftLogEntry,
  type RaftLogger,
  type RaftStatus,
  RawNode,
  type ReadState,
  type Ready,
  type Snapshot,
  type SoftState,
} from '../raft'
import { log } from './log'
import { Quiescer } from './quiescer'
import { SyncDurations } from './sync-durations'
import { type RecoveredState, Wal } from './wal'

/** The exit code of a Go program that panics. */
export const exitPanic = 2
const entriesPerMessageMax = 1_024
const messagesInFlightMax = 512
const snapshotCallTimeout = seconds(10)

/**
 * The replicated state machine that the Raft driver feeds. It receives entries in log order, and
 * each index once between restarts.
 */
export interface StateMachine {
  /** Applies a batch of committed entries, and passes each valid conf change to `applyConfChange`. */
  apply(entries: readonly RaftLogEntry[]): void
  /** Returns the state that results from all applied entries, as immutable data. */
  snapshot(): unknown
  /** Replaces the whole state with a snapshot. */
  restore(snapshot: unknown): void
  onRole(role: SoftState): void
  onReadStates(states: readonly ReadState[]): void
  /**
   * Called before the driver checks Raft for a `Ready`, so that the state machine can submit its
   * queued proposals.
   */
  proposeNow(): void
  /** Called when quiescence ends and Raft needs ticks again. */
  onTicksNeeded(): void
  /** How much longer than the sync of the WAL a batch of entries takes to be written. */
  commitDelay(): Micros
}

export interface RaftDriverOptions {
  readonly nodeId: number
  readonly address: (nodeId: number) => string | undefined
  /** Returns a message as it is sent over the network. */
  readonly wrap: (message: Message) => unknown
  readonly directory: string
  readonly tickMicros: Micros
  readonly electionTicks: number
  readonly snapshotCount: number
  /**
   * The number of entries before a snapshot that stay in memory, so that a slightly slow follower
   * doesn't need the snapshot.
   */
  readonly catchUpEntries: number
  readonly exitsOnPanic: boolean
  readonly logger?: RaftLogger
  readonly machine: StateMachine
}

/**
 * Performs Raft's I/O, like etcd's `raftNode`: writes the WAL, sends messages, applies entries to
 * the state machine and takes snapshots. Whatever arrives while one batch is being synced forms the
 * next batch.
 */
export class RaftDriver {
  readonly syncDurations: SyncDurations
  readonly #env: ProcessEnv
  readonly #options: RaftDriverOptions
  readonly #wal: Wal
  readonly #storage: MemoryStorage
  readonly #node: RawNode
  readonly #quiescer: Quiescer
  /**
   * The trace event kind of each Raft message type, cached to avoid building a string for every
   * message.
   */
  readonly #eventKindCache = new Map<string, string>()
  #confState: ConfState
  #appliedIndex: number
  /** The term of the last applied entry. */
  appliedTerm: number
  #snapshotIndex: number
  #syncing = false
  #syncStartedAt: Micros = 0
  /** The `Ready` whose writes are being synced, if any. */
  #syncingReady: Ready | undefined
  #working = false
  /** Whether the next snapshot is due at once, because a new member can't use the last one. */
  #hasNewConfState = false
  /** The commits that this leader has made and not yet applied, with the members that had confirmed. */
  readonly #commits: { readonly index: number; readonly confirmedBy: readonly number[] }[] = []
  role: SoftState = { lead: 0, raftState: 'StateFollower' }
  term = 0

  constructor(env: ProcessEnv, options: RaftDriverOptions) {
    this.#env = env
    this.#options = options
    this.syncDurations = new SyncDurations(env)
    this.#wal = new Wal(env.disk, options.directory)
    this.#quiescer = new Quiescer({
      env,
      address: options.address,
      wrap: options.wrap,
      interval: options.tickMicros,
      onUnquiesce: () => {
        this.#node.setLeaseGuaranteed(false)
        options.machine.onTicksNeeded()
      },
    })
    const recovered = this.#wal.open()
    const { index, confState } = recovered.snapshot.metadata
    this.#storage = storageOf(recovered)
    this.#confState = confState
    this.#appliedIndex = index
    this.appliedTerm = recovered.snapshot.metadata.term
    this.#snapshotIndex = index
    this.term = recovered.hardState.term
    options.machine.restore(recovered.snapshot.data)
    this.#node = new RawNode({
      id: options.nodeId,
      electionTick: options.electionTicks,
      heartbeatTick: 1,
      storage: this.#storage,
      applied: index,
      maxSizePerMsg: entriesPerMessageMax,
      maxInflightMsgs: messagesInFlightMax,
      checkQuorum: true,
      preVote: true,
      logger: options.logger,
      random: (below) => env.random.below(below),
    })
  }

  get appliedIndex(): number {
    return this.#appliedIndex
  }

  get isLeader(): boolean {
    return this.role.raftState === 'StateLeader'
  }

  /**
   * Syncs the WAL before handling any `Ready`, because the recovered state may include unsynced
   * writes of a process that was killed.
   */
  start(): void {
    this.#syncing = true
    this.#env.whenDone(this.#wal.sync(), this.#afterSync)
  }

  tick(): void {
    if (!this.#quiescer.isQuiesced) this.#node.tick()
    this.work()
    if (this.#quiescer.isQuiesced || !this.isLeader) return
    const heartbeats = this.#node.heartbeatsToQuiesce()
    if (!heartbeats) return
    this.#quiescer.quiesceLeader(heartbeats)
    this.#node.setLeaseGuaranteed(this.#quiescer.isQuiesced)
  }

  /** Whether heartbeats are quiesced, so that Raft needs no ticks. */
  get isQuiesced(): boolean {
    return this.#quiescer.isQuiesced
  }

  /**
   * Accepts the leader's offer to quiesce `heartbeat`, if this follower is idle. Returns the
   * callback that ends quiescence, or undefined to decline.
   */
  acceptQuiescence(heartbeat: Message, quiesced: QuiescedHeartbeat): (() => void) | undefined {
    return this.#node.canQuiesce(heartbeat) ? this.#quiescer.quiesceFollower(quiesced) : undefined
  }

  receive(message: Message): void {
    try {
      this.#node.step(message)
      this.#noteCommit()
      this.work()
    } catch (error) {
      if (!this.#options.exitsOnPanic || !(error instanceof RaftInvariantError)) throw error
      log(this.#env, 'panic', { msg: error.message })
      this.#env.exit(exitPanic)
    }
  }

  /**
   * Returns the members that had confirmed an entry when this member committed it. Empty if it
   * didn't, or has finished applying the entry.
   */
  confirmersOf(index: number): readonly number[] {
    return this.#commits.find((commit) => commit.index >= index)?.confirmedBy ?? []
  }

  #noteCommit(): void {
    const index = this.#node.committed
    if (!this.isLeader || index <= (this.#commits.at(-1)?.index ?? this.#appliedIndex)) return
    const confirmedBy = this.#confState.voters.filter((id) => this.#node.matchOf(id) >= index)
    this.#commits.push({ index, confirmedBy })
  }

  /**
   * Appends entries on the leader, or forwards them to it. Returns false if Raft dropped the
   * proposal.
   */
  propose(entries: readonly RaftLogEntry[]): boolean {
    const from = this.#options.nodeId
    return this.#node.step(makeMessage({ type: 'MsgProp', from, entries })) === undefined
  }

  /**
   * Starts a ReadIndex request. The result is a read state with the same `context`, which never
   * arrives if the request is lost.
   */
  readIndex(context: number): void {
    this.#node.readIndex(context)
    this.work()
  }

  transferLeadership(to: number): void {
    this.#quiescer.unquiesce()
    this.#node.transferLeader(to)
    this.work()
  }

  /** Handles each `Ready` until there are no more or one has to wait for the disk. */
  work(): void {
    if (this.#syncing || this.#working) return
    this.#working = true
    for (;;) {
      this.#options.machine.proposeNow()
      if (!this.#node.hasReady()) break
      this.#handle(this.#node.ready())
      if (this.#syncing) break
    }
    this.#working = false
  }

  status(): RaftStatus {
    return this.#node.status()
  }

  /** Returns the term, the vote and the commit index, as written to disk. */
  durableState(): HardState {
    return this.#storage.initialState().hardState
  }

  /**
   * Returns the bounds of the in-memory log, the snapshot index, and up to `entriesMax` of the last
   * durable entries. `unsynced` are the entries that are being written to the disk.
   */
  log(entriesMax: number) {
    const firstIndex = this.#storage.firstIndex()
    const lastIndex = this.#storage.lastIndex()
    const from = Math.max(firstIndex, lastIndex + 1 - entriesMax)
    const tail = from > lastIndex ? [] : this.#storage.entries(from, lastIndex + 1, entriesMax)
    const entries = typeof tail === 'string' ? [] : tail
    const unsynced = this.#syncingReady?.entries ?? []
    return { firstIndex, lastIndex, entries, unsynced, snapshotIndex: this.#snapshotIndex }
  }

  #handle(ready: Ready): void {
    const { machine } = this.#options
    if (ready.hardState) this.term = ready.hardState.term
    if (ready.softState) {
      this.#quiescer.unquiesce()
      this.role = ready.softState
      machine.onRole(ready.softState)
    }
    this.#sendAll(ready.messages, false)
    if (ready.snapshot) this.#wal.saveSnapshot(ready.snapshot, true)
    this.#wal.save(ready.entries, ready.hardState)
    if (ready.mustSync || ready.snapshot) {
      this.#syncing = true
      this.#syncingReady = ready
      this.#syncStartedAt = this.#env.clock.monotonic()
      this.#env.whenDone(this.#wal.sync(), this.#afterWalSync)
    } else this.#finish(ready)
  }

  readonly #afterWalSync = (): void => {
    this.syncDurations.observe(this.#env.clock.monotonic() - this.#syncStartedAt)
    const delay = this.#options.machine.commitDelay()
    if (delay > 0) this.#env.clock.after(delay, this.#afterSync, 'etcd.commit')
    else this.#afterSync()
  }

  readonly #afterSync = (): void => {
    const ready = this.#syncingReady
    this.#syncingReady = undefined
    if (ready) this.#finish(ready)
    this.#syncing = false
    this.work()
  }

  /**
   * Completes a `Ready` once it is durable: sends the acknowledgements and votes, applies the
   * committed entries, and advances Raft.
   */
  #finish(ready: Ready): void {
    const { machine } = this.#options
    if (ready.snapshot) this.#installSnapshot(ready.snapshot)
    if (ready.entries.length > 0) this.#storage.append(ready.entries)
    if (ready.hardState) this.#storage.setHardState(ready.hardState)
    this.#sendAll(ready.messages, true)
    const { committedEntries } = ready
    const last = committedEntries.at(-1)
    if (last) {
      this.#appliedIndex = last.index
      this.appliedTerm = last.term
      machine.apply(committedEntries)
      while (this.#commits[0] && this.#commits[0].index <= this.#appliedIndex) this.#commits.shift()
    }
    this.#node.advance()
    this.#noteCommit()
    if (ready.readStates.length > 0) machine.onReadStates(ready.readStates)
    const isDue = this.#appliedIndex - this.#snapshotIndex >= this.#options.snapshotCount
    if (isDue || this.#hasNewConfState) this.#takeSnapshot()
  }

  /** Changes Raft's configuration. The state machine calls it while it applies the entry. */
  applyConfChange(change: ConfChangeSingle): void {
    this.#quiescer.unquiesce()
    this.#confState = this.#node.applyConfChange(change)
    this.#hasNewConfState = true
  }

  #installSnapshot(snapshot: Snapshot): void {
    const { index, term, confState } = snapshot.metadata
    this.#storage.applySnapshot(snapshot)
    this.#quiescer.unquiesce()
    this.#confState = confState
    this.appliedTerm = term
    this.#appliedIndex = index
    this.#snapshotIndex = index
    this.#options.machine.restore(snapshot.data)
    log(this.#env, 'info', { msg: 'applied snapshot', 'incoming-leader-snapshot-index': index })
  }

  #takeSnapshot(): void {
    this.#hasNewConfState = false
    const index = this.#appliedIndex
    const data = this.#options.machine.snapshot()
    const snapshot = this.#storage.createSnapshot(index, this.#confState, data)
    if (!snapshot) return
    this.#snapshotIndex = index
    this.#wal.saveSnapshot(snapshot, false)
    const upTo = index - this.#options.catchUpEntries
    if (upTo >= this.#storage.firstIndex()) this.#storage.compact(upTo)
    log(this.#env, 'info', { msg: 'saved snapshot to disk', 'snapshot-index': index })
  }

  /**
   * Sends the messages that must wait for the sync if `afterSync` is true, and the others if it is
   * false.
   */
  #sendAll(messages: readonly Message[], afterSync: boolean): void {
    for (let i = 0; i < messages.length; i++) {
      const message = messages[i] as Message
      if (mustWaitForSync(message) === afterSync) this.#send(message)
    }
  }

  #send(message: Message): void {
    const to = this.#options.address(message.to)
    if (to === undefined) return
    if (message.type === 'MsgSnap') this.#env.spawn(this.#sendSnapshot(to, message))
    else this.#env.network.send(to, this.#options.wrap(message), this.#eventKindOf(message.type))
  }

  /** Sends a snapshot as a reliable call, and reports the outcome to Raft. */
  *#sendSnapshot(to: string, message: Message): Task<void> {
    const wrapped = this.#options.wrap(message)
    const result = yield* wait(
      this.#env.network.call(to, wrapped, snapshotCallTimeout, 'raft.MsgSnap'),
    )
    this.#node.reportSnapshot(message.to, result.ok && result.value === true)
    this.work()
  }

  #eventKindOf(type: string): string {
    let kind = this.#eventKindCache.get(type)
    if (kind === undefined) {
      kind = `raft.${type}`
      this.#eventKindCache.set(type, kind)
    }
    return kind
  }
}

/**
 * Whether a message promises durable state, and so must wait for the sync. All others may be sent
 * before it (Raft thesis 10.2.1).
 */
function mustWaitForSync({ type }: Message): boolean {
  return type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp'
}

function storageOf({ snapshot, hardState, entries }: RecoveredState): MemoryStorage {
  const storage = new MemoryStorage()
  storage.applySnapshot(snapshot)
  storage.setHardState(hardState)
  storage.append(entries)
  return storage
}
