import type { PersistentVolume, Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import { writeOf } from '../../client/causes'
import type { CauseStep, StepObject } from '../../sim/causes'
import { isComponent } from './actors'

const nodeActors = /^(node|taint-eviction)-controller$/
const namespaceActors = /^(namespace|serviceaccount|root-ca-certificate-publisher)-controller$/

/**
 * Returns the object for which a controller took a step, such as the ReplicaSet of the pod that it
 * created. Undefined if the actor is no controller, or the step has no object.
 */
export function reconciledObject(step: CauseStep): StepObject | undefined {
  if (step.pod) return step.decision?.reconciled
  const { actor, verb, object } = step
  if (!object || object.kind === 'Machine') return undefined
  if (isComponent(actor) || /^(user|kubeadm|http-client)$/.test(actor)) return undefined
  const { namespace } = object
  if (namespace && namespaceActors.test(actor)) {
    return { kind: 'Namespace', namespace: '', name: namespace }
  }
  const { before, after = before } = writeOf(step) ?? {}
  if (!after) return object
  const node = nodeActors.test(actor) && (after as Pod).spec?.nodeName
  if (node) return { kind: 'Node', namespace: '', name: node }
  const claim = (after as PersistentVolume).spec?.claimRef
  if (object.kind === 'PersistentVolume' && claim?.namespace && claim.name) {
    return { kind: 'PersistentVolumeClaim', namespace: claim.namespace, name: claim.name }
  }
  const owner = controllerOf(after) ?? (before && controllerOf(before))
  if (!owner) return object
  const isForOwner =
    verb === 'create' ||
    verb === 'delete' ||
    object.kind === 'EndpointSlice' ||
    actor.startsWith(`${owner.kind.toLowerCase()}-`)
  return isForOwner ? { kind: owner.kind, namespace, name: owner.name } : object
}
