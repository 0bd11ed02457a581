// The `progress` and `figures` of the kinds that have `spec.replicas`.
import type { KubeObject } from '../../api/object'

interface Replicated extends KubeObject {
  readonly spec?: { readonly replicas?: number }
  readonly status?: { readonly replicas?: number; readonly readyReplicas?: number }
}

export const replicaProgress = ({ spec, status }: Replicated) =>
  ({ done: status?.readyReplicas ?? 0, desired: spec?.replicas ?? 1, label: 'ready' }) as const

export const replicaFigures = ({ spec, status }: Replicated): [string, number][] => [
  ['desired', spec?.replicas ?? 1],
  ['current', status?.replicas ?? 0],
  ['ready', status?.readyReplicas ?? 0],
]
