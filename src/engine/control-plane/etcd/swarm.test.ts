import { describe, expect, it } from 'vitest'
import { EtcdCluster, type EtcdTestMember } from '../../../testing/etcd/cluster'
import { ClientObserver } from '../../../testing/etcd/linearizability-observer'
import type { Random } from '../../sim/random'
import { type Task, wait } from '../../sim/task'
import { millis, seconds } from '../../sim/time'

const faultySeconds = 60

function swarm(seed: number) {
  const members = seed % 5 === 0 ? 5 : 3
  const memberOptions = { snapshotCount: 40 + (seed % 7) * 20, catchUpEntries: 5 + (seed % 3) * 20 }
  const cluster = new EtcdCluster({ seed, members, member: memberOptions })
  const observer = new ClientObserver(cluster)
  const random = cluster.sim.random('swarm')
  const watchPositions = new Map(cluster.members.map((member) => [member.id, { next: 1 }]))
  const boots = new Map<number, number>()
  const startClients = () => {
    for (const member of cluster.members) {
      if (member.machine.power !== 'on' || boots.get(member.id) === member.machine.bootCount)
        continue
      boots.set(member.id, member.machine.bootCount)
      cluster.sim.inject('swarm', () => {
        member.env.spawn(observer.watch(member, watchPositions.get(member.id) ?? { next: 1 }))
        for (let i = 0; i < 3; i++) member.env.spawn(runWorkload(member, observer, i))
      })
    }
  }
  for (let step = 0; step < faultySeconds * 10; step++) {
    cluster.advance(millis(100))
    startClients()
    observer.checkMembers()
    if (random.chance(40)) breakSomething(cluster, random)
    if (random.chance(50)) healSomething(cluster, random)
  }
  for (const member of cluster.members) {
    heal(cluster, member)
    if (memberIsDown(member)) member.machine.powerOff('abrupt')
    member.machine.powerOn()
  }
  cluster.until(() => cluster.leader !== undefined, seconds(20))
  for (let step = 0; step < 300; step++) {
    cluster.advance(millis(100))
    startClients()
    observer.checkMembers()
  }
  return { cluster, witness: observer }
}

/** Issues random operations, 20 to 120 ms apart, until `workloadEnd`. */
function* runWorkload(
  member: EtcdTestMember,
  observer: ClientObserver,
  worker: number,
): Task<void> {
  const { env } = member
  for (let i = 0; ; i++) {
    const value = `${member.id}.${worker}.${env.host.bootCount}.${i}`
    const key = `k${env.random.below(6)}`
    if (env.clock.monotonic() > workloadEnd) return
    yield* observer.operate(member.client, key, value, env.random.below(10))
    if (env.random.below(200) === 0) {
      const now = yield* member.client.currentRevision()
      if (now.ok && now.value > 60) yield* member.client.compact(now.value - 50)
    }
    if (env.random.below(100) === 0) yield* member.client.leaseGrant(5)
    yield* wait(env.clock.sleep(millis(20 + env.random.below(100))))
  }
}

const workloadEnd = seconds(faultySeconds + 10)

function breakSomething(cluster: EtcdCluster, random: Random): void {
  const member = cluster.member(1 + random.below(cluster.members.length))
  const other = cluster.member(1 + random.below(cluster.members.length))
  const { links } = cluster.sim
  const injectFault = [
    () => member.machine.powerOff('abrupt'),
    () => member.machine.powerOff('graceful'),
    () => member.machine.process('etcd')?.kill(),
    () => {
      member.machine.process('etcd')?.kill()
      if (member.machine.power === 'on') member.restartMember()
    },
    () => {
      for (const peer of cluster.members) if (peer !== member) cut(cluster, member, peer)
    },
    () => cut(cluster, member, other),
    () => links.setFault(member.machine, other.machine, { cut: true }),
    () => links.setFault(member.machine, other.machine, { lossPermille: 300 }),
    () => links.setFault(member.machine, other.machine, { extraLatencyMicros: millis(400) }),
    () => {
      member.machine.disk.slowness = 100
    },
    () => {
      for (const { machine } of cluster.members) if (random.chance(500)) machine.powerOff('abrupt')
    },
  ][random.below(11)]
  cluster.sim.inject('swarm.break', () => injectFault?.())
}

function healSomething(cluster: EtcdCluster, random: Random): void {
  const member = cluster.member(1 + random.below(cluster.members.length))
  cluster.sim.inject('swarm.heal', () => {
    if (member.machine.power === 'off') member.machine.powerOn()
    else if (memberIsDown(member)) member.restartMember()
    else heal(cluster, member)
  })
}

function memberIsDown({ machine }: EtcdTestMember): boolean {
  return machine.power === 'on' && machine.process('etcd')?.status !== 'running'
}

function heal(cluster: EtcdCluster, member: EtcdTestMember): void {
  member.machine.disk.slowness = 1
  for (const other of cluster.members) {
    cluster.sim.links.setFault(member.machine, other.machine, undefined)
    cluster.sim.links.setFault(other.machine, member.machine, undefined)
  }
}

function cut(cluster: EtcdCluster, a: EtcdTestMember, b: EtcdTestMember): void {
  cluster.sim.links.setFault(a.machine, b.machine, { cut: true })
  cluster.sim.links.setFault(b.machine, a.machine, { cut: true })
}

describe('a swarm of runs with random faults', () => {
  const total = { acknowledged: 0, unknown: 0, leaders: 0, compacted: 0 }

  it.each(Array.from({ length: 15 }, (_, i) => i + 1))('M4 M5 M7 M8 M13 seed %i', (seed) => {
    const { cluster, witness: observer } = swarm(seed)
    observer.checkAtEnd()
    const hashes = cluster.members.map((member) => {
      const result = cluster.run(member, (client) => client.hashKv())
      return result.ok ? { ...result.value, header: undefined } : result
    })
    for (const hash of hashes) expect(hash).toEqual(hashes[0])
    const applied = new Set(cluster.members.map((member) => member.inspect()?.appliedIndex))
    expect(applied.size).toBe(1)
    total.acknowledged += observer.acknowledged
    total.unknown += observer.unknownOutcomes
    total.leaders += observer.leaderChanges
    total.compacted += observer.compactedWatches
  })

  it('the runs had enough writes, leader changes and unknown outcomes to be meaningful', () => {
    expect(total.acknowledged).toBeGreaterThan(5_000)
    expect(total.leaders).toBeGreaterThan(25)
    expect(total.unknown).toBeGreaterThan(10)
  })
})
