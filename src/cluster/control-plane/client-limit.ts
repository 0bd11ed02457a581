import type { ClientLimit } from '../../client/rate-limit'
import type { ClusterSpec } from '../../lab/spec'
import type { Flags } from './flags'

/** By default controllers give some 20 Nodes a second what they need: more would wait for minutes. */
const usualWorkersMax = 250
const large: ClientLimit = { qps: 500, burst: 500 }
/** What client-go takes a zero for. */
const unset: ClientLimit = { qps: 5, burst: 10 }

const isLarge = ({ workers }: ClusterSpec): boolean => workers > usualWorkersMax

/** What the operators of large clusters add to the controller manager's and the scheduler's flags. */
export const largeClusterFlags = (spec: ClusterSpec): readonly string[] =>
  isLarge(spec) ? [`kube-api-burst=${large.burst}`, `kube-api-qps=${large.qps}`] : []

/** How fast a program may ask the API, by its flags. A provider's own programs have none. */
export function clientLimit(flags: Flags, spec: ClusterSpec, usual: ClientLimit): ClientLimit {
  const { qps, burst } = spec.hosted && isLarge(spec) ? large : usual
  return {
    qps: (flags.number('kube-api-qps') ?? qps) || unset.qps,
    burst: (flags.number('kube-api-burst') ?? burst) || unset.burst,
  }
}
