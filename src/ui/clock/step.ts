// Builds the notice that describes a step to the next event of the simulation.
import type { TraceRecord } from '#engine/lab/state'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'

/** The id of the newest trace record found in each session. The next search starts at that id. */
const lastRecordOf = perSession(() => ({ id: 0 }))

/**
 * Finds the newest record of the simulation's trace. The lab does not expose its id, so this does
 * an exponential search and then a binary search.
 */
async function latestRecord(session: Session): Promise<TraceRecord | undefined> {
  const { lab } = session.engine
  const recordAfter = async (id: number) => (await lab.trace(id, 1).catch(() => []))[0]
  let found: TraceRecord | undefined
  let low = Math.max(0, lastRecordOf(session).id - 1)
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
  if (newest) lastRecordOf(session).id = newest.id
  return newest
}

/** What a machine or process did in an event, by the event's kind. A message can also match by its kind's prefix. */
const EVENT_CLAUSES: { readonly [kind: string]: string } = {
  'api.request': 'received a request for the API server',
  'api.watch': 'received news of a watched object',
  'client.request': 'sent a request to the API server',
  'container.start': 'started a container',
  'cri.work': 'worked on a request of the kubelet',
  'disk.io': 'finished reading or writing its disk',
  'election.renew': 'began to renew its leader Lease',
  'election.retry': 'checked whether the leader Lease is free',
  etcd: 'received a request for etcd',
  'etcd.currentRevision': "received a request for etcd's current revision",
  'etcd.range': 'received a read for etcd',
  'etcd.tick': 'checked whether a heartbeat or an election is due',
  'etcd.txn': 'received a write for etcd',
  'etcd.watch': 'received news of a change from etcd',
  'image.pull': 'worked on an image pull',
  'kubelet.lease': "began to renew its node's Lease",
  'kubelet.pleg': 'listed its containers',
  'kubelet.probe': 'probed a container',
  'kubelet.status': "checked its node's status",
  'lb.check': 'checked the health of an API server',
  'lb.health': 'received a health check from the load balancer',
  net: 'handled a network packet',
  'net.reply': 'received the response to one of its requests',
  'net.retransmit': 'sent a lost message again',
  'net.timeout': 'checked whether a request has timed out',
  'node.monitor': "checked the nodes' heartbeats",
  'proxy.sync': 'checked its Service rules',
  'queue.delay': 'put a delayed item back in a work queue',
  raft: 'received a message from another etcd member',
  'raft.MsgApp': 'received log entries from the etcd leader',
  'raft.MsgAppResp': "received an etcd follower's response to new log entries",
  'raft.MsgHeartbeat': "received the etcd leader's heartbeat",
  'raft.MsgHeartbeatResp': "received an etcd follower's response to a heartbeat",
  'raft.MsgPreVote': 'was asked whether it would vote for a new etcd leader',
  'raft.MsgPreVoteResp': 'received a response in a trial vote for the etcd leader',
  'raft.MsgProp': 'received a write that an etcd follower passed on',
  'raft.MsgVote': 'was asked to vote for a new etcd leader',
  'raft.MsgVoteResp': 'received a response in the election of the etcd leader',
}

const UNNAMED_EVENT = 'The simulation ran one event.'

/** Describes the simulation's latest event in a sentence. */
export async function describeEvent(session: Session): Promise<string> {
  const record = await latestRecord(session)
  return record ? eventText(record) : UNNAMED_EVENT
}

export function eventText({ machine, process, kind }: TraceRecord): string {
  if (process !== '') {
    return `${process} on ${machine} ${EVENT_CLAUSES[kind] ?? 'ran a background task'}.`
  }
  const clause = EVENT_CLAUSES[kind] ?? EVENT_CLAUSES[kind.split('.')[0] ?? '']
  const subject = machine === 'outside' ? 'Your computer' : machine
  return clause ? `${subject} ${clause}.` : UNNAMED_EVENT
}
