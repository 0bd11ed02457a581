import type { Aggregator } from './aggregation/aggregator'
import type { Auditor } from './audit/auditor'
import type { CustomResources } from './custom-resources/custom-resources'
import type { Backend } from './handlers/backend'
import type { RequestMetrics } from './metrics/request-metrics'
import type { RequestLog } from './request-log'

/** A `Backend` with the lazily loaded servers that requests are delegated to, which build on it. */
export interface ServerBackend extends Backend {
  /** Undefined in the read-only loop, whose requests a replay wouldn't repeat. */
  readonly requestLog: RequestLog | undefined
  /** Undefined without an audit policy or a log path. */
  readonly audit: Auditor | undefined
  /**
   * What `/metrics` adds up. Requests are counted in the first. The read-only loop also has the run's, but
   * the run never sees the read-only loop's.
   */
  readonly metrics: readonly [RequestMetrics, ...RequestMetrics[]]
  /** `current` is undefined until the user registers an APIService. */
  readonly aggregator: { readonly current: Aggregator | undefined }
  readonly customResources: () => CustomResources
}
