import type { Labels } from '../../../api/machinery/selectors'
import type { Rejection, SchedulerPlugin } from '../framework'
import { storageHint } from './volume-binding'

/** The labels of a volume's zone and region, each with the label that replaces it on a node. */
const topologyLabels: ReadonlyMap<string, string> = new Map(
  ['zone', 'region'].flatMap((name) => [
    [`failure-domain.beta.kubernetes.io/${name}`, `topology.kubernetes.io/${name}`],
    [`topology.kubernetes.io/${name}`, `topology.kubernetes.io/${name}`],
  ]),
)

const rejection: Rejection = {
  plugin: 'VolumeZone',
  reasons: ['node(s) had no available volume zone'],
  unresolvable: true,
}

const hasTopology = (labels: Labels = {}): boolean =>
  [...topologyLabels.keys()].some((key) => labels[key] !== undefined)

/** A volume's label may list several values, separated by `__`. */
function isInTopology(node: Labels, volume: Labels): boolean {
  return [...topologyLabels].every(([key, replacement]) => {
    const value = node[key] ?? node[replacement]
    return volume[key] === undefined || volume[key].split('__').includes(value as string)
  })
}

/**
 * kube-scheduler's VolumeZone plugin: the zone and region labels of a pod's volumes must match the
 * node's. A node without any such label passes.
 */
export const volumeZone: SchedulerPlugin = {
  name: 'VolumeZone',
  events: ['NodeAdd', 'NodeLabel', 'Storage'],
  queueingHint: storageHint,
  filterStep({ claimKeys }, { listers }) {
    if (claimKeys.length === 0) return undefined
    const topologies = claimKeys
      .map((key) => listers.volumes.get(listers.claims.get(key)?.spec.volumeName ?? ''))
      .map((volume) => volume?.metadata.labels ?? {})
      .filter(hasTopology)
    if (topologies.length === 0) return undefined
    return {
      reject: ({ labels }) =>
        !hasTopology(labels) || topologies.every((volume) => isInTopology(labels, volume))
          ? undefined
          : rejection,
    }
  },
}
