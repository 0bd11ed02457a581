import type { Aggregator } from './aggregation/aggregator'
import type { CustomResources } from './custom-resources/custom-resources'
import type { Backend } from './handlers/backend'
import type { RequestLog } from './request-log'

/** A `Backend` with the lazily loaded servers that requests are delegated to, which build on it. */
export interface ServerBackend extends Backend {
  /** Undefined in the mirror, whose requests a replay wouldn't repeat. */
  readonly requestLog: RequestLog | undefined
  /** `current` is undefined until the user registers an APIService. */
  readonly aggregator: { readonly current: Aggregator | undefined }
  readonly customResources: () => CustomResources
}
