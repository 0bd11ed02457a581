import type { ClientLimit } from '../../client/rate-limit'
import type { ClusterSpec } from '../../lab/spec'
import type { Flags } from './flags'

/**
 * Above this many workers, the components get a higher API rate limit. At the default limit,
 * controllers handle about 20 new Nodes a second, so a large cluster would take minutes to start.
 */
const usualWorkersMax = 250
const large: ClientLimit = { qps: 500, burst: 500 }
/** The rate limit that client-go uses when QPS or burst is zero (`DefaultQPS`, `DefaultBurst`). */
const unset: ClientLimit = { qps: 5, burst: 10 }

const isLarge = ({ workers }: ClusterSpec): boolean => workers > usualWorkersMax

/**
 * The rate limit flags that operators of large clusters add to kube-controller-manager and
 * kube-scheduler.
 */
export const largeClusterFlags = (spec: ClusterSpec): readonly string[] =>
  isLarge(spec) ? [`kube-api-burst=${large.burst}`, `kube-api-qps=${large.qps}`] : []

/**
 * A component's API rate limit, from --kube-api-qps and --kube-api-burst. Hosted components have no
 * such flags, and get the higher limit automatically in a large cluster.
 */
export function clientLimit(flags: Flags, spec: ClusterSpec, usual: ClientLimit): ClientLimit {
  const { qps, burst } = spec.hosted && isLarge(spec) ? large : usual
  return {
    qps: (flags.number('kube-api-qps') ?? qps) || unset.qps,
    burst: (flags.number('kube-api-burst') ?? burst) || unset.burst,
  }
}
