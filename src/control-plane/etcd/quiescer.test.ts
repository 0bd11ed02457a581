import { describe, expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { EtcdCluster, type EtcdSeat } from '../../testing/etcd/cluster'

/** Three members that have had nothing to say for a while. */
function idle() {
  const c = new EtcdCluster({ seed: 3 })
  c.until(() => c.leader !== undefined, seconds(5))
  c.advance(seconds(5))
  const leader = c.leader as EtcdSeat
  return { c, leader, followers: c.seats.filter((seat) => seat !== leader) }
}

/** Events of this kind in the next ten seconds. */
function count(c: EtcdCluster, kind: string): number {
  const from = c.sim.trace(0, 1 << 16).at(-1)?.id ?? 0
  c.advance(seconds(10))
  return c.sim.trace(from, 1 << 16).filter((entry) => entry.kind === kind).length
}

describe('heartbeats that are left to the wires', () => {
  it('K22 make no events, and come back with the first fault', () => {
    const { c, leader, followers } = idle()
    expect(count(c, 'raft.MsgHeartbeat')).toBe(0)
    expect(c.sim.links.quiesced.size).toBe(2)
    const [one] = followers as [EtcdSeat]
    c.sim.links.setFault(leader.machine, one.machine, { extraLatencyMicros: 1_000 })
    expect(c.sim.links.quiesced.size).toBe(0)
    expect(count(c, 'raft.MsgHeartbeat')).toBeGreaterThan(190)
    c.sim.links.setFault(leader.machine, one.machine, undefined)
    c.advance(seconds(1))
    expect(count(c, 'raft.MsgHeartbeat')).toBe(0)
  })

  it('K22 leave the members nothing to tick for but the leases', () => {
    const { c } = idle()
    expect(count(c, 'etcd.tick')).toBeLessThan(10)
  })

  it.each([
    ['its machine loses power', (leader: EtcdSeat) => leader.machine.powerOff('abrupt')],
    ['its process dies', (leader: EtcdSeat) => leader.machine.process('etcd')?.kill()],
    ['it is told to stop', (leader: EtcdSeat) => leader.machine.process('etcd')?.terminate()],
  ])('K22 are missed at once when %s', (_, end) => {
    const { c, leader } = idle()
    const before = c.sim.now
    c.sim.inject('test', () => end(leader))
    c.until(() => c.leader !== undefined && c.leader !== leader, seconds(4))
    expect(c.sim.now - before).toBeLessThan(seconds(3))
    expect(c.sim.links.quiesced.size).toBeLessThan(2)
  })

  it('K22 end for a leader that hears no follower', () => {
    const { c, leader, followers } = idle()
    for (const { machine } of followers)
      c.sim.links.setFault(machine, leader.machine, { cut: true })
    c.until(() => c.leader !== leader, seconds(4))
  })
})
