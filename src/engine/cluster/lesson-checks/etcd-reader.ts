import { listMemberDirectories, readMemberData } from '../../control-plane/etcd/member-data'
import { KvStore } from '../../control-plane/etcd/mvcc/store'
import { type KeyValue, prefixEnd } from '../../control-plane/etcd/rpc'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { etcdHosts } from '../addresses'
import { newestMember } from '../etcd-members'

/** Reads etcd's keys without a quorum: from the most current member or, if none runs, the disks. */
export class EtcdReader {
  readonly #sim: Simulation
  readonly #spec: ClusterSpec
  /**
   * The one store that was last read from the disks, keyed by the versions of the hosts' process
   * lists. Reading it replays a log, and a step's checks would do that every second.
   */
  #diskCache: { readonly key: string; readonly store: KvStore } | undefined

  constructor(sim: Simulation, spec: ClusterSpec) {
    this.#sim = sim
    this.#spec = spec
  }

  /** Returns the keys with a prefix, in order. */
  list(prefix: string): readonly KeyValue[] {
    const member = newestMember(this.#sim, this.#spec)
    if (member) return member.peek(prefix)
    const hosts = etcdHosts(this.#spec).flatMap(({ name }) => this.#sim.machine(name) ?? [])
    const key = hosts.map(({ processVersion }) => processVersion).join()
    if (this.#diskCache?.key !== key) this.#diskCache = { key, store: readDisks(hosts) }
    return this.#diskCache.store.range({ key: prefix, rangeEnd: prefixEnd(prefix) }).kvs
  }
}

/** Returns the store of the member that has committed the most since the latest restore. */
function readDisks(hosts: readonly Machine[]): KvStore {
  const [latest] = hosts
    .flatMap(({ disk }) => {
      const directories = listMemberDirectories(disk)
      const directory = directories.at(-1)
      if (!directory) return []
      return { generation: directories.length, ...readMemberData(disk, directory).database }
    })
    .sort((a, b) => b.generation - a.generation || b.index - a.index)
  const store = new KvStore()
  if (latest) store.restore(latest.state.store)
  return store
}
