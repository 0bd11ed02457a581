import { controllerOf, type KubeObject } from '../../../api/object'
import { WORKLOAD_TYPES } from '../../references/pod-template'
import type { DiagnosisContext } from '../context'

/**
 * Returns the workloads of all namespaces that aren't part of another. A pod whose controller is a custom resource
 * counts as a workload. A pod whose built-in controller is gone doesn't, because it is only stopping.
 */
export function workloadsOf({ objects }: DiagnosisContext): readonly KubeObject[] {
  const isTopmost = (object: KubeObject) => {
    const owner = controllerOf(object)?.kind
    return owner === undefined || (owner !== 'Node' && !WORKLOAD_TYPES.includes(owner))
  }
  return WORKLOAD_TYPES.flatMap((kind) => objects.list(kind).filter(isTopmost))
}
