import type { Node, Pod, Service } from '../../../api/generated/core-v1'
import type {
  Endpoint,
  EndpointHints,
  EndpointPort,
  EndpointSlice,
} from '../../../api/generated/discovery-v1'
import { isReady } from '../../../api/machinery/conditions'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import type { Family } from '../../../api/networking/address-range'
import { targetPortOf } from '../../../api/networking/target-port'
import { SERVICES } from '../../../api/resources'
import { portsKey, sliceLabels } from '../endpoint-slices'
import { controllerRef } from '../owners'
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
import type { PodEndpoint } from './pod-endpoint'
import { hasTopologyAwareHints, zoneLabel } from './topology'

export const managerName = 'endpointslice-controller.k8s.io'
/** The most endpoints in one EndpointSlice (--max-endpoints-per-slice). */
export const endpointsPerSliceMax = 100

export interface SlicePlan {
  readonly create: readonly object[]
  readonly update: readonly EndpointSlice[]
  readonly delete: readonly EndpointSlice[]
}

export interface SliceInput {
  readonly service: Service
  readonly pods: readonly PodEndpoint[]
  readonly existing: readonly EndpointSlice[]
  readonly triggerTime: string | undefined
}

interface Group {
  readonly ports: readonly EndpointPort[]
  readonly endpoints: Map<string, Endpoint>
}

/**
 * The desired content of a slice that must be written. `slice` is the existing slice to update, or
 * undefined for a new slice.
 */
interface SliceDraft {
  readonly slice: EndpointSlice | undefined
  readonly ports: readonly EndpointPort[]
  readonly endpoints: Endpoint[]
}

/**
 * Plans the fewest writes that make a Service's EndpointSlices match its pods. Each IP family has
 * its own slices. Upstream's `reconcileByAddressType` and `reconcileByPortMapping`.
 */
export function planSlices(input: SliceInput): SlicePlan {
  const families = familiesOf(input.service)
  const [first = 'IPv4'] = families
  const isSingleFamily =
    families.length === 1 && input.existing.every((slice) => hasFamily(slice, first))
  if (isSingleFamily) return planFamily(input, first, groupsOf(input.pods))
  const plans = families.map((family, i) => {
    const existing = input.existing.filter((slice) => hasFamily(slice, family))
    return planFamily({ ...input, existing }, family, groupsOf(input.pods, i > 0))
  })
  const obsolete = input.existing.filter(
    (slice) => !families.some((family) => hasFamily(slice, family)),
  )
  return {
    create: plans.flatMap((plan) => plan.create),
    update: plans.flatMap((plan) => plan.update),
    delete: [...obsolete, ...plans.flatMap((plan) => plan.delete)],
  }
}

const hasFamily = ({ addressType }: EndpointSlice, family: Family): boolean =>
  addressType === family

/**
 * Plans the slices of one IP family. Changed endpoints are updated in place. New endpoints go first
 * into slices that must be written anyway, then into the fullest other slice that can take them
 * all, then into new slices. A Service without endpoints keeps one placeholder slice.
 */
function planFamily(
  input: SliceInput,
  family: Family,
  groups: ReadonlyMap<string, Group>,
): SlicePlan {
  const labels = labelsOf(input.service)
  const drafts: SliceDraft[] = []
  const toDelete: EndpointSlice[] = []
  const byPorts = new Map<string, EndpointSlice[]>()
  for (const slice of input.existing) {
    const key = portsKey(slice.ports ?? [])
    if (!groups.has(key)) toDelete.push(slice)
    else byPorts.set(key, [...(byPorts.get(key) ?? []), slice])
  }
  for (const [key, group] of groups) {
    reconcileGroup(group, byPorts.get(key) ?? [], labels, drafts, toDelete)
  }
  return toSlicePlan(input, family, { labels, drafts, toDelete })
}

