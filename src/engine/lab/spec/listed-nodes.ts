// Clusters whose Nodes are listed one by one, such as the copy of a real cluster.

import { formatCount } from '../explanations/words'
import type { ClusterSpec, ListedNode } from './spec'

/** The labels that hold a Node's zone, in order of precedence. */
const zoneLabels = ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone']

/** The zone of a listed node's machine. Undefined if the node has no zone label. */
export const zoneOfNode = ({ labels }: ListedNode): string | undefined =>
  zoneLabels.map((key) => labels[key]).find(Boolean)

/** The number of hosted masters of a cluster that lists no control-plane Node. */
const hostedMasters = 3

type DerivedField = 'masters' | 'workers' | 'hosted' | 'zones' | 'etcdMachines' | 'ownWorkers'

/**
 * Returns the spec fields that follow from a list of nodes. Without a control-plane Node, the
 * masters are hosted.
 */
export function fieldsOfNodes(nodes: readonly ListedNode[]): Pick<ClusterSpec, DerivedField> {
  const masters = nodes.filter(({ role }) => role === 'master').length
  return {
    masters: masters || hostedMasters,
    workers: nodes.length - masters,
    hosted: masters === 0,
    zones: [...new Set(nodes.flatMap((node) => zoneOfNode(node) ?? []))].sort(),
    etcdMachines: 0,
    ownWorkers: 0,
  }
}

/** Describes a cluster's size: `3 masters, 3 workers`, `kind, 1 node` or `50 copied nodes`. */
export function describeSize({ nodes, masters, workers, installer }: ClusterSpec): string {
  if (nodes) return formatCount(nodes.length, 'copied node')
  if (installer) return `${installer}, ${formatCount(masters + workers, 'node')}`
  return `${formatCount(masters, 'master')}, ${formatCount(workers, 'worker')}`
}

/**
 * The host names and addresses that have a fixed meaning in the simulated network. Its other
 * machines, such as `lb-1`, get another name if a listed node has theirs.
 */
const reservedNames =
  /^(internet|localhost|cloud|127\.0\.0\.1|192\.168\.0\.1[0-7]|192\.168\.255\.[12]|198\.51\.100\.7)$/

/** Whether a listed node can't have this name, although it is a valid Node name. */
export const isReservedNodeName = (name: string): boolean => reservedNames.test(name)
