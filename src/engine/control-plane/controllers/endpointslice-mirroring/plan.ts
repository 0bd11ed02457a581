import type { EndpointAddress, EndpointSubset, Endpoints } from '../../../api/generated/core-v1'
import type { Endpoint, EndpointPort, EndpointSlice } from '../../../api/generated/discovery-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { ENDPOINTS } from '../../../api/resources'
import { portsKey, sliceLabels } from '../endpoint-slices'
import { controllerRef } from '../owners'

export const mirroringManagerName = 'endpointslicemirroring-controller.k8s.io'
/**
 * The most addresses that are mirrored from one Endpoints subset
 * (--mirroring-max-endpoints-per-subset).
 */
const addressesMax = 1000
const notCopied = [
  'endpoints.kubernetes.io/last-change-trigger-time',
  'kubectl.kubernetes.io/last-applied-configuration',
]

/**
 * Whether the Endpoints should be mirrored: false if they have the skip-mirror label or are a
 * legacy leader election lock.
 */
export function shouldMirror({ metadata }: Endpoints): boolean {
  return (
    metadata.labels?.['endpointslice.kubernetes.io/skip-mirror'] !== 'true' &&
    metadata.annotations?.['control-plane.alpha.kubernetes.io/leader'] === undefined
  )
}

export interface MirrorPlan {
  readonly create: readonly object[]
  readonly update: readonly EndpointSlice[]
  readonly delete: readonly EndpointSlice[]
  /** The number of addresses that exceed the per-subset limit and are not mirrored. */
  readonly skipped: number
}

interface Group {
  readonly addressType: string
  readonly ports: readonly EndpointPort[]
  readonly endpoints: Endpoint[]
}

/**
 * Plans the writes that mirror the Endpoints into one EndpointSlice per address type and set of
 * ports. Upstream's `reconcile` in pkg/controller/endpointslicemirroring.
 */
export function planMirror(source: Endpoints, existing: readonly EndpointSlice[]): MirrorPlan {
  const groups = new Map<string, Group>()
  let skipped = 0
  for (const subset of source.subsets ?? []) skipped += addSubset(groups, subset)
  const spare = [...existing]
  const create: object[] = []
  const update: EndpointSlice[] = []
  const unmatched: Group[] = []
  for (const [key, group] of groups) {
    const index = spare.findIndex((slice) => groupKey(slice.addressType, slice.ports ?? []) === key)
    const slice = index < 0 ? undefined : spare.splice(index, 1)[0]
    if (!slice) unmatched.push(group)
    else if (!isUpToDate(slice, source, group)) update.push(updatedSlice(slice, source, group))
  }
  for (const group of unmatched) {
    const index = spare.findIndex(({ addressType }) => addressType === group.addressType)
    const slice = index < 0 ? undefined : spare.splice(index, 1)[0]
    if (slice) update.push(updatedSlice(slice, source, group))
    else create.push(newSlice(source, group))
  }
  return { create, update, delete: spare, skipped }
}

/**
 * Adds a subset's addresses to `groups`, and returns how many were skipped because of the
 * per-subset limit.
 */
function addSubset(groups: Map<string, Group>, subset: EndpointSubset): number {
  const { addresses = [], notReadyAddresses = [], ports: subsetPorts = [] } = subset
  const ports = subsetPorts.map(({ name = '', port, protocol = 'TCP', appProtocol }) => ({
    name,
    protocol,
    port,
    ...(appProtocol && { appProtocol }),
  }))
  const all = [
    ...addresses.map((address) => endpointOf(address, true)),
    ...notReadyAddresses.map((address) => endpointOf(address, false)),
  ]
  for (const endpoint of all.slice(0, addressesMax)) {
    const addressType = endpoint.addresses[0]?.includes(':') ? 'IPv6' : 'IPv4'
    const key = groupKey(addressType, ports)
    const group = groups.get(key) ?? { addressType, ports, endpoints: [] }
    group.endpoints.push(endpoint)
    groups.set(key, group)
  }
  return Math.max(0, all.length - addressesMax)
}

const groupKey = (addressType: string, ports: readonly EndpointPort[]): string =>
  `${addressType} ${portsKey(ports)}`

function endpointOf({ ip, hostname, nodeName, targetRef }: EndpointAddress, ready: boolean) {
  return {
    addresses: [ip],
    conditions: { ready },
    ...(hostname && { hostname }),
    ...(targetRef && { targetRef }),
    ...(nodeName && { nodeName }),
  }
}

function mirroredMetadata({ metadata }: Endpoints) {
  const annotations = Object.entries(metadata.annotations ?? {}).filter(
    ([name]) => !notCopied.includes(name),
  )
  const labels = { ...metadata.labels, ...sliceLabels(metadata.name, mirroringManagerName) }
  return {
    labels,
    ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
  }
}

function isUpToDate(slice: EndpointSlice, source: Endpoints, { endpoints }: Group): boolean {
  const { labels, annotations } = slice.metadata
  return (
    semanticEqual(slice.endpoints, endpoints) &&
    semanticEqual(mirroredMetadata(source), { labels, annotations })
  )
}

function updatedSlice(slice: EndpointSlice, source: Endpoints, group: Group): EndpointSlice {
  const { annotations: _, ...metadata } = slice.metadata
  return { ...slice, ...group, metadata: { ...metadata, ...mirroredMetadata(source) } }
}

function newSlice(source: Endpoints, group: Group): object {
  const { name, namespace } = source.metadata
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      generateName: `${name}-`,
      namespace,
      ...mirroredMetadata(source),
      ownerReferences: [controllerRef(ENDPOINTS, source)],
    },
    ...group,
  }
}
