// Reads the Raft logs and votes of all etcd members, without affecting the run.
import type { RequestCause } from '../../client/causes'
import { isUsersWrite, type RequestLog } from '../../control-plane/apiserver/request-log'
import { proposalOf } from '../../control-plane/etcd/applier'
import { listMemberDirectories } from '../../control-plane/etcd/member-data'
import { Wal } from '../../control-plane/etcd/wal'
import type { RaftLogEntry } from '../../control-plane/raft'
import type {
  RaftEntry,
  RaftInspection,
  RaftMember,
  RaftWrite,
} from '../../lab/inspections/store-inspection'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { EtcdState } from '../../lab/state'
import type { Simulation } from '../../sim/simulation'
import { seconds } from '../../sim/time'
import { currentMembers, memberOn, newestMember } from '../etcd-members'
import { etcdState } from './physical-state'
import { trackOf } from './request-tracks'

const tailEntries = 24
const writesMax = 6
const rejectionShownFor = seconds(30)

/** A member with its whole log. */
type MemberLog = Omit<RaftMember, 'entries'> & { readonly log: readonly RaftLogEntry[] }

export function inspectRaft(
  sim: Simulation,
  spec: ClusterSpec,
  requests: RequestLog,
): RaftInspection {
  const { etcd } = etcdState(sim, spec)
  const unstarted = currentMembers(sim, spec)
    .filter(({ machine }) => !etcd.some((state) => state.machine === machine))
    .map(({ machine, isLearner }): MemberState => {
      return {
        machine,
        role: 'down',
        term: 0,
        leader: '',
        commitIndex: 0,
        nonVoter: isLearner ? 'learner' : undefined,
      }
    })
  const logs = [...etcd, ...unstarted].map((state) => readMember(sim, spec, state))
  const writes = findWrites(sim, logs, requests)
  const ends = logs.flatMap(({ log }) => log.at(-1) ?? [])
  const term = Math.max(...ends.map((end) => end.term))
  const newest = logs.find(({ log }) => log.at(-1)?.term === term)?.log ?? []
  const lastIndex = Math.max(0, ...ends.map(({ index }) => index))
  const notable = [
    ...ends,
    ...logs.map(({ log, commitIndex, firstIndex }) => log[commitIndex - firstIndex]),
    newest.find((entry) => entry.term === term),
    ...writes.map(({ entry }) => entry),
  ]
  const tail = Array.from({ length: Math.min(tailEntries, lastIndex) }, (_, i) => lastIndex - i)
  const indexes = [...new Set([...notable.flatMap((entry) => entry?.index ?? []), ...tail])].sort(
    (a, b) => a - b,
  )
  const members = logs.map(({ log, ...member }) => {
    const entries = indexes.flatMap((index) => log[index - member.firstIndex] ?? [])
    const { at = 0, error } =
      memberOn(sim.machine(member.machine))?.clientListener.lastRejection ?? {}
    const isNews = at > Math.max(sim.now - rejectionShownFor, writes.at(-1)?.request.startedAt ?? 0)
    return { ...member, rejection: isNews ? error : undefined, entries: entries.map(summarize) }
  })
  return { kind: 'raft', members, indexes, writes }
}

type MemberState = Omit<EtcdState, 'appliedIndex' | 'revision'>

function readMember(sim: Simulation, spec: ClusterSpec, state: MemberState): MemberLog {
  const empty = { ...state, votedFor: '', grantedBy: [], firstIndex: 0, syncedIndex: 0, log: [] }
  const machine = sim.machine(state.machine)
  // The indexes of another cluster's log can't be compared with this one's.
  if (!machine || state.nonVoter === 'not a member') return empty
  const member = memberOn(machine)
  if (member) {
    const { durable, grantedBy } = member.inspect()
    const { entries, unsynced, firstIndex, lastIndex } = member.peekLog()
    const syncedIndex = unsynced[0] ? unsynced[0].index - 1 : lastIndex
    return {
      ...state,
      votedFor: durable.term === state.term ? member.machineOf(durable.vote) : '',
      grantedBy: grantedBy.map((id) => member.machineOf(id)),
      firstIndex,
      syncedIndex: Math.min(syncedIndex, lastIndex),
      // Entries that follow a snapshot don't continue the log until the snapshot is installed.
      log:
        syncedIndex > lastIndex
          ? entries
          : entries.slice(0, syncedIndex + 1 - firstIndex).concat(unsynced),
    }
  }
  const directory = listMemberDirectories(machine.disk).at(-1)
  if (!directory) return empty
  const { snapshot, hardState, entries } = new Wal(machine.disk, directory).read()
  return {
    ...empty,
    term: hardState.term,
    commitIndex: hardState.commit,
    votedFor: newestMember(sim, spec)?.machineOf(hardState.vote) ?? '',
    firstIndex: snapshot.metadata.index + 1,
    syncedIndex: snapshot.metadata.index + entries.length,
    log: entries,
  }
}

/** Finds the user's writes in the logs, by the request's trace, which each transaction carries. */
function findWrites(
  sim: Simulation,
  logs: readonly MemberLog[],
  requests: RequestLog,
): RaftWrite[] {
  const latest = requests.entries.findLast(({ actor }) => actor === 'user')
  const sent = requests.entries
    .filter((logged) => isUsersWrite(logged) || logged === latest)
    .filter(({ server, result }) => {
      if (!server || server.trace.isStored) return true
      return server.trace.stage === 'etcd' && (!result?.code || result.code >= 500)
    })
    .slice(-writesMax)
  const found = new Map<unknown, RaftLogEntry | undefined>(
    sent.map(({ server }) => [server?.trace, undefined]),
  )
  // Committed entries are the same in all logs, so only one copy of them is searched.
  const longest = logs.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a))
  for (const member of sent.length > 0 ? logs : []) {
    const from = member === longest ? 0 : member.commitIndex + 1 - member.firstIndex
    for (const entry of member.log.slice(from)) {
      const request = proposalOf(entry)?.request
      const cause: RequestCause | undefined =
        request?.type === 'txn' ? request.origin?.cause : undefined
      const trace = cause?.caller?.trace
      if (trace && found.has(trace) && entry.index > (found.get(trace)?.index ?? 0))
        found.set(trace, entry)
    }
  }
  return sent.flatMap((logged) => {
    const entry = found.get(logged.server?.trace)
    // A stored write without an entry is in a snapshot by now, or was undone by a restore.
    if (!entry && logged.server?.trace.isStored) return []
    const name = logged.info.name || logged.info.resource
    return {
      request: trackOf(sim, logged),
      name,
      isRead: !isUsersWrite(logged),
      entry: entry && summarize(entry),
    }
  })
}

function summarize(entry: RaftLogEntry): RaftEntry {
  const request = proposalOf(entry)?.request
  const key = request?.type === 'txn' ? request.request.compare?.[0]?.key : undefined
  return { index: entry.index, term: entry.term, key: key ?? request?.type ?? '' }
}