function reconcileGroup(
  group: Group,
  slices: readonly EndpointSlice[],
  labels: Labels,
  drafts: SliceDraft[],
  toDelete: EndpointSlice[],
): void {
  const missing = new Map(group.endpoints)
  const changed: SliceDraft[] = []
  const unchanged: EndpointSlice[] = []
  for (const slice of slices) {
    const endpoints: Endpoint[] = []
    const old = slice.endpoints ?? []
    let same = semanticEqual(slice.metadata.labels, labels)
    for (const endpoint of old) {
      const key = endpointKey(endpoint)
      const desired = missing.get(key)
      if (!desired) continue
      missing.delete(key)
      if (!semanticEqual(desired, endpoint)) same = false
      endpoints.push(desired)
    }
    if (endpoints.length === 0) toDelete.push(slice)
    else if (same && endpoints.length === old.length) unchanged.push(slice)
    else changed.push({ slice, ports: group.ports, endpoints })
  }
  const left = [...missing.values()]
  changed.sort((a, b) => b.endpoints.length - a.endpoints.length)
  for (const draft of changed) fill(draft, left)
  drafts.push(...changed)
  while (left.length > 0) {
    const slice =
      left.length < endpointsPerSliceMax ? takeBestFit(unchanged, left.length) : undefined
    const draft: SliceDraft = {
      slice,
      ports: group.ports,
      endpoints: [...(slice?.endpoints ?? [])],
    }
    fill(draft, left)
    drafts.push(draft)
  }
}

function fill(draft: SliceDraft, left: Endpoint[]): void {
  const room = endpointsPerSliceMax - draft.endpoints.length
  if (room > 0) draft.endpoints.push(...left.splice(0, room))
}

/**
 * Removes from `slices` and returns the slice that would be fullest after taking `count` more
 * endpoints. Undefined if none has enough space.
 */
function takeBestFit(slices: EndpointSlice[], count: number): EndpointSlice | undefined {
  let best = -1
  let most = -1
  for (const [i, { endpoints }] of slices.entries()) {
    const size = (endpoints?.length ?? 0) + count
    if (size > endpointsPerSliceMax || size <= most) continue
    best = i
    most = size
  }
  return best < 0 ? undefined : slices.splice(best, 1)[0]
}

function toSlicePlan(
  input: SliceInput,
  addressType: Family,
  found: {
    readonly labels: Labels
    readonly drafts: SliceDraft[]
    readonly toDelete: readonly EndpointSlice[]
  },
): SlicePlan {
  const { labels, drafts, toDelete } = found
  const { service, existing, triggerTime } = input
  const reusable = [...toDelete]
  if (drafts.length === 0 && reusable.length === existing.length) {
    const [only] = reusable
    if (reusable.length === 1 && only && isPlaceholder(only, labels)) reusable.length = 0
    else drafts.push({ slice: undefined, ports: [], endpoints: [] })
  }
  const create: object[] = []
  const update: EndpointSlice[] = []
  for (const draft of drafts) {
    const slice = draft.slice ?? reusable.shift()
    const { name, namespace } = service.metadata
    const body = {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      addressType,
      endpoints: draft.endpoints,
      ports: draft.ports,
    }
    const annotations = {
      ...slice?.metadata.annotations,
      ...(triggerTime && { [triggerTimeAnnotation]: triggerTime }),
    }
    const annotationFields = Object.keys(annotations).length > 0 ? { annotations } : {}
    if (slice)
      update.push({ ...body, metadata: { ...slice.metadata, labels, ...annotationFields } })
    else {
      create.push({
        ...body,
        metadata: {
          generateName: `${name}-`,
          namespace,
          labels,
          ...annotationFields,
          ownerReferences: [controllerRef(SERVICES, service)],
        },
      })
    }
  }
  return { create, update, delete: reusable }
}

function isPlaceholder(slice: EndpointSlice, labels: Labels): boolean {
  return (
    (slice.endpoints ?? []).length === 0 &&
    (slice.ports ?? []).length === 0 &&
    semanticEqual(slice.metadata.labels, labels)
  )
}

type Labels = { readonly [key: string]: string }

function labelsOf(service: Service): Labels {
  const labels: { [key: string]: string } = { ...service.metadata.labels }
  delete labels[headlessLabel]
  if (!hasClusterIP(service)) labels[headlessLabel] = ''
  return { ...labels, ...sliceLabels(service.metadata.name, managerName) }
}

