import { Stories } from '../explain/stories/stories'
import { balancerName, masterNames, outsideName } from './addresses'
import type { Cluster } from './cluster'

/** Creates the reader of a cluster's cause record that answers Follow and Why. */
export function createStories({ sim, spec }: Cluster): Stories {
  return new Stories(sim.causes, {
    userMachine: outsideName(spec),
    balancer: balancerName(spec),
    masters: masterNames(spec),
    hasWorkers: spec.workers > 0,
    isEtcdStacked: spec.etcdMachines === 0,
    isHosted: spec.hosted,
    latencyMicros: spec.latencyMicros,
  })
}
