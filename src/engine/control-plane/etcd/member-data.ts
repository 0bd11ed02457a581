// Reads and writes everything that a member keeps on disk, while no member needs to run.
import type { Disk } from '../../sim/disk'
import type { HardState, RaftLogEntry } from '../raft'
import { Applier, type MemberSnapshot } from './applier'
import { DatabaseSize, type FileSize } from './database-size'
import type { InitialCluster, MemberIdentity } from './initial-cluster'
import { Lessor } from './lessor'
import { confStateOf, type Membership } from './membership'
import { KvStore, type StoreSnapshot } from './mvcc/store'
import { Wal } from './wal'
import { WatchHub } from './watch-hub'

/** The content of a member's `snap/db`: the state after the log entry with this index and term. */
export interface Database {
  readonly state: MemberSnapshot
  readonly index: number
  readonly term: number
  /** The size of the file, including its free pages. */
  readonly bytes: number
}

/** The content of a member's WAL that its database doesn't cover. */
export interface LogTail {
  readonly identity: MemberIdentity
  readonly hardState: HardState
  readonly entries: readonly RaftLogEntry[]
}

export interface MemberData extends LogTail {
  readonly database: Database
}

const rootDirectory = 'etcd/'
const identityFile = '/identity'
export const sizeFileIn = (directory: string): string => `${directory}/size`

/** Lists the directories on a disk to which a member's data has been written, oldest first. */
export function listMemberDirectories(disk: Disk): string[] {
  const files = disk.list(rootDirectory).filter((file) => file.endsWith(identityFile))
  return files.map((_, index) => `${rootDirectory}${index + 1}`)
}

export function readIdentity(disk: Disk, directory: string): MemberIdentity {
  return disk.read(`${directory}${identityFile}`)?.[0] as MemberIdentity
}

/** Returns the members in the newest snapshot, which every change of the voters renews. */
export function readMembership(disk: Disk, directory: string): Membership & { index: number } {
  const { data, metadata } = new Wal(disk, directory).readSnapshot()
  return { ...(data as MemberSnapshot).membership, index: metadata.index }
}

/** Writes a member's data to a new directory on the disk, and returns that directory. */
export function writeMemberData(disk: Disk, data: MemberData): string {
  const { identity, database, hardState, entries } = data
  const { state, index, term, bytes } = database
  const directory = `${rootDirectory}${listMemberDirectories(disk).length + 1}`
  // A member that joins has no log yet, and learns Raft's configuration from the leader's snapshot.
  const confState = confStateOf(index === 0 ? { members: [], removed: [] } : state.membership)
  const wal = new Wal(disk, directory)
  wal.create({ data: state, metadata: { confState, index, term } })
  wal.save(entries, hardState)
  disk.put(sizeFileIn(directory), [{ bytes, index } satisfies FileSize])
  disk.put(`${directory}${identityFile}`, [identity])
  return directory
}

/** Replays the committed part of a member's log, and returns its data. Writes nothing. */
export function readMemberData(disk: Disk, directory: string): MemberData {
  const { snapshot, hardState, entries } = new Wal(disk, directory).read()
  const identity = readIdentity(disk, directory)
  const store = new KvStore()
  const deps = { identity, store, lessor: new Lessor(0), hub: new WatchHub(store), now: () => 0 }
  const applier = new Applier(deps)
  applier.restore(snapshot.data as MemberSnapshot)
  const committed = entries.filter(({ index }) => index <= hardState.commit)
  for (const entry of committed) if (entry.data) applier.apply(entry, false)
  const { index, term } = committed.at(-1) ?? snapshot.metadata
  const { bytes } = new DatabaseSize(store, { disk, file: sizeFileIn(directory), quotaBytes: 0 })
  const database = { state: applier.snapshot(), index, term, bytes }
  return { identity, database, hardState, entries: entries.slice(committed.length) }
}

/**
 * Returns the data of a member that hasn't run yet. All members of a new cluster begin at the same
 * log `index`, and a member that joins an existing cluster begins at 0.
 */
export function initialMemberData(
  { members, ...identity }: InitialCluster,
  index: number,
  from?: Database,
): MemberData {
  const store: StoreSnapshot = new KvStore().snapshot()
  const content = from?.state ?? { store, leases: [], alarms: [] }
  const state = { ...content, membership: { members, removed: [] } }
  const term = Math.min(index, 1)
  const database = { state, index, term, bytes: from?.bytes ?? 0 }
  return { identity, database, hardState: { term, vote: 0, commit: index }, entries: [] }
}

/**
 * Removes all other members and discards the uncommitted entries, as `--force-new-cluster` does.
 * The cluster and the member keep their IDs. Undefined if the member isn't in its own cluster.
 */
export function forceNewCluster({
  identity,
  database,
  hardState,
}: MemberData): MemberData | undefined {
  const { members, removed } = database.state.membership
  const own = members.find(({ id }) => id === identity.memberId)
  if (!own) return undefined
  const others = members.filter((member) => member !== own).map(({ id }) => id)
  const membership = { members: [{ ...own, isLearner: false }], removed: [...removed, ...others] }
  const index = Math.max(1, database.index + others.length)
  const term = Math.max(1, hardState.term)
  return {
    identity,
    database: { ...database, state: { ...database.state, membership }, index, term },
    hardState: { term, vote: hardState.vote, commit: index },
    entries: [],
  }
}
