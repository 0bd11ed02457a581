import type { Pod } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { forbiddenStatus } from '../../../api/machinery/status'
import { controllerOf, type KubeObject } from '../../../api/object'
import { recordComponentGap } from '../../../sim/notices'
import { refusedGap } from '../../../std/gap'
import { podsPrefix } from './admit'
import type { Backend, ResourceRequest } from './backend'

/** The most pods that a cluster stores, so that it fits in a browser tab. See docs/reference/limits.md. */
export const defaultPodsMax = 60_000

/**
 * Pods in kube-system may exceed the cluster's pod limit by this many, so that a full cluster keeps
 * working.
 */
const systemReserve = 1_000
/**
 * Static and DaemonSet pods in kube-system may exceed the cluster's pod limit by this many:
 * `systemReserve` plus two for each node of the largest supported cluster.
 */
const nodeReserve = systemReserve + 10_000

/**
 * Rejects a new pod in a full cluster, as the ResourceQuota admission plugin would; Kubernetes has
 * no such limit. Undefined if the object may be created. Concurrent requests can overshoot a
 * little.
 */
export function checkPodLimit(
  { cache, env, podsMax }: Backend,
  { resource, trace }: ResourceRequest,
  object: KubeObject,
): Status | undefined {
  if (resource.prefix !== podsPrefix) return undefined
  const { size } = cache.resource(podsPrefix).objects
  if (size < podsMax + reserveFor(object as Pod)) return undefined
  trace?.enter("Kubarium's pod limit")
  const reason = recordComponentGap(
    env,
    refusedGap(
      'operand',
      `more than ${podsMax} pods`,
      `exceeded Kubarium's limit of ${podsMax} pods, which protects the simulation's memory and is not a limit of Kubernetes: scale down or delete a workload`,
    ),
  )
  return forbiddenStatus(resource.groupResource, object.metadata.name, reason)
}

function reserveFor(pod: Pod): number {
  if (pod.metadata.namespace !== 'kube-system') return 0
  const owner = controllerOf(pod)?.kind
  return owner === 'Node' || owner === 'DaemonSet' ? nodeReserve : systemReserve
}
