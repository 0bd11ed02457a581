import type { Aggregator } from './aggregation/aggregator'
import type { CustomResources } from './custom-resources/custom-resources'
import type { Backend } from './handlers/backend'

/** A `Backend` with the lazily loaded servers that requests are delegated to, which build on it. */
export interface ServerBackend extends Backend {
  /** `current` is undefined until the user registers an APIService. */
  readonly aggregator: { readonly current: Aggregator | undefined }
  readonly customResources: () => CustomResources
}
