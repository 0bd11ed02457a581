import type { EtcdClient } from '#engine/control-plane/etcd/client'
import type { Task } from '#engine/sim/task'
import { millis, seconds } from '#engine/sim/time'
import { EtcdCluster } from '../etcd/cluster'
import type { Measurement } from './measurement'

const writersPerMember = 100
const keysPerWriter = 20

/**
 * Measures committed writes per wall-clock second on three etcd members, each with a write-ahead
 * log, a store and one watcher of all keys. `now` returns the wall time in milliseconds.
 */
export function etcdWritesPerSecond(now: () => number, writes: number): Measurement {
  const cluster = new EtcdCluster({ seed: 1 })
  cluster.until(() => cluster.leader !== undefined, seconds(5))
  let seen = 0
  let done = 0
  const perWriter = Math.ceil(writes / (writersPerMember * cluster.members.length))
  const total = perWriter * writersPerMember * cluster.members.length
  cluster.sim.inject('bench', () => {
    for (const member of cluster.members) {
      member.client.watch(
        { key: '/registry/', rangeEnd: '/registry0', startRevision: 1, prevKv: true },
        {
          onEvents: (events) => {
            seen += events.length
          },
          onProgress: () => undefined,
          onClosed: () => undefined,
        },
      )
      for (let writer = 0; writer < writersPerMember; writer++) {
        const keys = Array.from(
          { length: keysPerWriter },
          (_, i) => `/registry/pods/default/pod-${member.id}-${writer}-${i}`,
        )
        member.env.spawn(write(member.client, keys, perWriter)).onDone((written) => {
          done += written
        })
      }
    }
  })
  const start = now()
  while (done < total || seen < total * cluster.members.length) cluster.advance(millis(10))
  const elapsed = (now() - start) / 1_000
  return { name: 'etcd-writes-per-second', value: Math.round(total / elapsed), unit: 'writes/s' }
}

/**
 * Writes like the API server's `GuaranteedUpdate`: each transaction succeeds only if the key's mod
 * revision hasn't changed.
 */
function* write(client: EtcdClient, keys: readonly string[], count: number): Task<number> {
  const revisions = keys.map(() => 0)
  for (let i = 0; i < count; i++) {
    const keyIndex = i % keys.length
    const key = keys[keyIndex] as string
    const result = yield* client.txn({
      compare: [{ key, target: 'mod', result: '=', value: revisions[keyIndex] }],
      success: [{ type: 'put', request: { key, value: { spec: i } } }],
      failure: [{ type: 'range', request: { key } }],
    })
    if (!result.ok || !result.value.succeeded) throw new Error(`write ${i} of ${key} failed`)
    revisions[keyIndex] = result.value.header.revision
  }
  return count
}

/**
 * Measures the wall-clock milliseconds that an idle three-member etcd cluster costs per virtual
 * second.
 */
export function etcdIdleCost(now: () => number, virtualSeconds = 600): Measurement {
  const cluster = new EtcdCluster({ seed: 1 })
  cluster.until(() => cluster.leader !== undefined, seconds(5))
  cluster.advance(seconds(60))
  const start = now()
  cluster.advance(seconds(virtualSeconds))
  const value = Math.round(((now() - start) / virtualSeconds) * 1_000) / 1_000
  return { name: 'etcd-idle-cost', value, unit: 'ms per virtual second' }
}
