import { describe, expect, it } from 'vitest'
import type { EtcdClient } from '#engine/control-plane/etcd/client'
import { type Task, wait } from '#engine/sim/task'
import { millis, seconds } from '#engine/sim/time'
import { EtcdCluster, type EtcdTestMember } from '../etcd/cluster'
import { checkHistory } from '../upstream/porcupine/check'
import {
  type RegisterOperation,
  type RegisterOutput,
  registers,
} from '../upstream/porcupine/register'

const faultySeconds = 30

/**
 * Reads, writes and compare-and-swaps registers through a member's local client, and records each
 * result in `history`. Worker 0 only reads: a write would block it while its member is partitioned,
 * which is when stale reads show up.
 */
function* runWorker(
  member: EtcdTestMember,
  history: RegisterOperation[],
  worker: number,
): Task<void> {
  const { clock, random } = member.env
  for (let i = 0; clock.monotonic() < seconds(faultySeconds); i++) {
    const key = `r${random.below(2)}`
    const call = clock.monotonic()
    const roll = worker === 0 ? 0 : random.below(10)
    const value = `${member.id}.${worker}.${i}`
    if (roll < 6) {
      const read = yield* member.client.range({ key })
      if (read.ok) {
        const found = (read.value.kvs[0]?.value ?? null) as string | null
        const end = clock.monotonic()
        history.push({ call, end, input: { key, type: 'read' }, output: ok(found) })
      }
    } else if (roll < 9) {
      const put = yield* member.client.put({ key, value })
      const end = put.ok ? clock.monotonic() : Number.POSITIVE_INFINITY
      const output: RegisterOutput = put.ok ? ok() : { type: 'unknown' }
      history.push({ call, end, input: { key, type: 'write', value }, output })
    } else yield* compareAndSwap(member.client, key, value, history, () => clock.monotonic())
    yield* wait(clock.sleep(millis(10 + random.below(40))))
  }
}

function* compareAndSwap(
  client: EtcdClient,
  key: string,
  value: string,
  history: RegisterOperation[],
  now: () => number,
): Task<void> {
  const read = yield* client.range({ key })
  const expected = read.ok ? (read.value.kvs[0]?.value as string | undefined) : undefined
  if (expected === undefined) return
  const call = now()
  const txn = yield* client.txn({
    compare: [{ key, target: 'value', result: '=', value: expected }],
    success: [{ type: 'put', request: { key, value } }],
    failure: [],
  })
  const unknown: RegisterOutput = { type: 'unknown' }
  const outcome: RegisterOutput = txn.ok && txn.value.succeeded ? ok() : { type: 'refused' }
  const input = { key, type: 'cas', expected, value } as const
  history.push({
    call,
    end: txn.ok ? now() : Number.POSITIVE_INFINITY,
    input,
    output: txn.ok ? outcome : unknown,
  })
}

const ok = (value?: string | null): RegisterOutput =>
  value === undefined ? { type: 'ok' } : { type: 'ok', value }

/**
 * Repeatedly partitions the current leader from its peers, but not from its clients, and heals the
 * links.
 */
function partitionLeaderRepeatedly(cluster: EtcdCluster): void {
  while (cluster.sim.now < seconds(faultySeconds)) {
    cluster.until(() => cluster.leader !== undefined, seconds(20))
    cluster.advance(millis(1500))
    const leader = cluster.leader
    setPartitioned(cluster, leader, true)
    cluster.advance(seconds(3))
    setPartitioned(cluster, leader, false)
  }
  cluster.advance(seconds(10))
}

function setPartitioned(
  cluster: EtcdCluster,
  target: EtcdTestMember | undefined,
  isCut: boolean,
): void {
  const fault = isCut ? { cut: true } : undefined
  for (const other of cluster.members) {
    if (!target || other === target) continue
    cluster.sim.links.setFault(target.machine, other.machine, fault)
    cluster.sim.links.setFault(other.machine, target.machine, fault)
  }
}

describe('registers in etcd while the leader is repeatedly partitioned', () => {
  it.each([1, 2, 3])('M7 stay linearizable, seed %i', (seed) => {
    const cluster = new EtcdCluster({ seed })
    cluster.until(() => cluster.leader !== undefined, seconds(10))
    const history: RegisterOperation[] = []
    cluster.sim.inject('registers', () => {
      for (const member of cluster.members) {
        for (let worker = 0; worker < 3; worker++)
          member.env.spawn(runWorker(member, history, worker))
      }
    })
    partitionLeaderRepeatedly(cluster)
    const completed = history.filter(({ end }) => end !== Number.POSITIVE_INFINITY)
    expect(completed.length).toBeGreaterThan(500)
    expect(checkHistory(registers, history, 20_000)).toEqual({ result: 'linearizable' })
  })
})

describe('reads at a past revision', () => {
  it('M3 return the state at that revision, before and after a compaction', () => {
    const cluster = new EtcdCluster({ seed: 4, members: 1 })
    cluster.until(() => cluster.leader !== undefined, seconds(10))
    const member = cluster.member(1)
    const stateByRevision = new Map<number, ReadonlyMap<string, unknown>>()
    const now = new Map<string, unknown>()
    const random = cluster.sim.random('past')
    for (let i = 0; i < 60; i++) {
      const key = `k${random.below(4)}`
      const removes = now.has(key) && random.chance(300)
      const result = cluster.run(member, function* (client) {
        if (removes) return yield* client.deleteRange({ key })
        return yield* client.put({ key, value: i })
      })
      if (removes) now.delete(key)
      else now.set(key, i)
      if (result.ok) stateByRevision.set(result.value.header.revision, new Map(now))
    }
    const readAt = (revision: number) => {
      const all = { key: 'k', rangeEnd: 'l', revision }
      const read = cluster.run(member, (client) => client.range(all))
      if (!read.ok) return read.error
      return new Map(read.value.kvs.map(({ key, value }) => [key, value]))
    }
    for (const compacted of [0, 20, 45]) {
      if (compacted > 0) cluster.run(member, (client) => client.compact(compacted))
      for (const [revision, state] of stateByRevision) {
        expect(readAt(revision)).toEqual(revision < compacted ? 'compacted' : state)
      }
    }
  })
})
