import type { Service } from '#engine/api/generated/core-v1'
import type { Gateway, HTTPRoute } from '#engine/api/generated/gateway-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { controllerOf } from '#engine/api/object'
import { WORKLOAD_TYPES } from '#engine/explain/references/pod-template'
import { portMappings } from '#engine/explain/references/references'
import { subjectOf } from '../../session/objects/object-path'
import type { GraphNode, NodeRole, Presence } from './graph'
import { nodeId, type ObjectIdentifier } from './node-id'
import type { GraphEntry, GraphIndex } from './object-index'
import { hostOf } from './workloads'

const ATTACHMENTS = `ConfigMap Secret PersistentVolumeClaim PersistentVolume StorageClass
HorizontalPodAutoscaler PodDisruptionBudget ServiceAccount Role RoleBinding ClusterRole
ClusterRoleBinding User Group`.split(/\s+/)

export function roleOf({ type, pods }: ObjectIdentifier & Partial<GraphEntry>): NodeRole {
  if (type === '' || pods?.length || WORKLOAD_TYPES.includes(type)) return 'workload'
  if (type === 'Ingress' || type === 'Gateway') return 'entry'
  if (type === 'HTTPRoute' || type === 'GRPCRoute') return 'route'
  if (type === 'Service' || type === 'Host') return 'service'
  if (type === 'NetworkPolicy') return 'policy'
  return ATTACHMENTS.includes(type) ? 'attachment' : 'other'
}

export function nodeOf(
  entry: ObjectIdentifier & Partial<GraphEntry>,
  presence: Presence,
): GraphNode {
  const { type, namespace, name, object } = entry
  const id = nodeId(entry)
  const labels = object?.metadata.labels
  return {
    id,
    kind: type.split('.')[0]!,
    namespace,
    name,
    subject: object && presence === 'live' ? subjectOf(object) : { kind: 'graph', key: id },
    role: roleOf(entry),
    presence,
    group: labels?.['app.kubernetes.io/instance'] ?? labels?.['app.kubernetes.io/part-of'],
    note: presence === 'unchecked' ? 'not checked' : (object && noteOf(entry)) || undefined,
  }
}

function noteOf({ type, object }: Partial<GraphEntry>): string | undefined {
  const list = (texts: readonly string[] = []) => [...new Set(texts)].join(', ')
  switch (type) {
    case 'Service': {
      const { spec } = object as Service
      if (spec?.type === 'ExternalName') return spec.externalName
      return spec?.clusterIP === 'None' ? 'headless' : portMappings(object as Service)
    }
    case 'Ingress':
      return list((object as Ingress).spec?.rules?.map(({ host }) => host || 'any host'))
    case 'Gateway':
      return list(
        (object as Gateway).spec?.listeners.map(({ protocol, port }) => `${protocol} :${port}`),
      )
    case 'HTTPRoute':
    case 'GRPCRoute':
      return list((object as HTTPRoute).spec?.hostnames)
    default:
      return undefined
  }
}

/** Sets `owner` where the owner has a node, and leaves out the reference that closes a cycle. */
export function nestNodes(nodes: Map<string, GraphNode>, { entries, byUid }: GraphIndex): void {
  for (const [id, node] of nodes) {
    const object = entries.get(id)?.object
    const reference = object && (controllerOf(object) ?? object.metadata.ownerReferences?.[0])
    const found = reference && byUid.get(reference.uid)
    const owner = found && nodeId(hostOf(found, byUid))
    if (!owner || !nodes.has(owner)) continue
    let ancestor: string | undefined = owner
    while (ancestor && ancestor !== id) ancestor = nodes.get(ancestor)?.owner
    if (!ancestor) nodes.set(id, { ...node, owner })
  }
}
