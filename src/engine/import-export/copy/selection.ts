// Chooses the objects of a real cluster that a copy includes.
import type { Job } from '../../api/generated/batch-v1'
import type { Pod, Secret, Service } from '../../api/generated/core-v1'
import type { RoleBinding } from '../../api/generated/rbac-v1'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { isPodTerminal } from '../../api/workloads/pod-phase'
import { groupKindOf, groupOf } from '../manifests/group-kind'
import { machineNameOf } from './nodes'
import type { Notes } from './notes'
import { type CopiedSnapshot, definitionKind, gatewayGroup } from './snapshot'
import { isKubeNamespace } from './sources'
import { controllerIn, controllerKinds } from './workloads'

const rbac = 'rbac.authorization.k8s.io'

/** Matches the names of the add-ons in kube-system that the simulator runs itself. */
const ownAddOn = /^(coredns|kube-dns|kube-proxy|metrics-server|csi-disk-(controller|node))$/
/** Matches the types of Secrets that are useless without their values. */
const opaqueRecord = /^(helm\.sh\/release\.|bootstrap\.kubernetes\.io\/token$)/
const unknownKeysNote =
  "No workload uses these Secrets, so they weren't read. They have only their type's standard keys, if any."
/** Matches the names of the Gateway API CRDs that the simulator has. */
const ownDefinition =
  /^(backendtlspolicies|gatewayclasses|gateways|grpcroutes|httproutes|referencegrants)\.gateway\.networking\.k8s\.io$/

export interface SelectionContext {
  readonly snapshot: CopiedSnapshot
  readonly namespaces: ReadonlySet<string>
  /** The machines whose Nodes aren't Ready. */
  readonly down: ReadonlySet<string>
  readonly notes: Notes
}

/** Returns the objects to copy, apart from Nodes, Namespaces and PersistentVolumes. */
export function selectObjects(context: SelectionContext): readonly KubeObject[] {
  const { snapshot, namespaces, notes } = context
  const selected = snapshot.all.filter((object) => {
    const { namespace } = object.metadata
    const isWanted = namespace ? namespaces.has(namespace) : isNeeded(object, namespaces)
    if (!isWanted || isGenerated(object, snapshot)) return false
    const reason = reasonToLeaveOut(object, context)
    if (reason) notes.leaveOut(reason, object)
    else if (snapshot.secretsWithUnknownKeys.has(object)) notes.guess(unknownKeysNote, object)
    return !reason
  })
  const roles = selected.flatMap((object) => {
    const roleRef = groupOf(object) === rbac ? (object as RoleBinding).roleRef : undefined
    if (roleRef?.kind !== 'ClusterRole') return []
    return snapshot.find(`ClusterRole.${rbac}`, roleRef.name) ?? []
  })
  return [...selected, ...new Set(roles.filter((role) => !isGenerated(role, snapshot)))]
}

/** Whether a copy of these namespaces includes a cluster-scoped object for its own sake. */
function isNeeded(object: KubeObject, namespaces: ReadonlySet<string>): boolean {
  const kind = groupKindOf(object)
  if (kind === `ClusterRoleBinding.${rbac}`) {
    const { subjects = [] } = object as RoleBinding
    return subjects.some(({ namespace = '' }) => namespaces.has(namespace))
  }
  return !['Node', 'Namespace', 'PersistentVolume', `ClusterRole.${rbac}`].includes(kind)
}

/** Whether the simulator creates this object, or its own counterpart, by itself. */
function isGenerated(object: KubeObject, snapshot: CopiedSnapshot): boolean {
  const { name, namespace, labels = {}, annotations = {} } = object.metadata
  switch (groupKindOf(object)) {
    case 'Pod':
      return 'kubernetes.io/config.mirror' in annotations
    case 'ConfigMap':
      return name === 'kube-root-ca.crt'
    case 'ServiceAccount':
      return name === 'default'
    case 'Service':
      return keyOf(object) === 'default/kubernetes'
    case 'Endpoints':
      return !isManualService(snapshot.find('Service', name, namespace))
    case 'EndpointSlice.discovery.k8s.io': {
      const service = labels['kubernetes.io/service-name'] ?? ''
      const isManaged = labels['endpointslice.kubernetes.io/managed-by']?.endsWith('.k8s.io')
      return isManaged || !isManualService(snapshot.find('Service', service, namespace))
    }
    case 'PersistentVolumeClaim':
      return controllerOf(object)?.kind === 'Pod'
    case 'PriorityClass.scheduling.k8s.io':
      return name.startsWith('system-')
    case definitionKind:
      return ownDefinition.test(name)
    default:
      return labels['kubernetes.io/bootstrapping'] === 'rbac-defaults'
  }
}

const isManualService = (service: Service | undefined): boolean =>
  service !== undefined && !service.spec.selector && keyOf(service) !== 'default/kubernetes'

/** The text of the report's note if an object is left out. Undefined if it is copied. */
function reasonToLeaveOut(object: KubeObject, context: SelectionContext): string | undefined {
  const kind = groupKindOf(object)
  const { namespace = '', deletionTimestamp } = object.metadata
  const isWorkload = kind === 'Pod' || controllerKinds.includes(kind)
  if (isKubeNamespace(namespace) && (isWorkload || kind === 'Service')) {
    if (isOwnAddOn(object, context.snapshot))
      return 'The simulator runs its own version of these add-ons.'
  }
  const pod = kind === 'Pod' ? (object as Pod) : undefined
  if ((pod && isPodTerminal(pod)) || (kind === 'Job.batch' && hasJobFinished(object as Job))) {
    return 'Finished pods and Jobs are left out.'
  }
  // A pod on a Node that is down stays Terminating, and may keep its replacement from starting.
  const isStuck = pod && context.down.has(machineNameOf(pod.spec.nodeName ?? ''))
  if (deletionTimestamp && !isStuck) return 'These objects are being deleted.'
  if (pod && controllerOf(pod)?.kind === 'Job') return "The pods of Jobs aren't copied."
  if (kind === 'Secret' && opaqueRecord.test((object as Secret).type ?? '')) {
    return 'Helm releases and bootstrap tokens are useless without their values.'
  }
  return undefined
}

function isOwnAddOn(object: KubeObject, snapshot: CopiedSnapshot): boolean {
  const owner = controllerOf(object)?.name.replace(/-[a-z0-9]{8,10}$/, '')
  const parent = object.kind === 'Pod' ? controllerIn(snapshot, object) : undefined
  const names = [object.metadata.name, owner, parent && controllerOf(parent)?.name]
  return names.some((name) => ownAddOn.test(name ?? ''))
}

const hasJobFinished = ({ status }: Job): boolean =>
  (status?.conditions ?? []).some(
    ({ type, status }) => status === 'True' && (type === 'Complete' || type === 'Failed'),
  )

/** Whether any object needs the simulator's ingress controller or Gateway controller. */
export const hasRoutes = (objects: readonly KubeObject[]): boolean =>
  objects.some((object) => object.kind === 'Ingress' || groupOf(object) === gatewayGroup)
