// Publishes the node's CSI drivers in its Node and its CSINode: the `nodeinfomanager` of Kubernetes'
// pkg/volume/csi.

import type { Node } from '../../../api/generated/core-v1'
import type { CSINodeDriver } from '../../../api/generated/storage-v1'
import { CSINODES, NODES } from '../../../api/resources'
import { type CsiNodeInfo, findCsiNode, pluginRegistry } from '../../../client/csi-node'
import { isNotFound } from '../../../client/result'
import type { Task } from '../../../sim/task'
import { jsonEqual } from '../../../std/json-equal'
import type { VolumeHost } from './volume-plugin'

const nodeIdAnnotation = 'csi.volume.kubernetes.io/nodeid'

type Drivers = readonly (readonly [name: string, info: CsiNodeInfo])[]

/** Writes the registered drivers to the API. Returns the error, or undefined on success. */
export function* syncNodeInfo(host: VolumeHost): Task<string | undefined> {
  const { env, client, nodeName: name } = host
  const drivers: Drivers = [...pluginRegistry(env.host).drivers].sort().flatMap((driver) => {
    const info = findCsiNode(env.host, driver)?.nodeGetInfo()
    return info ? [[driver, info] as const] : []
  })
  const nodeIds = Object.fromEntries(drivers.map(([driver, { nodeId }]) => [driver, nodeId]))
  const annotations = { [nodeIdAnnotation]: drivers.length > 0 ? JSON.stringify(nodeIds) : null }
  const labels = Object.assign({}, ...drivers.map(([, info]) => info.accessibleTopology))
  const node = yield* client.patch(NODES, { name }, 'merge', { metadata: { annotations, labels } })
  if (!node.ok) return `error updating Node object with CSI driver node info: ${node.error.message}`
  const error = yield* writeCsiNode(host, node.value, drivers.map(csiNodeDriver))
  return error && `error updating CSINode object with CSI driver node info: ${error}`
}

function csiNodeDriver([name, info]: Drivers[number]): CSINodeDriver {
  const { nodeId: nodeID, maxVolumesPerNode: count, accessibleTopology } = info
  const topologyKeys = Object.keys(accessibleTopology ?? {}).sort()
  return {
    name,
    nodeID,
    ...(topologyKeys.length > 0 ? { topologyKeys } : {}),
    ...(count ? { allocatable: { count } } : {}),
  }
}

function* writeCsiNode(
  { client }: VolumeHost,
  { metadata: { name, uid = '' } }: Node,
  drivers: readonly CSINodeDriver[],
): Task<string | undefined> {
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid }]
  const found = yield* client.get(CSINODES, { name })
  if (!found.ok && !isNotFound(found.error)) return found.error.message
  const existing = found.ok ? found.value : undefined
  const isOwned = existing?.metadata.ownerReferences?.[0]?.uid === uid
  if (isOwned && jsonEqual(existing?.spec.drivers ?? [], drivers)) return undefined
  const metadata = { ...existing?.metadata, name, ownerReferences }
  const csiNode = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSINode',
    metadata,
    spec: { drivers },
  } as const
  const written = yield* existing
    ? client.update(CSINODES, csiNode)
    : client.create(CSINODES, csiNode)
  return written.ok ? undefined : written.error.message
}
