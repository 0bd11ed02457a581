// The `progress` of the kinds that have `spec.replicas`.
import type { KubeObject } from '#engine/api/object'

interface Replicated extends KubeObject {
  readonly spec?: { readonly replicas?: number }
  readonly status?: { readonly readyReplicas?: number }
}

export const replicaProgress = ({ spec, status }: Replicated) =>
  ({ done: status?.readyReplicas ?? 0, desired: spec?.replicas ?? 1, label: 'ready' }) as const
