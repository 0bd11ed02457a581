import { expect, it } from 'vitest'
import { EtcdCluster, type EtcdTestMember } from '../../../testing/etcd/cluster'
import { memberOptions } from '../../../testing/etcd/peers'
import type { MachineSpec } from '../../sim/machine'
import { seconds } from '../../sim/time'
import { decodeDatabase, encodeDatabase } from './data-files'
import type { Database } from './member-data'
import { KvStore } from './mvcc/store'
import type { EtcdResponses } from './responses'
import type { EtcdRequest } from './rpc'
import { etcdServer } from './server'

const megabyte = 'x'.repeat(1_000_000)

function startCluster(quotaBytes?: number) {
  const c = new EtcdCluster({ member: { quotaBytes } })
  c.until(() => c.leader !== undefined, seconds(5))
  const leader = c.leader as EtcdTestMember
  const attempt = <R extends EtcdRequest>(request: R, member = leader) =>
    c.run(member, (client) => client.call(request))
  const send = <R extends EtcdRequest>(request: R): EtcdResponses[R['type']] => {
    const result = attempt(request)
    if (!result.ok) throw new Error(result.message)
    return result.value
  }
  const put = (key: string, value: unknown, member = leader) =>
    attempt({ type: 'put', request: { key, value } }, member)
  return { c, leader, send, put }
}

it('EQ1 EQ2 an exceeded quota stops puts on all members until it is compacted, defragmented and disarmed', () => {
  const { c, leader, send, put } = startCluster(4_000_000)
  const results = Array.from({ length: 5 }, () => put('big', megabyte).ok)
  expect(results).toEqual([true, true, true, false, false])
  const follower = c.members.find((member) => member !== leader)
  expect(put('small', 'x', follower)).toMatchObject({ error: 'no space' })
  const { header } = send({ type: 'deleteRange', request: { key: 'big' } })
  send({ type: 'compact', revision: header.revision })
  const compacted = send({ type: 'status' })
  expect(compacted.dbBytes).toBeGreaterThan(3_000_000)
  expect(compacted.dbBytesInUse).toBe(16_384)
  send({ type: 'defragment' })
  c.sim.inject('kill', () => leader.machine.process('etcd')?.kill())
  c.sim.inject('restart', () => leader.restartMember())
  c.advance(seconds(5))
  expect(send({ type: 'status' }).dbBytes).toBe(20_480)
  expect(put('small', 'x')).toMatchObject({ error: 'no space' })
  expect(send({ type: 'alarmDisarm' }).alarms).toEqual([
    { memberId: `${leader.id}`, type: 'NOSPACE' },
  ])
  expect(put('small', 'x').ok).toBe(true)
})

it('EQ3 writes take longer with a large database, and with slow disks', () => {
  const { c, send, put } = startCluster()
  const timeOfWrites = () => {
    const start = c.sim.now
    const writes = function* (client: EtcdTestMember['client']) {
      for (let count = 0; count < 50; count++) yield* client.put({ key: 'a', value: 'b' })
      return c.sim.now - start
    }
    return c.run(c.leader as EtcdTestMember, writes)
  }
  const healthy = timeOfWrites()
  for (let count = 0; count < 200; count++) put('big', megabyte)
  send({ type: 'compact', revision: 2 })
  const large = timeOfWrites()
  for (const { machine } of c.members) machine.disk.slowness = 50
  expect(large).toBeGreaterThan(1.5 * healthy)
  expect(timeOfWrites()).toBeGreaterThan(5 * large)
})

it('EM3 a member that has missed the addition of the present leader catches up', () => {
  const c = new EtcdCluster({ member: { checksReconfiguration: false } })
  c.until(() => c.leader !== undefined, seconds(5))
  const leader = c.leader as EtcdTestMember
  const absent = c.members.find((member) => member !== leader) as EtcdTestMember
  const call = <R extends EtcdRequest>(request: R) =>
    c.run(leader, (client) => client.call(request))
  c.sim.inject('test', () => absent.machine.powerOff('abrupt'))
  const added = call({ type: 'memberAdd', peerUrls: ['http://m4:2380'], isLearner: true })
  const id = added.ok ? added.value.member.id : ''
  const joiner = etcdServer({ ...memberOptions(['m1', 'm2', 'm3', 'm4'], 3), joinsExisting: true })
  const boot: MachineSpec['boot'] = (host) => void host.start('etcd', joiner)
  const machine = c.sim.addMachine({ id: 'm4', ip: '10.0.0.4', bootMicros: 1, boot })
  c.sim.inject('test', () => machine.powerOn())
  c.advance(seconds(3))
  expect(call({ type: 'memberPromote', id }).ok).toBe(true)
  c.advance(seconds(1))
  expect(call({ type: 'moveLeader', id }).ok).toBe(true)
  c.sim.inject('test', () => absent.machine.powerOn())
  c.until(() => absent.inspect()?.voters.length === 4, seconds(5))
})

it('ES1 a database file holds every retained version, and is refused if a byte changes', () => {
  const { send, put } = startCluster()
  const secret = { apiVersion: 'v1', kind: 'Secret', data: { password: 'aHVudGVyMg==' } }
  for (const value of ['one', 'two', '\0\xff\n', { text: 'ü' }]) put('a', value)
  put('secret', secret)
  put('gone', 1)
  send({ type: 'deleteRange', request: { key: 'gone' } })
  send({ type: 'compact', revision: 4 })
  const file = encodeDatabase(send({ type: 'snapshot' }).database)
  const store = new KvStore()
  store.restore((decodeDatabase(file) as Database).state.store)
  expect(store.hash(store.revision)).toBe(send({ type: 'hashKv', revision: 0 }).hash)
  expect(store.range({ key: 'a', revision: 4 }).kvs[0]?.value).toBe('\0\xff\n')
  expect(file).toContain('hunter2')
  expect(decodeDatabase(file.replace('hunter2', 'hunter3'))).toBeUndefined()
})
