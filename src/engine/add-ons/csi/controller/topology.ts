// Chooses the zone of a new disk: external-provisioner's `GenerateAccessibilityRequirements`.

import type { Node, PersistentVolumeClaim } from '../../../api/generated/core-v1'
import type { CSINode, StorageClass } from '../../../api/generated/storage-v1'
import { CSINODES, NODES } from '../../../api/resources'
import { storageAnnotations } from '../../../api/storage/claims'
import type { Result } from '../../../client/request'
import { isNotFound, syncError } from '../../../client/result'
import { hash32 } from '../../../sim/random'
import type { Task } from '../../../sim/task'
import type { SidecarContext } from './context'

/** Returns the zone for a claim's disk. Its value is undefined if disks aren't zonal. */
export function* chooseZone(
  context: SidecarContext,
  claim: PersistentVolumeClaim,
  storageClass: StorageClass,
): Task<Result<string | undefined>> {
  const { zoneKey } = context.driver
  if (zoneKey === undefined) return { ok: true, value: undefined }
  const allowed = allowedZones(storageClass, zoneKey)
  const nodeName = claim.metadata.annotations?.[storageAnnotations.selectedNode]
  if (nodeName) {
    const zone = yield* zoneOfSelectedNode(context, nodeName, zoneKey)
    if (!zone.ok || !allowed || allowed.includes(zone.value)) return zone
    const topology = `topology 'map[${zoneKey}:${zone.value}]'`
    return syncError(`selected node '"${nodeName}"' ${topology} is not in allowed topologies`)
  }
  const zones = allowed ?? (yield* zonesOfNodes(context, zoneKey))
  if (zones.length === 0) return syncError('no available topology found')
  return { ok: true, value: spreadOverZones(claim.metadata.name, zones) }
}

/** Returns the zones in a class's `allowedTopologies`. Undefined if the class allows every zone. */
function allowedZones(
  { allowedTopologies = [] }: StorageClass,
  zoneKey: string,
): string[] | undefined {
  const terms = allowedTopologies.map(({ matchLabelExpressions = [] }) =>
    matchLabelExpressions.find(({ key }) => key === zoneKey || key === wellKnownZoneKey),
  )
  if (terms.length === 0 || terms.includes(undefined)) return undefined
  return terms.flatMap((term) => term?.values ?? [])
}

const wellKnownZoneKey = 'topology.kubernetes.io/zone'

/**
 * Picks a zone by the hash of a claim's name. The claims of a StatefulSet (`data-web-0`) go round
 * the zones, and the claims of one of its pods share a zone.
 */
export function spreadOverZones(claimName: string, zones: readonly string[]): string {
  const [, prefix = claimName, ordinal] = /^(.*)-(\d{1,9})$/.exec(claimName) ?? []
  const hashed = ordinal === undefined ? claimName : prefix.slice(prefix.lastIndexOf('-') + 1)
  const sorted = [...new Set(zones)].sort()
  return sorted[(hash32(hashed) + Number(ordinal ?? 0)) % sorted.length] as string
}

function hasTopology({ spec }: CSINode, driver: string): boolean {
  return spec.drivers.some(({ name, topologyKeys }) => name === driver && topologyKeys?.length)
}

function* zoneOfSelectedNode(
  { client, driver }: SidecarContext,
  name: string,
  zoneKey: string,
): Task<Result<string>> {
  const node = yield* client.get(NODES, { name })
  if (!node.ok) return node
  const csiNode = yield* client.get(CSINODES, { name })
  if (!csiNode.ok && !isNotFound(csiNode.error)) return csiNode
  // A new node is Ready shortly before its node plugin has registered.
  if (!csiNode.ok || !hasTopology(csiNode.value, driver.name)) {
    return syncError(`no topology key found on CSINode ${name}`)
  }
  const zone = zoneOf(node.value, zoneKey)
  return zone ? { ok: true, value: zone } : syncError(`node ${name} has no label ${zoneKey}`)
}

const zoneOf = (node: Node, zoneKey: string) => node.metadata.labels?.[zoneKey]

/** Returns the zones of the nodes that have the driver. Empty if the API server is unreachable. */
function* zonesOfNodes({ client, driver }: SidecarContext, zoneKey: string): Task<string[]> {
  const csiNodes = yield* client.list(CSINODES, { resourceVersion: '0' })
  const nodes = yield* client.list(NODES, { resourceVersion: '0' })
  if (!csiNodes.ok || !nodes.ok) return []
  const registered = csiNodes.value.items.filter((csiNode) => hasTopology(csiNode, driver.name))
  const names = new Set(registered.map(({ metadata }) => metadata.name))
  const candidates = nodes.value.items.filter(({ metadata }) => names.has(metadata.name))
  return candidates.flatMap((node) => zoneOf(node, zoneKey) ?? [])
}
