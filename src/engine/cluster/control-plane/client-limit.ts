import type { ClientLimit } from '../../client/rate-limit'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { ComponentFlags } from './flags'

/**
 * Above this many workers, the components get a higher API rate limit. At the default limit,
 * controllers handle about 20 new Nodes a second, so a large cluster would take minutes to start.
 */
const largeClusterThreshold = 250
const largeClusterLimit: ClientLimit = { qps: 500, burst: 500 }
/** The rate limit that client-go uses when QPS or burst is zero (`DefaultQPS`, `DefaultBurst`). */
const clientGoDefaults: ClientLimit = { qps: 5, burst: 10 }

const isLarge = ({ workers }: ClusterSpec): boolean => workers > largeClusterThreshold

/**
 * The rate limit flags that operators of large clusters add to kube-controller-manager and
 * kube-scheduler.
 */
export const largeClusterFlags = (spec: ClusterSpec): readonly string[] =>
  isLarge(spec)
    ? [`kube-api-burst=${largeClusterLimit.burst}`, `kube-api-qps=${largeClusterLimit.qps}`]
    : []

/**
 * A component's API rate limit, from --kube-api-qps and --kube-api-burst. Hosted components have no
 * such flags, and get the higher limit automatically in a large cluster.
 */
export function clientLimit(
  flags: ComponentFlags,
  spec: ClusterSpec,
  defaultLimit: ClientLimit,
): ClientLimit {
  const { qps, burst } = spec.hosted && isLarge(spec) ? largeClusterLimit : defaultLimit
  return {
    qps: (flags.number('kube-api-qps') ?? qps) || clientGoDefaults.qps,
    burst: (flags.number('kube-api-burst') ?? burst) || clientGoDefaults.burst,
  }
}
