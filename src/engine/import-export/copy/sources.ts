// What a copy reads from a real cluster.
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import { API_GROUPS } from '../../api/machinery/discovery'
import type { KubeObject, ResourceRef } from '../../api/object'
import { compareText } from '../../std/go-text'
import { groupKindOf } from '../manifests/group-kind'

/** The built-in resources that a copy reads, by API group. */
const resourcesByGroup: { readonly [group: string]: readonly string[] } = {
  '': [
    'nodes',
    'namespaces',
    'pods',
    'replicationcontrollers',
    'services',
    'endpoints',
    'configmaps',
    'secrets',
    'serviceaccounts',
    'persistentvolumeclaims',
    'persistentvolumes',
    'resourcequotas',
    'limitranges',
  ],
  apps: ['deployments', 'replicasets', 'statefulsets', 'daemonsets'],
  batch: ['jobs', 'cronjobs'],
  autoscaling: ['horizontalpodautoscalers'],
  policy: ['poddisruptionbudgets'],
  'networking.k8s.io': ['ingresses', 'ingressclasses', 'networkpolicies'],
  'discovery.k8s.io': ['endpointslices'],
  'rbac.authorization.k8s.io': ['roles', 'rolebindings', 'clusterroles', 'clusterrolebindings'],
  'storage.k8s.io': ['storageclasses'],
  'scheduling.k8s.io': ['priorityclasses'],
  'node.k8s.io': ['runtimeclasses'],
  'apiextensions.k8s.io': ['customresourcedefinitions'],
}

/** The built-in resources that a copy reads, each in its preferred version. */
export const copiedResources: readonly ResourceRef[] = API_GROUPS.flatMap(
  ({ name: group, versions: [preferred] }) =>
    (preferred?.resources ?? [])
      .filter(({ name }) => resourcesByGroup[group]?.includes(name))
      .map(({ name: resource, kind, namespaced }) => {
        return { group, version: preferred?.version ?? '', resource, kind, namespaced }
      }),
)

/**
 * The command that writes the built-in objects of a copy to a file. It omits Secrets, whose values
 * would be written too: the planner makes up those that pods need.
 */
export const dumpCommand = `kubectl get -A -o yaml ${[
  'nodes,ns,all,cm,sa,pvc,pv,sc,pdb,ing,ingressclasses,netpol',
  'quota,limits,roles,rolebindings,pc,runtimeclasses,crd',
].join(',')} > cluster.yaml`

/** The resources that CRDs define, each in its storage version if that is served. */
export function customResourcesOf(definitions: readonly KubeObject[]): readonly ResourceRef[] {
  return (definitions as readonly CustomResourceDefinition[]).flatMap(({ spec }) => {
    const served = spec.versions.filter((version) => version.served)
    const version = (served.find(({ storage }) => storage) ?? served[0])?.name
    const { plural: resource, kind } = spec.names
    const namespaced = spec.scope === 'Namespaced'
    return version ? [{ group: spec.group, version, resource, kind, namespaced }] : []
  })
}

/** Whether every cluster has this namespace, so that a copy leaves it out by default. */
export const isKubeNamespace = (name: string): boolean =>
  ['kube-system', 'kube-public', 'kube-node-lease'].includes(name)

export interface NamespaceChoice {
  readonly name: string
  readonly isSystem: boolean
  /** The number of objects in the namespace. */
  readonly count: number
}

/** The namespaces that these objects are in, or are. */
export function copyNamespaces(objects: readonly KubeObject[]): readonly NamespaceChoice[] {
  const namespacedKinds = new Set(
    copiedResources.flatMap((ref) => (ref.namespaced ? ref.kind : [])),
  )
  const counts = new Map<string, number>()
  for (const object of objects) {
    const isNamespace = groupKindOf(object) === 'Namespace'
    const fallback = namespacedKinds.has(object.kind ?? '') ? 'default' : undefined
    const name = isNamespace ? object.metadata?.name : object.metadata?.namespace || fallback
    if (typeof name === 'string') counts.set(name, (counts.get(name) ?? 0) + (isNamespace ? 0 : 1))
  }
  return [...counts]
    .map(([name, count]) => ({ name, isSystem: isKubeNamespace(name), count }))
    .sort((a, b) => compareText(a.name, b.name))
}
