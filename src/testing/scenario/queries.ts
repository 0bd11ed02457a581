import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { serviceNameLabel } from '#engine/api/networking/endpoint-slice'
import { ENDPOINTSLICES, NODES, PODS } from '#engine/api/resources'
import type { Scenario } from './scenario'

/** Whether a pod can be a Service endpoint: it is Ready and not terminating. */
export const isAvailable = (pod: Pod): boolean => isReady(pod) && !pod.metadata.deletionTimestamp

export function podsOf(c: Scenario, app: string): readonly Pod[] {
  return c.view(PODS).all.filter(({ metadata }) => metadata.labels?.app === app)
}

export const availablePods = (c: Scenario, app: string): readonly Pod[] =>
  podsOf(c, app).filter(isAvailable)

export function nodeIsReady(c: Scenario, name: string): boolean {
  const node = c.view(NODES).get(name)
  return node !== undefined && isReady(node)
}

/** Returns the names of the pods that are ready endpoints of a Service. */
export function endpointsOf(c: Scenario, service: string): readonly string[] {
  return c
    .view(ENDPOINTSLICES)
    .all.filter(({ metadata }) => metadata.labels?.[serviceNameLabel] === service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ targetRef }) => targetRef?.name ?? '')
}

/** Whether a Deployment's rollout is complete, by the criteria of `kubectl rollout status`. */
export function isRolledOut({ metadata, spec, status }: Deployment): boolean {
  const desired = spec.replicas ?? 1
  return (
    (status.observedGeneration ?? 0) >= (metadata.generation ?? 0) &&
    (status.updatedReplicas ?? 0) === desired &&
    (status.replicas ?? 0) === desired &&
    (status.availableReplicas ?? 0) === desired
  )
}

export const imageOf = (pod: Pod): string | undefined => pod.spec.containers[0]?.image

export const nodeOf = (pod: Pod): string => pod.spec.nodeName ?? ''
