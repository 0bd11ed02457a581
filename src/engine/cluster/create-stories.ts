import { Auto, type AutoSources } from '../explain/auto/auto'
import type { Results } from '../explain/results/results'
import { Stories } from '../explain/stories/stories'
import type { Topology } from '../explain/stories/topology'
import type { Diagnosis } from '../lab/diagnosis/diagnosis'
import type { ActionReport } from '../lab/explanations/result'
import type { StepStatus } from '../lab/lessons/lesson-step'
import { type ClusterSpec, hasApiBalancer } from '../lab/spec/spec'
import type { CauseStep } from '../sim/causes'
import type { Simulation } from '../sim/simulation'
import { balancerName, masterNames, outsideName } from './addresses'
import { memberOn } from './etcd-members'

interface ObservedCluster {
  readonly sim: Simulation
  readonly spec: ClusterSpec
  readonly results: Results
  readonly stepStatuses: readonly StepStatus[] | undefined
}

export function topologyOf(spec: ClusterSpec): Topology {
  return {
    userMachine: outsideName(spec),
    balancer: hasApiBalancer(spec) ? balancerName(spec) : undefined,
    masters: masterNames(spec),
    hasWorkers: spec.workers > 0,
    isEtcdStacked: spec.etcdMachines === 0,
    isHosted: spec.hosted,
    latencyMicros: spec.latencyMicros,
  }
}

/** Creates the reader of a cluster's cause record that answers the questions of Explain. */
export function createStories({ sim, spec }: ObservedCluster): Stories {
  return new Stories(sim.causes, topologyOf(spec))
}

/** Creates the reader of a cluster's cause record that paces the clock. It reads from now on. */
export function createAuto(
  cluster: ObservedCluster,
  { diagnose, commandCount }: Pick<AutoSources, 'diagnose' | 'commandCount'>,
): Auto {
  const { sim, spec } = cluster
  /** The latest report, by diagnosis and time, because each slice reads it four times. */
  let reportCache: readonly [Diagnosis, number, ActionReport | undefined] | undefined
  const auto = new Auto({
    topology: topologyOf(spec),
    now: () => sim.now,
    diagnose,
    commandCount,
    report() {
      const diagnosis = diagnose()
      if (reportCache?.[0] !== diagnosis || reportCache[1] !== sim.now)
        reportCache = [diagnosis, sim.now, cluster.results.report(diagnosis)]
      return reportCache[2]
    },
    step: () => cluster.stepStatuses?.at(-1),
    votersOf: (step) => votersOf(cluster, step),
  })
  sim.causes.subscribe((step) => auto.read(step))
  return auto
}

/** Returns the members that a candidate asks, or those that have voted for a new leader. */
function votersOf({ sim }: ObservedCluster, { verb, machine }: CauseStep): readonly string[] {
  const inspect = (machine: string) => memberOn(sim.machine(machine))?.inspect()
  const self = inspect(machine)
  if (!self || verb === 'stepDown') return []
  const others = self.members.filter((one) => one.machine !== machine && !one.isLearner)
  const hasVoted = (machine: string) => {
    const { term, vote } = inspect(machine)?.durable ?? {}
    return term === self.term && vote === self.nodeId
  }
  return others.map((one) => one.machine).filter((one) => verb !== 'elect' || hasVoted(one))
}
