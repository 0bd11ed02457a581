// The writes of the API server's own controllers to a CRD. Upstream's use the loopback client.
import { managersAfterUpdate } from '../../../api/apply/managers'
import type { CustomResourceDefinition } from '../../../api/generated/apiextensions-v1'
import { structOfResource } from '../../../api/kinds/custom-kind'
import { notFoundStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import { CUSTOMRESOURCEDEFINITIONS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import type { Backend } from '../handlers/backend'
import { definitionsPrefix } from '../registry'
import type { WriteDecision, WriteResult } from '../storage/object-store'

type Change = (current: CustomResourceDefinition, now: string) => CustomResourceDefinition

/**
 * Changes the status or the finalizers of a CRD, and removes a deleted CRD with its last finalizer.
 * Fails with 404 if the CRD is gone, even if another has its name by now. Every API server runs the
 * controllers, so `change` must return its argument if it has nothing to do.
 */
export function* updateDefinition(
  { store, cache, env }: Backend,
  { metadata: { name, uid } }: CustomResourceDefinition,
  change: Change,
): Task<WriteResult> {
  const address = { prefix: definitionsPrefix, namespace: '', name }
  const result = yield* store.write(address, (current): WriteDecision => {
    if (!current || current.metadata.uid !== uid) {
      const resource = { group: 'apiextensions.k8s.io', name: 'customresourcedefinitions' }
      return { type: 'refuse', status: notFoundStatus(resource, name) }
    }
    const before = current as CustomResourceDefinition
    const now = formatTime(env.clock.wall())
    const after = change(before, now)
    const { deletionTimestamp, finalizers = [] } = after.metadata
    if (deletionTimestamp && finalizers.length === 0) return { type: 'delete' }
    return { type: 'put', object: withManagedFields(before, after, now) }
  })
  if (result.ok) yield* cache.waitForRevision(Number(result.object.metadata.resourceVersion))
  return result
}

function withManagedFields(
  before: CustomResourceDefinition,
  after: CustomResourceDefinition,
  now: string,
): CustomResourceDefinition {
  const managers = after.metadata.managedFields
  if (before === after || !managers?.length) return after
  const managedFields = managersAfterUpdate(
    structOfResource(CUSTOMRESOURCEDEFINITIONS),
    { before, after, managers },
    {
      manager: 'kube-apiserver',
      apiVersion: 'apiextensions.k8s.io/v1',
      subresource: 'status',
      now,
      resetField: 'spec',
    },
  )
  return { ...after, metadata: { ...after.metadata, managedFields } }
}
