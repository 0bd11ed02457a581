// Computes the Endpoints object of a Service from its pods. Upstream's `addEndpointSubset` and
// `truncateEndpoints`.
import type {
  EndpointAddress,
  EndpointPort,
  EndpointSubset,
  Endpoints,
  Pod,
  Service,
} from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { targetPortOf } from '../../../api/networking/target-port'
import {
  familiesOf,
  hasClusterIP,
  headlessLabel,
  hostnameOf,
  isEndpoint,
  podAddressOf,
  podReference,
  triggerTimeAnnotation,
} from '../pod-endpoints'

const managedByLabel = 'endpoints.kubernetes.io/managed-by'
const overCapacityAnnotation = 'endpoints.kubernetes.io/over-capacity'
/** The maximum number of addresses in one Endpoints object. */
const capacity = 1000

/** One pod's address, readiness and ports in a Service's Endpoints. */
export interface PodAddress {
  readonly address: EndpointAddress
  readonly isReady: boolean
  readonly ports: readonly EndpointPort[]
  /** A key that is equal for equal lists of ports, used to group addresses into subsets. */
  readonly portsKey: string
}

/**
 * Returns a pod's entry in the Service's Endpoints. Undefined if the pod is not an endpoint of the
 * Service.
 */
export function podAddress(pod: Pod, service: Service): PodAddress | undefined {
  const { publishNotReadyAddresses = false, ports = [] } = service.spec
  if (!isEndpoint(pod, publishNotReadyAddresses)) return undefined
  const found: EndpointPort[] = []
  for (const port of ports) {
    const number = targetPortOf(pod, port)
    if (number !== undefined) found.push(endpointPort(port, number))
  }
  if (found.length === 0 && (ports.length > 0 || hasClusterIP(service))) return undefined
  const ip = podAddressOf(pod, familiesOf(service)[0] ?? 'IPv4')
  if (ip === undefined) return undefined
  return {
    address: addressOf(pod, service, ip),
    isReady: publishNotReadyAddresses || isReady(pod),
    ports: found,
    portsKey: JSON.stringify(found),
  }
}

/** Groups pod addresses into sorted Endpoints subsets, one for each list of ports. */
export function subsetsOf(pods: readonly PodAddress[]): readonly EndpointSubset[] {
  const groups = new Map<string, Group>()
  for (const { address, isReady, ports, portsKey } of pods) {
    let group = groups.get(portsKey)
    if (!group) {
      group = { ports, ready: [], notReady: [] }
      groups.set(portsKey, group)
    }
    if (isReady) group.ready.push(address)
    else group.notReady.push(address)
  }
  return [...groups.keys()].sort().map((key) => subsetOf(groups.get(key) as Group))
}

interface Group {
  readonly ports: readonly EndpointPort[]
  readonly ready: EndpointAddress[]
  readonly notReady: EndpointAddress[]
}

function subsetOf({ ports, ready, notReady }: Group): EndpointSubset {
  return {
    ...(ready.length > 0 && { addresses: ready.sort(byAddress) }),
    ...(notReady.length > 0 && { notReadyAddresses: notReady.sort(byAddress) }),
    ...(ports.length > 0 && { ports }),
  }
}

function byAddress(a: EndpointAddress, b: EndpointAddress): number {
  if (a.ip !== b.ip) return a.ip < b.ip ? -1 : 1
  const [x, y] = [a.targetRef?.uid ?? '', b.targetRef?.uid ?? '']
  return x < y ? -1 : x > y ? 1 : 0
}

function endpointPort(
  { name, protocol = 'TCP', appProtocol }: Omit<EndpointPort, 'port'>,
  port: number,
): EndpointPort {
  return { ...(name && { name }), port, protocol, ...(appProtocol && { appProtocol }) }
}

function addressOf(pod: Pod, service: Service, ip: string): EndpointAddress {
  const hostname = hostnameOf(pod, service)
  return {
    ip,
    ...(hostname && { hostname }),
    ...(pod.spec.nodeName && { nodeName: pod.spec.nodeName }),
    targetRef: podReference(pod),
  }
}

/** Returns the Endpoints object to write. Undefined if the current object is up to date. */
export function planEndpoints(
  service: Service,
  pods: readonly PodAddress[],
  current: Endpoints | undefined,
  triggerTime: string | undefined,
): Endpoints | undefined {
  const all = subsetsOf(pods)
  const { subsets, truncated } = truncate(all)
  const labels: { [key: string]: string } = { ...service.metadata.labels }
  delete labels[headlessLabel]
  if (!hasClusterIP(service)) labels[headlessLabel] = ''
  labels[managedByLabel] = 'endpoint-controller'
  const isMarked = current?.metadata.annotations?.[overCapacityAnnotation] === 'truncated'
  if (
    current &&
    isMarked === truncated &&
    semanticEqual(current.subsets, subsets) &&
    semanticEqual(current.metadata.labels, labels)
  ) {
    return undefined
  }
  const annotations: { [key: string]: string } = { ...current?.metadata.annotations }
  delete annotations[triggerTimeAnnotation]
  delete annotations[overCapacityAnnotation]
  if (triggerTime) annotations[triggerTimeAnnotation] = triggerTime
  if (truncated) annotations[overCapacityAnnotation] = 'truncated'
  const { name, namespace } = service.metadata
  const { annotations: _old, ...metadata } = current?.metadata ?? { name, namespace }
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { ...metadata, labels, ...(Object.keys(annotations).length > 0 && { annotations }) },
    ...(subsets.length > 0 && { subsets }),
  }
}

/**
 * Truncates the subsets to the capacity of one Endpoints object, keeping ready addresses in
 * preference to the others.
 */
function truncate(subsets: readonly EndpointSubset[]): {
  readonly subsets: readonly EndpointSubset[]
  readonly truncated: boolean
} {
  let ready = 0
  let notReady = 0
  for (const subset of subsets) {
    ready += subset.addresses?.length ?? 0
    notReady += subset.notReadyAddresses?.length ?? 0
  }
  if (ready + notReady <= capacity) return { subsets, truncated: false }
  let readyLeft = Math.min(ready, capacity)
  let notReadyLeft = capacity - readyLeft
  const kept: EndpointSubset[] = []
  for (const { addresses = [], notReadyAddresses = [], ports } of subsets) {
    const keptReady = addresses.slice(0, readyLeft)
    const keptNotReady = notReadyAddresses.slice(0, notReadyLeft)
    readyLeft -= keptReady.length
    notReadyLeft -= keptNotReady.length
    if (keptReady.length + keptNotReady.length === 0) continue
    kept.push(subsetOf({ ports: ports ?? [], ready: keptReady, notReady: keptNotReady }))
  }
  return { subsets: kept, truncated: true }
}
