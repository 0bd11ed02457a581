import {
  type ConfChange,
  type Config,
  confChangeOf,
  type HardState,
  MemoryStorage,
  type Message,
  type RaftLogEntry,
  RawNode,
  type Snapshot,
} from '#engine/control-plane/raft/index'
import { encodedSize } from './encoded-size'
import type { TestOutput } from './output'

/** A storage whose snapshot is always the latest applied state, regardless of log compaction. */
class HistoryStorage extends MemoryStorage {
  readonly history: Snapshot[]

  constructor(initial: Snapshot) {
    super(encodedSize)
    this.history = [initial]
  }

  override snapshot(): Snapshot {
    return this.history.at(-1)!
  }
}

export type MemberOptions = Partial<Omit<Config, 'id' | 'storage' | 'random' | 'logger'>>

/**
 * A Raft member with its storage and a state machine that appends each command to a string:
 * etcd-io/raft's `rafttest.Node`.
 */
export class TestMember {
  readonly id: number
  readonly config: Config
  readonly storage: HistoryStorage
  readonly node: RawNode
  readonly async: boolean
  appendWork: Message[] = []
  applyWork: Message[] = []

  constructor(
    id: number,
    options: MemberOptions,
    snapshot: Snapshot | undefined,
    output: TestOutput,
  ) {
    this.id = id
    this.storage = new HistoryStorage(snapshot ?? new MemoryStorage().snapshot())
    if (snapshot !== undefined) this.storage.applySnapshot(snapshot)
    this.config = {
      electionTick: 3,
      heartbeatTick: 1,
      maxInflightMsgs: 2 ** 31 - 1,
      checkQuorum: false,
      preVote: false,
      ...options,
      id,
      storage: this.storage,
      batchAppends: false,
      random: () => 0,
      entrySize: encodedSize,
      logger: output,
    }
    this.async = options.asyncStorageWrites ?? false
    this.node = new RawNode(this.config)
  }

  /**
   * Writes to storage in the same order as etcd's test harness. Returns an error message, or
   * undefined on success.
   */
  append(
    hardState: HardState | undefined,
    entries: readonly RaftLogEntry[],
    snapshot: Snapshot | undefined,
  ): string | undefined {
    if (hardState !== undefined) this.storage.setHardState(hardState)
    if (snapshot !== undefined && snapshot.metadata.index !== 0) {
      if (entries.length > 0) return "can't apply snapshot and entries at the same time"
      return this.storage.applySnapshot(snapshot)
        ? undefined
        : 'requested index is older than the existing snapshot'
    }
    this.storage.append(entries)
    return undefined
  }

  apply(entries: readonly RaftLogEntry[]): void {
    for (const entry of entries) {
      const last = this.storage.snapshot()
      const change: ConfChange | undefined = confChangeOf(entry)
      const confState =
        change === undefined ? last.metadata.confState : this.node.applyConfChange(change)
      const update = change === undefined ? entry.data : change.context
      this.storage.history.push({
        data: `${last.data ?? ''}${update ?? ''}`,
        metadata: { confState, index: entry.index, term: entry.term },
      })
    }
  }
}
