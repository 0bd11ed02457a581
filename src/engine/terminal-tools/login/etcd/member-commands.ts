// `etcdctl member` and `etcdctl move-leader`: `member_command.go` and `move_leader_command.go`.

import type { Member, MemberListResponse } from '../../../control-plane/etcd/rpc'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { defineFlags } from '../../../std/pflag/flags'
import type { MachineCall } from '../machine-call'
import { badArgs, type Commands } from './command-line'
import { EtcdConnection, endpointsOf, sortMembers } from './connection'
import { isSerializable } from './key-commands'
import { headerJson, idToNumber, omitEmpty, printOutput } from './output'

export const memberCommands: Commands = {
  'member add': {
    short: 'Adds a member into the cluster',
    flags: defineFlags({ bool: 'learner', string: 'peer-urls' }),
    run: addMember,
  },
  'member list': {
    short: 'Lists all members in the cluster',
    flags: defineFlags({ string: 'consistency' }),
    *run(call) {
      const serializable = isSerializable(call)
      const response = yield* new EtcdConnection(call).send({ type: 'memberList', serializable })
      const titles = ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER']
      const rows = sortMembers(response.members).map((member) => {
        const { id, name, peerUrls, clientUrls, isLearner } = member
        return [id, name ? 'started' : 'unstarted', name, peerUrls, clientUrls, isLearner]
      })
      yield* printOutput(call, { table: { titles, rows }, json: membersJson(call, response) })
    },
  },
  'member promote': {
    short: 'Promotes a non-voting member in the cluster',
    *run(call) {
      const response = yield* new EtcdConnection(call).send({
        type: 'memberPromote',
        id: idOf(call),
      })
      yield* printChange(call, 'promoted in', response)
    },
  },
  'member remove': {
    short: 'Removes a member from the cluster',
    *run(call) {
      const response = yield* new EtcdConnection(call).send({
        type: 'memberRemove',
        id: idOf(call),
      })
      yield* printChange(call, 'removed from', response)
    },
  },
  'member update': {
    short: 'Updates a member in the cluster',
    flags: defineFlags({ string: 'peer-urls' }),
    *run(call) {
      const request = { type: 'memberUpdate', id: idOf(call), peerUrls: peerUrlsOf(call) } as const
      yield* printChange(call, 'updated in', yield* new EtcdConnection(call).send(request))
    },
  },
  'move-leader': {
    short: 'Transfers leadership to another etcd cluster member.',
    *run(call) {
      const id = idOf(call)
      for (const endpoint of endpointsOf(call)) {
        const connection = new EtcdConnection(call, [endpoint])
        const { header, leader } = yield* connection.send({ type: 'status' })
        if (header.memberId !== leader) continue
        yield* connection.send({ type: 'moveLeader', id })
        return yield* call.process.print(`Leadership transferred from ${leader} to ${id}\n`)
      }
      throw badArgs(`no leader endpoint given at [${endpointsOf(call).join(' ')}]`)
    },
  },
}

function idOf({ operands }: MachineCall): string {
  const [text = ''] = operands
  if (operands.length !== 1) throw badArgs('member ID is not provided')
  if (/^[\da-f]{1,16}$/i.test(text)) return idToNumber(text).toString(16)
  const reason = /^[\da-f]+$/i.test(text) ? 'value out of range' : 'invalid syntax'
  const error = `strconv.ParseUint: parsing ${goQuote(text)}: ${reason}`
  throw badArgs(`bad member ID arg (${error}), expecting ID in Hex`)
}

function peerUrlsOf({ flags }: MachineCall): readonly string[] {
  const urls = flags.get('peer-urls')
  if (!urls) throw badArgs('member peer urls not provided')
  return urls.split(',')
}

function* addMember(call: MachineCall): Task<void> {
  const [name] = call.operands
  if (name === undefined) throw badArgs('member name not provided')
  if (call.operands.length > 1) throw badArgs('too many arguments')
  const peerUrls = peerUrlsOf(call)
  const isLearner = call.flags.is('learner')
  const response = yield* new EtcdConnection(call).send({ type: 'memberAdd', peerUrls, isLearner })
  const { header, member, members } = response
  const cluster = sortMembers(members).flatMap((each) =>
    each.peerUrls.map((url) => `${each.id === member.id ? name : each.name}=${url}`),
  )
  const added = isLearner ? 'added as learner to' : 'added to'
  const lines = [
    `Member ${member.id.padStart(16)} ${added} cluster ${header.clusterId.padStart(16)}`,
    '',
    `ETCD_NAME=${goQuote(name)}`,
    `ETCD_INITIAL_CLUSTER=${goQuote(cluster.join())}`,
    `ETCD_INITIAL_ADVERTISE_PEER_URLS=${goQuote(peerUrls.join())}`,
    'ETCD_INITIAL_CLUSTER_STATE="existing"',
  ]
  const json = membersJson(call, response, member)
  yield* printOutput(call, { simple: bytesOf(`${lines.join('\n')}\n`), json })
}

function printChange(call: MachineCall, action: string, response: MemberListResponse): Task<void> {
  const cluster = response.header.clusterId.padStart(16)
  const simple = `Member ${idOf(call).padStart(16)} ${action} cluster ${cluster}\n`
  return printOutput(call, { simple, json: membersJson(call, response) })
}

function membersJson(
  { flags }: MachineCall,
  { header, members }: MemberListResponse,
  added?: Member,
) {
  const toJson = ({ id, name, peerUrls, clientUrls, isLearner }: Member) => {
    const ID = flags.is('hex') ? id : idToNumber(id)
    return omitEmpty({ ID, name, peerURLs: peerUrls, clientURLs: clientUrls, isLearner })
  }
  return {
    header: headerJson({ ...header, revision: 0 }),
    member: added && toJson(added),
    members: sortMembers(members).map(toJson),
  }
}
