import { findBrokenLink } from './broken-link'
import { type DiagnosisObjects, diagnose, type ObservedCluster, storedObjects } from './diagnosis'
import type { TrafficDeps } from './traffic'

/** Returns the functions that explain a failed test request from the objects in etcd. */
export function failureExplainers(
  cluster: ObservedCluster,
  adviceOf: DiagnosisObjects['adviceOf'],
): Pick<TrafficDeps, 'diagnose' | 'findBrokenLink'> {
  const objects = () => storedObjects(cluster, adviceOf)
  return {
    diagnose: (response, url) => diagnose(response, url, objects()),
    findBrokenLink: (hops) =>
      cluster.spec.calls ? findBrokenLink(hops, cluster.sim, objects()) : undefined,
  }
}
