import type { ClusterSpec } from '../lab/spec'
import { Cluster, type ClusterOptions } from './cluster'
import { extras } from './extras'

/**
 * Creates a cluster with its lazily imported code (`extras.ts`) already loaded, for tests and
 * benchmarks that run without a `Session`.
 */
export function createCluster(spec: ClusterSpec, options: ClusterOptions = {}): Cluster {
  return new Cluster(spec, () => extras, options)
}
