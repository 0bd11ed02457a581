import { EtcdClient } from '#engine/control-plane/etcd/client'
import type { MemberInspection } from '#engine/control-plane/etcd/inspection'
import { type EtcdOptions, etcdServer } from '#engine/control-plane/etcd/server'
import type { Machine } from '#engine/sim/machine'
import type { MachineProcess, ProcessEnv } from '#engine/sim/process'
import { Simulation } from '#engine/sim/simulation'
import type { Future, Task } from '#engine/sim/task'
import { type Micros, micros, millis } from '#engine/sim/time'
import { memberOptions } from './peers'

export interface EtcdClusterOptions {
  readonly seed?: number
  readonly members?: number
  readonly member?: Partial<EtcdOptions>
}

/** One etcd member of a test cluster: its machine, and a client process on the same machine. */
export interface EtcdTestMember {
  readonly id: number
  readonly machine: Machine
  /** The environment of the client process since the machine's latest boot. */
  readonly env: ProcessEnv
  readonly client: EtcdClient
  inspect(): MemberInspection | undefined
  /** Restarts the member's process after it was killed, on a machine that stayed powered on. */
  restartMember(): void
}

/** An etcd cluster in its own simulation, for tests and benchmarks. */
export class EtcdCluster {
  readonly sim: Simulation
  readonly members: readonly EtcdTestMember[]

  constructor(options: EtcdClusterOptions = {}) {
    const { seed = 1, members = 3 } = options
    this.sim = new Simulation({ seed, epochMs: 0, latencyMicros: micros(500) })
    const peers = Array.from({ length: members }, (_, i) => ({
      id: i + 1,
      host: `m${i + 1}`,
    }))
    const hosts = peers.map(({ host }) => host)
    this.members = peers.map((peer) => {
      let env: ProcessEnv | undefined
      let client: EtcdClient | undefined
      const factory = etcdServer({ ...memberOptions(hosts, peer.id - 1), ...options.member })
      const machine = this.sim.addMachine({
        id: peer.host,
        ip: `10.0.0.${peer.id}`,
        bootMicros: millis(100),
        boot: (host) => {
          host.start('etcd', factory)
          host.start('client', (e): MachineProcess => {
            env = e
            client = new EtcdClient(e, ['localhost'])
            return { start: () => undefined }
          })
        },
      })
      return {
        id: peer.id,
        machine,
        get env() {
          return env as ProcessEnv
        },
        get client() {
          return client as EtcdClient
        },
        restartMember: () => void machine.start('etcd', factory),
        inspect: () => machine.process('etcd')?.program.inspect?.() as MemberInspection | undefined,
      }
    })
    for (const { machine } of this.members) machine.powerOn()
  }

  member(id: number): EtcdTestMember {
    return this.members[id - 1] as EtcdTestMember
  }

  /** The running member that is leader in the highest term. Undefined if no member is a leader. */
  get leader(): EtcdTestMember | undefined {
    let best: EtcdTestMember | undefined
    for (const member of this.members) {
      const inspection = member.inspect()
      if (inspection?.role !== 'leader') continue
      if (!best || inspection.term > (best.inspect()?.term ?? 0)) best = member
    }
    return best
  }

  advance(duration: Micros): void {
    this.sim.runUntil(this.sim.now + duration)
  }

  /** Runs until `condition` holds. Throws if `timeout` passes first. */
  until(condition: () => boolean, timeout: Micros): void {
    const end = this.sim.now + timeout
    while (!condition()) {
      if (this.sim.now >= end)
        throw new Error(`condition not met within ${timeout} µs (seed ${this.sim.seed})`)
      this.sim.runUntil(Math.min(end, this.sim.now + millis(10)))
    }
  }

  /** Runs a task with a member's local client until it finishes, and returns its result. */
  run<T>(
    member: EtcdTestMember,
    task: (client: EtcdClient) => Task<T>,
    timeout: Micros = millis(20_000),
  ): T {
    let future: Future<T> | undefined
    this.sim.inject('test', () => {
      future = member.env.spawn(task(member.client))
    })
    this.until(() => future?.done === true, timeout)
    return future?.value as T
  }
}
