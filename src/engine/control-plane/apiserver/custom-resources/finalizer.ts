// Deletes the objects of a deleted CRD, and then the CRD: apiextensions-apiserver's `CRDFinalizer`.
import {
  cleanupFinalizer,
  withCondition,
} from '../../../api/custom-resources/definition/conditions'
import { gatewayGroup } from '../../../api/gateway-group'
import type { CustomResourceDefinition } from '../../../api/generated/apiextensions-v1'
import { hasCondition } from '../../../api/machinery/conditions'
import { notFoundStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import type { Backend } from '../handlers/backend'
import { planDeletion } from '../handlers/deletion-plan'
import { storagePrefix } from '../storage/keys'
import type { WriteDecision } from '../storage/object-store'
import { updateDefinition } from './definition-writes'
import { builtInCounterparts } from './discovery'

const messages = {
  InstanceDeletionInProgress: 'CustomResource deletion is in progress',
  InstanceDeletionCompleted: 'removed all instances',
  NeverEstablished: 'resource was never established',
  OverlappingBuiltInResource: 'instances overlap with built-in resources in storage',
}
type Reason = keyof typeof messages

export const needsCleanup = ({ metadata }: CustomResourceDefinition): boolean =>
  metadata.deletionTimestamp !== undefined && !!metadata.finalizers?.includes(cleanupFinalizer)

/** Returns false if the caller must try again, as when finalizers still hold some objects. */
export function* finalizeDefinition(
  backend: Backend,
  crd: CustomResourceDefinition,
): Task<boolean> {
  const skipped = reasonToSkip(crd)
  if (!skipped) {
    const started = yield* setTerminating(backend, crd, 'InstanceDeletionInProgress')
    if (!started.ok || !needsCleanup(started.object as CustomResourceDefinition)) return false
    if (!(yield* deleteInstances(backend, crd))) return false
  }
  return (yield* setTerminating(backend, crd, skipped ?? 'InstanceDeletionCompleted')).ok
}

function reasonToSkip(crd: CustomResourceDefinition): Reason | undefined {
  const isBuiltIn = crd.spec.group !== gatewayGroup && builtInCounterparts(crd).length > 0
  if (isBuiltIn) return 'OverlappingBuiltInResource'
  return hasCondition(crd, 'Established') ? undefined : 'NeverEstablished'
}

/** Sets the `Terminating` condition, and removes the finalizer if the cleanup is over. */
function setTerminating(backend: Backend, crd: CustomResourceDefinition, reason: Reason) {
  const isOver = reason !== 'InstanceDeletionInProgress'
  const status = isOver ? 'False' : 'True'
  const condition = { type: 'Terminating', status, reason, message: messages[reason] }
  return updateDefinition(backend, crd, (current, now) => {
    if (!needsCleanup(current)) return current
    const next = withCondition(current, condition, now)
    if (!isOver) return next
    const finalizers = next.metadata.finalizers?.filter((name) => name !== cleanupFinalizer)
    return { ...next, metadata: { ...next.metadata, finalizers } }
  })
}

/** Deletes every object of a CRD, without admission. Returns whether none is left. */
function* deleteInstances(backend: Backend, { spec }: CustomResourceDefinition): Task<boolean> {
  const { cache, store, env } = backend
  const prefix = storagePrefix(spec.group, spec.names.plural)
  const resource = { group: spec.group, name: spec.names.plural }
  if (!(yield* cache.waitUntilFresh()).ok) return false
  for (const { metadata } of cache.resource(prefix).objects.list(undefined)) {
    if (metadata.deletionTimestamp !== undefined) continue
    const { namespace = '', name, uid } = metadata
    const decide = (current: KubeObject | undefined): WriteDecision => {
      if (!current) return { type: 'refuse', status: notFoundStatus(resource, name), final: true }
      const options = { preconditions: { uid } }
      const plan = planDeletion({ current, options, resource, now: env.clock.wall() })
      if (plan.type === 'remove') return { type: 'delete' }
      return { type: 'put', object: plan.type === 'mark' ? plan.object : current }
    }
    const result = yield* store.write({ prefix, namespace, name }, decide)
    if (!result.ok && result.status.code !== 404) return false
  }
  return (yield* cache.waitUntilFresh()).ok && cache.resource(prefix).objects.size === 0
}
