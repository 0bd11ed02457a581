// Helpers that the Endpoints and EndpointSlice controllers share. Upstream's
// k8s.io/endpointslice/util.
import type { ObjectReference, Pod, Service } from '../../api/generated/core-v1'
import { isReady, readyCondition } from '../../api/machinery/conditions'
import type { Family } from '../../api/networking/address-range'
import { isPodTerminal } from '../../api/workloads/pod-phase'

/**
 * The annotation that holds the time of the pod or Service change that caused an endpoints update.
 */
export const triggerTimeAnnotation = 'endpoints.kubernetes.io/last-change-trigger-time'
export const headlessLabel = 'service.kubernetes.io/headless'

/**
 * Whether a pod can be an endpoint of a Service: it has an IP and is not terminal. Upstream's
 * `ShouldPodBeInEndpoints`.
 */
export function isEndpoint(pod: Pod, includeTerminating: boolean): boolean {
  if (isPodTerminal(pod) || !pod.status?.podIP) return false
  return includeTerminating || !pod.metadata.deletionTimestamp
}

/** Returns a Service's IP families, with the primary family first. */
export const familiesOf = ({ spec }: Service): readonly Family[] =>
  (spec.ipFamilies as readonly Family[] | undefined) ?? defaultFamilies
const defaultFamilies: readonly Family[] = ['IPv4']

/** Returns the pod's IP in this family. Undefined if it has none. */
export function podAddressOf({ status }: Pod, family: Family): string | undefined {
  const isIpv6 = family === 'IPv6'
  const { podIP = '', podIPs = [] } = status
  if (podIP.includes(':') === isIpv6) return podIP
  return podIPs.find(({ ip }) => ip.includes(':') === isIpv6)?.ip
}

/** Whether the Service has a cluster IP, and so is not headless. */
export function hasClusterIP(service: Service): boolean {
  const { clusterIP } = service.spec
  return clusterIP !== undefined && clusterIP !== '' && clusterIP !== 'None'
}

/**
 * Returns the hostname under which the Service's DNS records list the pod. Undefined unless the pod
 * sets a hostname and has the Service's name as its subdomain.
 */
export function hostnameOf(pod: Pod, service: Service): string | undefined {
  const { hostname, subdomain } = pod.spec
  return hostname && subdomain === service.metadata.name ? hostname : undefined
}

export function podReference(pod: Pod): ObjectReference {
  const { namespace, name, uid } = pod.metadata
  return { kind: 'Pod', namespace, name, uid }
}

/** Whether a pod update can change the endpoints of a Service. */
export function endpointChanged(pod: Pod, old: Pod): boolean {
  return (
    pod.metadata.labels !== old.metadata.labels ||
    pod.metadata.deletionTimestamp !== old.metadata.deletionTimestamp ||
    pod.status?.podIP !== old.status?.podIP ||
    pod.status?.podIPs !== old.status?.podIPs ||
    pod.spec.nodeName !== old.spec.nodeName ||
    pod.status?.phase !== old.status?.phase ||
    readyCondition(pod)?.status !== readyCondition(old)?.status
  )
}

/**
 * Computes the last-change-trigger-time annotation, by tracking which changes of each Service and
 * its pods earlier syncs have handled. Upstream's `TriggerTimeTracker`.
 */
export class TriggerTimeTracker {
  readonly #seen = new Map<string, { service: string; readonly pods: Map<string, string> }>()

  /**
   * Returns the time of the oldest change that no earlier call has handled, as a metav1.Time.
   * Undefined if there is none. `changedPods` are the pods that changed since the last call, and
   * `count` is the Service's number of pods.
   */
  next(
    key: string,
    service: Service,
    changedPods: readonly Pod[],
    count: number,
  ): string | undefined {
    let seen = this.#seen.get(key)
    if (!seen || seen.pods.size > 2 * count + 100) {
      seen = { service: seen?.service ?? '', pods: new Map() }
      this.#seen.set(key, seen)
    }
    let oldest: string | undefined
    const created = service.metadata.creationTimestamp ?? ''
    if (created > seen.service) oldest = created
    seen.service = created
    for (const pod of changedPods) {
      const changed = readyCondition(pod)?.lastTransitionTime
      if (!changed) continue
      const { name } = pod.metadata
      const isNew = changed > (seen.pods.get(name) ?? '')
      if (isNew && (oldest === undefined || changed < oldest)) oldest = changed
      seen.pods.set(name, changed)
    }
    return oldest
  }

  forget(key: string): void {
    this.#seen.delete(key)
  }
}

/** Describes the pods that a Service selects, for the cause record. */
export function describeSelection({ metadata }: Service, pods: readonly Pod[]): string {
  let ready = 0
  for (const pod of pods) if (isReady(pod) && !pod.metadata.deletionTimestamp) ready++
  return `saw ${ready} ready ${ready === 1 ? 'pod' : 'pods'} for the Service ${metadata.name}`
}
