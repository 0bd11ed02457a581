import { longWait } from '../explain/captions/bottlenecks'
import type { ClusterFacts } from '../explain/captions/cluster-facts'
import { Narration } from '../explain/captions/narration'
import { hasUntaintedMasters } from '../lab/spec/installers'
import { storageDriverOf } from '../lab/spec/storage-driver'
import type { MachineRole } from '../lab/state'
import type { Cluster } from './cluster'
import { runtimeOf } from './observe/inspection'
import { MachineStateCache } from './observe/machine-state-cache'
import { etcdState } from './observe/physical-state'
import { electionOf, leaderInspectors } from './observe/programs'

/** Starts to write the captions of a cluster's run. */
export function createNarration(cluster: Cluster): Narration {
  const { sim } = cluster
  const narration = new Narration(sim.causes, factsOf(cluster), sim.now)
  cluster.onPerformed = () => narration.update(sim.now)
  cluster.visitListeners.add((visit) => narration.addVisit({ ...visit, endedAt: sim.now }))
  cluster.requestObserver.onLegEnd = (elapsed) => {
    if (elapsed >= longWait) narration.bottlenecks.watch(sim.now)
  }
  return narration
}

function factsOf(cluster: Cluster): ClusterFacts {
  const { sim, spec, results } = cluster
  const machineStateCache = new MachineStateCache(sim)
  return {
    epochMs: sim.epochMs,
    masterCount: spec.masters,
    hasUntaintedMasters: hasUntaintedMasters(spec),
    storageDriver: spec.storage ? storageDriverOf(spec).name : undefined,
    objects: () => cluster.objects(),
    countMachines() {
      const workers = sim.machines.filter((machine) => machine.spec.role === 'worker').length
      return { workers, nodes: workers + (spec.hosted ? 0 : spec.masters) }
    },
    machine(id) {
      const machine = sim.machine(id)
      if (!machine) return undefined
      const role = (machine.spec.role as MachineRole | undefined) ?? 'client'
      return { role, power: machine.power, since: machine.powerSince, zone: machine.spec.zone }
    },
    machinesOf: (...roles) =>
      sim.machines
        .filter(({ spec }) => roles.includes(spec.role as MachineRole))
        .map(({ id }) => id),
    etcd: () => ({ machines: machineStateCache.states(false), ...etcdState(sim, spec) }),
    diagnose: (onlyId) => cluster.diagnose(onlyId),
    phases: () => results.phases.all,
    outages: () => results.outages,
    podUsage() {
      const pods = sim.machines.flatMap((machine) => runtimeOf(machine)?.stats().pods ?? [])
      return new Map(pods.map((pod) => [`${pod.namespace}/${pod.name}`, pod]))
    },
    observeAt: (time, observe) => sim.observeAt(time, observe),
    isRunning: (machine, process) => sim.machine(machine)?.process(process)?.status === 'running',
    hasActiveScheduler: () =>
      sim.machines.some((machine) => electionOf(machine, 'kube-scheduler')?.leading),
    evictions: () => leaderInspectors(sim, spec).evictionDeadlines?.() ?? [],
    rescaleForecast: (key) => leaderInspectors(sim, spec).autoscaler?.(key)?.forecast,
    detachWaits: () => leaderInspectors(sim, spec).detachWaits?.() ?? [],
  }
}
