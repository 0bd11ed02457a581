// Reads and writes the scale subresource of an autoscaler's target: client-go's `ScaleInterface`.
import type { Scale } from '../../../api/generated/autoscaling-v1'
import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import { resourcePath } from '../../../api/object'
import {
  DEPLOYMENTS,
  REPLICASETS,
  REPLICATIONCONTROLLERS,
  STATEFULSETS,
} from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { isConflict } from '../../../client/result'
import type { Task } from '../../../sim/task'
import { discover, findKind, groupOf } from '../discovery'

export interface ScaleTarget {
  /** The path of the scale subresource. */
  readonly path: string
  readonly scale: Scale
}

/** The targets that need no discovery. */
const workloads = [DEPLOYMENTS, REPLICASETS, STATEFULSETS, REPLICATIONCONTROLLERS]
/** The steps of client-go's `retry.DefaultRetry`. */
const updateAttempts = 5

/** Returns the error message if the target or its scale subresource can't be read. */
export function* getScale(
  client: ApiClient,
  { metadata, spec }: HorizontalPodAutoscaler,
): Task<ScaleTarget | string> {
  const { apiVersion, kind, name } = spec.scaleTargetRef
  const group = groupOf(apiVersion)
  let ref = workloads.find((ref) => ref.kind === kind && ref.group === group)
  if (!ref) {
    const discovered = yield* discover(client)
    if (!discovered.ok) return discovered.error.message
    ref = findKind(discovered.value, spec.scaleTargetRef) as typeof ref
  }
  if (!ref) return `no matches for kind "${kind}" in group "${group}"`
  const path = resourcePath(ref, { namespace: metadata.namespace, name, subresource: 'scale' })
  const scale = yield* client.request<Scale>({ method: 'GET', path })
  return scale.ok ? { path, scale: scale.value } : scale.error.message
}

/** Sets the number of replicas, and retries after a conflict. Returns the error message, if any. */
export function* updateScale(
  client: ApiClient,
  { path, scale }: ScaleTarget,
  replicas: number,
): Task<string | undefined> {
  let latest = scale
  for (let attempt = 1; ; attempt++) {
    const body = { ...latest, spec: { replicas } }
    const updated = yield* client.request({ method: 'PUT', path, body })
    if (updated.ok) return undefined
    if (!isConflict(updated.error) || attempt === updateAttempts) return updated.error.message
    const fetched = yield* client.request<Scale>({ method: 'GET', path })
    if (fetched.ok) latest = fetched.value
  }
}
