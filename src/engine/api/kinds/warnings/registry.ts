import { CLUSTER_WARNINGS } from './cluster'
import type { KindWarnings } from './kind-warnings'
import { NETWORK_WARNINGS } from './network'
import { STORAGE_WARNINGS } from './storage'
import { WORKLOAD_WARNINGS } from './workloads'

const WARNINGS: ReadonlyMap<string, KindWarnings> = new Map(
  Object.entries({
    ...CLUSTER_WARNINGS,
    ...NETWORK_WARNINGS,
    ...STORAGE_WARNINGS,
    ...WORKLOAD_WARNINGS,
  }),
)

/** Returns the warning hooks of a resource. Undefined if writes to it never produce warnings. */
export function warningsFor(group: string, resource: string): KindWarnings | undefined {
  return WARNINGS.get(`${group}/${resource}`)
}
