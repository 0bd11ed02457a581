// The cluster spec of a copy: its Nodes, and only the add-ons that its objects need.
import type { Node, Service } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { fieldsOfNodes } from '../../lab/spec/listed-nodes'
import { type ClusterSpec, defaultSpec, type ListedNode } from '../../lab/spec/spec'
import { GATEWAY_NAMESPACE, INGRESS_NAMESPACE } from '../../lab/spec/system-namespaces'
import type { Notes } from './notes'
import type { CopyOptions } from './plan'
import { hasRoutes } from './selection'

/** Matches the `providerID` of a Node that no cloud provides. */
const localProviderId = /^(kind|k3s|rke2|docker|kwok|metal3|talos):/

export interface SpecSource {
  readonly nodes: readonly Node[]
  readonly listed: readonly ListedNode[]
  readonly objects: readonly KubeObject[]
  readonly namespaces: ReadonlySet<string>
  readonly base: CopyOptions['base']
}

export function copySpec(source: SpecSource, notes: Notes): ClusterSpec {
  const { nodes, listed, objects, namespaces, base } = source
  const isCloud = nodes.some(
    ({ spec }) => spec?.providerID && !localProviderId.test(spec.providerID),
  )
  const hasBalancers = objects.some(
    (object) => object.kind === 'Service' && (object as Service).status?.loadBalancer?.ingress,
  )
  const region = listed.map(({ labels }) => labels['topology.kubernetes.io/region']).find(Boolean)
  const fields = fieldsOfNodes(listed)
  if (fields.hosted) {
    notes.guess("No Node runs the control plane, so the copy has a hosted one that you can't see.")
  }
  if (isCloud) notes.leaveOut('No autoscaler adds Nodes to the copy or replaces those that fail.')
  const hasOwnController = namespaces.has(INGRESS_NAMESPACE) || namespaces.has(GATEWAY_NAMESPACE)
  const ingress = hasRoutes(objects) && !hasOwnController
  if (hasRoutes(objects)) {
    notes.guess(
      ingress
        ? "The simulator's ingress-nginx serves the Ingresses of its class. Other classes have no controller."
        : 'The copied ingress controller is a stand-in, so Ingresses route no traffic.',
    )
  }
  return {
    ...defaultSpec,
    ...base,
    ...fields,
    nodes: listed,
    provider: isCloud ? 'cloud' : hasBalancers ? 'metallb' : 'none',
    region: region ?? defaultSpec.region,
    ingress,
    calls: true,
    storage: objects.some(needsStorage),
    metrics: objects.some(({ kind }) => kind === 'HorizontalPodAutoscaler'),
  }
}

function needsStorage(object: KubeObject): boolean {
  if (object.kind === 'PersistentVolumeClaim' || object.kind === 'StorageClass') return true
  const { spec } = object as { readonly spec?: object } & KubeObject
  return /"(volumeClaimTemplates?)":/.test(JSON.stringify(spec ?? {}))
}
