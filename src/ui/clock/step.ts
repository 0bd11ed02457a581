// Builds the notice that describes a step to the next event or API write.
import type { TraceRecord } from '../../lab/state'
import { kindOfPlural } from '../session/object-path'
import type { Session } from '../session/session'

/** The id of the newest trace record found in each session. The next search starts at that id. */
const lastRecordIds = new WeakMap<Session, number>()

/**
 * Finds the newest record of the simulation's trace. The lab does not expose its id, so this does
 * an exponential search and then a binary search.
 */
async function latestRecord(session: Session): Promise<TraceRecord | undefined> {
  const { lab } = session.engine
  const recordAfter = async (id: number) => (await lab.trace(id, 1).catch(() => []))[0]
  let found: TraceRecord | undefined
  let low = Math.max(0, (lastRecordIds.get(session) ?? 0) - 1)
  let stride = 1
  for (let record = await recordAfter(low); record; record = await recordAfter(low + stride)) {
    found = record
    low = Math.max(record.id, low + stride - 1)
    stride *= 2
  }
  for (; stride >= 1; stride = Math.floor(stride / 2)) {
    const record = await recordAfter(low + stride)
    if (!record) continue
    found = record
    low = Math.max(record.id, low + stride)
  }
  const last = await recordAfter(low)
  const newest = last ?? found
  if (newest) lastRecordIds.set(session, newest.id)
  return newest
}

/** Plain descriptions of frequent event kinds. Any other event is shown by its kind alone. */
const EVENT_DESCRIPTIONS: { readonly [kind: string]: string } = {
  'api.request': 'a request to the API arrives',
  'api.watch': 'a watch event arrives',
  'client.request': 'sends a request to the API server',
  'disk.io': 'a disk read or write completes',
  'election.renew': 'the leader renews its lease',
  'election.retry': 'checks whether the leader lease is free',
  'etcd.currentRevision': "a request for etcd's current revision arrives",
  'etcd.range': 'a read arrives at etcd',
  'etcd.tick': 'the Raft clock ticks',
  'etcd.txn': 'a write arrives at etcd',
  'etcd.watch': 'a watch event from etcd arrives',
  'kubelet.lease': 'the kubelet renews its lease',
  'lb.check': 'checks the health of the API servers',
  'lb.health': 'a health check from the load balancer arrives',
  'net.reply': 'a response arrives',
  'net.retransmit': 'resends a lost message',
  'node.monitor': 'the node controller checks the nodes',
  'raft.MsgApp': 'entries from the Raft leader arrive',
  'raft.MsgAppResp': 'a Raft follower confirms what it stored',
  'raft.MsgHeartbeat': "the Raft leader's heartbeat arrives",
  'raft.MsgHeartbeatResp': 'a Raft follower answers the heartbeat',
  'raft.MsgPreVote': 'a pre-vote request arrives',
  'raft.MsgPreVoteResp': 'a pre-vote response arrives',
  'raft.MsgProp': 'a write arrives at the Raft leader',
  'raft.MsgReadIndex': 'a read index request arrives at the Raft leader',
  'raft.MsgReadIndexResp': 'a read index response arrives',
  'raft.MsgVote': 'a vote request arrives',
  'raft.MsgVoteResp': 'a vote response arrives',
}

/**
 * Describes the simulation's latest event: its machine and process, a plain description and its
 * kind.
 */
export async function describeStep(session: Session): Promise<string> {
  const record = await latestRecord(session)
  return record ? eventText(record) : 'Stepped one event.'
}

export function eventText({ machine, process, kind, detail }: TraceRecord): string {
  const where = [machine, process].filter((part) => part !== '').join(' · ')
  const name = detail === '' ? kind : `${kind} ${detail}`
  const description = EVENT_DESCRIPTIONS[kind] ? `${EVENT_DESCRIPTIONS[kind]} (${name})` : name
  return where === '' ? description : `${where}: ${description}`
}

/** Describes the objects that a step to the next API write has written, given their etcd keys. */
export async function describeWrite(session: Session, keys: readonly string[]): Promise<string> {
  const state = await session.engine.lab.state().catch(() => undefined)
  const revision = (state?.etcd ?? []).reduce((most, member) => Math.max(most, member.revision), 0)
  const [first] = keys
  if (first === undefined) return `Wrote revision ${revision}.`
  const othersAndVerb = keys.length > 1 ? ` and ${keys.length - 1} more were` : ' was'
  return `${objectOfKey(first)}${othersAndVerb} written, revision ${revision}.`
}

/**
 * Names the object at an etcd key: `/registry/apps/deployments/default/web` → `Deployment
 * default/web`.
 */
export function objectOfKey(key: string): string {
  const [resource = '', ...rest] = key.split('/').slice(2)
  const kind = kindOfPlural(resource)
  // Outside the core API group, the key has the group before the resource.
  const [type, path] = kind ? [kind, rest] : [kindOfPlural(rest[0] ?? ''), rest.slice(1)]
  const name = path.join('/')
  if (!type) return key
  return type === 'Event' ? `An Event about ${name.replace(/\.[0-9a-f]+$/, '')}` : `${type} ${name}`
}
