import type { LabState, MachineState } from '#engine/lab/state'

/** Builds a MachineState for tests. The name's prefix determines the role. */
export function machine(id: string, changes: Partial<MachineState> = {}): MachineState {
  const roles = { master: 'master', lb: 'load-balancer', etcd: 'etcd' } as const
  const role = roles[id.split('-')[0] as keyof typeof roles] ?? 'worker'
  return {
    id,
    role,
    power: 'on',
    ip: '',
    cpu: '4',
    memory: '8Gi',
    processes: [],
    links: [],
    since: 0,
    ...changes,
  }
}

/**
 * Builds a LabState for tests from these machines, with an etcd whose first member is the leader.
 */
export function lab(machines: readonly MachineState[], changes: Partial<LabState> = {}): LabState {
  const dedicated = machines.filter((m) => m.role === 'etcd')
  const hosts = dedicated.length > 0 ? dedicated : machines.filter((m) => m.role === 'master')
  return {
    time: 60_000_000,
    epochMs: 0,
    speed: 1,
    seed: 1,
    traceHash: '',
    leases: [],
    settled: true,
    activity: 'playing',
    machines,
    etcd: hosts.map((m, index) => ({
      machine: m.id,
      term: 2,
      leader: hosts[0]!.id,
      commitIndex: 1,
      appliedIndex: 1,
      revision: 1,
      role: m.power === 'off' ? 'down' : index === 0 ? 'leader' : 'follower',
    })),
    ...changes,
  }
}

export const cut = (...to: readonly string[]) => to.map((id) => ({ to: id, state: 'cut' as const }))
