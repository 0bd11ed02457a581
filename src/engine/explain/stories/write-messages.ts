// Lists the network messages of an API write, from the client to etcd and the watchers, as far as they are known.
import type { Write } from '../../client/causes'
import type { Place, StepMessage } from '../../lab/explanations/story'
import { formatList } from '../../lab/explanations/words'
import type { CauseRecord, CauseStep } from '../../sim/causes'
import { actorPlace, actorTitle, processPlace, usesLocalApiServer } from './actors'
import { etcdOf } from './rows'
import type { Topology } from './topology'

/** How many later steps are searched for the watchers that acted on a write. */
const searchedStepsMax = 5_000
/** The most watchers that a list names. */
const watchersMax = 6

export function writeMessages(
  record: CauseRecord,
  [step, write]: readonly [CauseStep, Write],
  topology: Topology,
): readonly StepMessage[] {
  return [
    ...requestMessages(step, write, topology),
    ...commitMessages(write, topology),
    ...watchMessages(record, step, topology),
  ]
}

function requestMessages(step: CauseStep, { apiServer }: Write, topology: Topology): StepMessage[] {
  // The machine of a program such as curl is not recorded.
  if (step.actor === 'kube-apiserver' || step.machine === '') return []
  const client = actorPlace(step, topology)
  const server = processPlace(apiServer, 'kube-apiserver')
  const title = step.actor === 'user' ? 'You' : `${actorTitle(step.actor)} on ${step.machine}`
  if (step.machine === apiServer && usesLocalApiServer(step, topology)) {
    return [
      {
        from: client,
        to: server,
        text: `${title} sent the request to the API server on the same machine.`,
      },
    ]
  }
  if (!topology.balancer) {
    const text = `${title} sent the request to the API server on ${apiServer}.`
    return [{ from: client, to: server, text }]
  }
  const balancer: Place = { type: 'machine', machine: topology.balancer }
  return [
    { from: client, to: balancer, text: `${title} sent the request to the load balancer.` },
    {
      from: balancer,
      to: server,
      text: `The load balancer forwarded it to the API server on ${apiServer}.`,
    },
  ]
}

function commitMessages(write: Write, topology: Topology): StepMessage[] {
  const { apiServer, revision, commit } = write
  const { leader, confirmedBy, memberCount, raftIndex } = commit
  const server = processPlace(apiServer, 'kube-apiserver')
  const member = etcdOf(write, topology)
  const receiver = topology.isEtcdStacked ? 'the etcd member on its machine' : 'etcd'
  const messages = [
    { from: server, to: member, text: `The API server sent a transaction to ${receiver}.` },
  ]
  if (leader === '') return messages
  const from = processPlace(leader, 'etcd')
  if (topology.isEtcdStacked && leader !== apiServer) {
    messages.push({
      from: member,
      to: from,
      text: `That member forwarded it to the Raft leader on ${leader}.`,
    })
  }
  const followers = confirmedBy.filter((machine) => machine !== leader)
  if (followers[0] !== undefined) {
    const follower = processPlace(followers[0], 'etcd')
    const text = `The leader on ${leader} sent log entry ${raftIndex} to its followers.`
    messages.push({ from, to: follower, text })
    messages.push({
      from: follower,
      to: from,
      text: `${formatList(followers)} confirmed the entry.`,
    })
  }
  const majority = `${confirmedBy.length} of ${memberCount} members had the entry, so the leader`
  const text = `${memberCount > 1 ? majority : 'The only member'} committed it as revision ${revision}.`
  return [...messages, { from, to: server, text }]
}

const apiEndpoint = ({ balancer, masters: [master = ''] }: Topology): Place =>
  balancer ? { type: 'machine', machine: balancer } : processPlace(master, 'kube-apiserver')

/** Lists the watchers that have acted on a write. The record doesn't know of those that ignored it. */
function watchMessages(record: CauseRecord, written: CauseStep, topology: Topology): StepMessage[] {
  const messages = new Map<string, StepMessage>()
  const lastId = Math.min(record.lastId, written.id + searchedStepsMax)
  for (let id = written.id + 1; id <= lastId && messages.size < watchersMax; id++) {
    const step = record.step(id) as CauseStep
    const isWatcher = step.actor !== written.actor && !/^(user|kube-apiserver)$/.test(step.actor)
    if (!isWatcher || step.verb === 'processStart' || !step.because.includes(written.id)) continue
    const from: Place = usesLocalApiServer(step, topology)
      ? processPlace(step.machine, 'kube-apiserver')
      : apiEndpoint(topology)
    const text = `${actorTitle(step.actor)} on ${step.machine} was watching, and acted on the change.`
    messages.set(text, { from, to: actorPlace(step, topology), text })
  }
  return [...messages.values()]
}
