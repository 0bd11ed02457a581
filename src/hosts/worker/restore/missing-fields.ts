import type { KubeObject } from '#engine/api/object'
import { compose, select } from '#engine/cluster/user-actions/partial-object'
import { manifestOf } from '#engine/import-export/manifests/manifest-of'
import type { Fields } from '#engine/std/plain-object'

/** Annotations that differ in every replay. A new `restartedAt` would also start another rollout. */
const volatile: Fields = {
  metadata: { annotations: { 'kubectl.kubernetes.io/last-applied-configuration': undefined } },
  spec: {
    template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': undefined } } },
  },
}

/** The fields of a stored manifest that the live object doesn't have, as a merge patch. */
export function missingFields(desired: KubeObject, live: KubeObject): Fields {
  const { apiVersion: _, ...fields } = desired
  // Compare only a pod's metadata: its spec is immutable, and admission adds to its lists.
  const comparable =
    desired.kind === 'Pod' && desired.apiVersion === 'v1' ? { metadata: desired.metadata } : fields
  return select(manifestOf(live), compose(comparable, volatile), false)
}
