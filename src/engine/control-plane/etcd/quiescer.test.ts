import { describe, expect, it } from 'vitest'
import { EtcdCluster, type EtcdTestMember } from '../../../testing/etcd/cluster'
import { seconds } from '../../sim/time'

/** Starts a cluster of three members and lets it idle until it has quiesced. */
function startIdleCluster() {
  const c = new EtcdCluster({ seed: 3 })
  c.until(() => c.leader !== undefined, seconds(5))
  c.advance(seconds(5))
  const leader = c.leader as EtcdTestMember
  return { c, leader, followers: c.members.filter((member) => member !== leader) }
}

/** Runs the cluster for ten seconds and counts the events of one kind. */
function countEvents(c: EtcdCluster, kind: string): number {
  const from = c.sim.trace(0, 1 << 16).at(-1)?.id ?? 0
  c.advance(seconds(10))
  return c.sim.trace(from, 1 << 16).filter((entry) => entry.kind === kind).length
}

describe('quiesced heartbeats', () => {
  it('K22 cause no events, and resume as soon as a link has a fault', () => {
    const { c, leader, followers } = startIdleCluster()
    expect(countEvents(c, 'raft.MsgHeartbeat')).toBe(0)
    expect(c.sim.links.quiesced.size).toBe(2)
    const [follower] = followers as [EtcdTestMember]
    c.sim.links.setFault(leader.machine, follower.machine, { extraLatencyMicros: 1_000 })
    expect(c.sim.links.quiesced.size).toBe(0)
    expect(countEvents(c, 'raft.MsgHeartbeat')).toBeGreaterThan(190)
    c.sim.links.setFault(leader.machine, follower.machine, undefined)
    c.advance(seconds(1))
    expect(countEvents(c, 'raft.MsgHeartbeat')).toBe(0)
  })

  it('K22 let members skip all ticks except those that check leases', () => {
    const { c } = startIdleCluster()
    expect(countEvents(c, 'etcd.tick')).toBeLessThan(10)
  })

  it.each([
    ['its machine loses power', (leader: EtcdTestMember) => leader.machine.powerOff('abrupt')],
    ['its process dies', (leader: EtcdTestMember) => leader.machine.process('etcd')?.kill()],
    [
      'it receives SIGTERM',
      (leader: EtcdTestMember) => leader.machine.process('etcd')?.terminate(),
    ],
  ])('K22 end immediately on the leader when %s', (_, end) => {
    const { c, leader } = startIdleCluster()
    const before = c.sim.now
    c.sim.inject('test', () => end(leader))
    c.until(() => c.leader !== undefined && c.leader !== leader, seconds(4))
    expect(c.sim.now - before).toBeLessThan(seconds(3))
    expect(c.sim.links.quiesced.size).toBeLessThan(2)
  })

  it("K22 end when the leader is cut off from its followers' responses, so that it steps down", () => {
    const { c, leader, followers } = startIdleCluster()
    for (const { machine } of followers)
      c.sim.links.setFault(machine, leader.machine, { cut: true })
    c.until(() => c.leader !== leader, seconds(4))
  })
})
