import { Stories } from '../lab/stories/stories'
import { balancerName, outsideName } from './addresses'
import type { Cluster } from './cluster'

/** Creates the reader of a cluster's cause record that answers Follow and Why. */
export function createStories({ sim, spec }: Cluster): Stories {
  const { latencyMicros } = spec
  return new Stories(sim.causes, {
    userMachine: outsideName,
    balancer: balancerName,
    latencyMicros,
  })
}