function groupsOf(pods: readonly PodEndpoint[], isSecondary = false): Map<string, Group> {
  const groups = new Map<string, Group>()
  for (const pod of pods) {
    const { ports, portsKey: key } = pod
    const endpoint = isSecondary ? pod.secondary : pod.endpoint
    if (!endpoint) continue
    let group = groups.get(key)
    if (!group) {
      group = { ports, endpoints: new Map() }
      groups.set(key, group)
    }
    group.endpoints.set(endpointKey(endpoint), endpoint)
  }
  return groups
}

/**
 * Returns a pod's entry in the Service's EndpointSlices. Undefined if the pod is not an endpoint of
 * the Service, or if its node is not in the cache.
 */
export function podEndpoint(
  pod: Pod,
  service: Service,
  node: Node | undefined,
): PodEndpoint | undefined {
  if (!isEndpoint(pod, true) || isOnUnknownNode(pod, service, node)) return undefined
  const [first = 'IPv4', other] = familiesOf(service)
  const address = podAddressOf(pod, first)
  const otherAddress = other && podAddressOf(pod, other)
  if (address === undefined && otherAddress === undefined) return undefined
  const ports = portsOf(service, pod)
  const endpoint = endpointOf(pod, service, node, address ?? '')
  const found = { endpoint, ports, portsKey: portsKey(ports) }
  if (otherAddress === undefined) return found
  const secondary = { ...endpoint, addresses: [otherAddress] }
  return address === undefined
    ? { ...found, endpoint: undefined, secondary }
    : { ...found, secondary }
}

/** Whether a pod must be left out of the slices because its node is not in the cache. */
export function isOnUnknownNode(pod: Pod, service: Service, node: Node | undefined): boolean {
  return (
    !node &&
    pod.spec.nodeName !== undefined &&
    service.spec.publishNotReadyAddresses !== true &&
    isEndpoint(pod, true)
  )
}

function portsOf(service: Service, pod: Pod): readonly EndpointPort[] {
  const ports: EndpointPort[] = []
  for (const port of service.spec.ports ?? []) {
    const number = targetPortOf(pod, port)
    if (number === undefined) continue
    const { name = '', protocol = 'TCP', appProtocol } = port
    ports.push({ name, protocol, port: number, ...(appProtocol && { appProtocol }) })
  }
  return ports
}

/**
 * Returns an endpoint's identity within a Service: the pod's name, which is unique in the
 * namespace, or else its address.
 */
function endpointKey({ addresses, targetRef }: Endpoint): string {
  return targetRef?.name ?? addresses[0] ?? ''
}

function endpointOf(pod: Pod, service: Service, node: Node | undefined, address: string): Endpoint {
  const serving = isReady(pod)
  const terminating = pod.metadata.deletionTimestamp !== undefined
  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating)
  const { nodeName } = pod.spec
  const zone = node?.metadata.labels?.[zoneLabel]
  const hostname = hostnameOf(pod, service)
  const hints =
    ready && !hasTopologyAwareHints(service) ? hintsOf(service, zone, nodeName) : undefined
  return {
    addresses: [address],
    conditions: { ready, serving, terminating },
    ...(hostname && { hostname }),
    targetRef: podReference(pod),
    ...(nodeName && { nodeName }),
    ...(zone && { zone }),
    ...(hints && { hints }),
  }
}

/**
 * Returns the zone and node hints of a ready endpoint for the Service's `trafficDistribution`.
 * Undefined if no hint applies.
 */
function hintsOf(
  { spec: { trafficDistribution = '' } }: Service,
  zone: string | undefined,
  node: string | undefined,
): EndpointHints | undefined {
  if (!/^Prefer(Close|SameZone|SameNode)$/.test(trafficDistribution)) return undefined
  const isForNode = trafficDistribution === 'PreferSameNode' && node
  if (!zone && !isForNode) return undefined
  return {
    ...(zone && { forZones: [{ name: zone }] }),
    ...(isForNode && { forNodes: [{ name: node }] }),
  }
}
