import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { Session } from '../../session/owners/session'

/** What assigns addresses to load balancers. The user can install MetalLB after the cluster's start. */
export function balancerProvider({ spec, cluster }: Session): ClusterSpec['provider'] {
  const hasMetallb = cluster.deployments.get('metallb-system/controller') !== undefined
  return spec.provider === 'none' && hasMetallb ? 'metallb' : spec.provider
}
