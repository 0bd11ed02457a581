// Reads discovery and the bootstrap objects from a real API server.
import type { PolicyRule } from '#engine/api/generated/rbac-v1'
import type { ApiGroup, ApiResource } from '#engine/api/machinery/discovery'
import type { KubeObject } from '#engine/api/object'

/** Sends a GET request, and resolves to the response's body. */
export type Get = <Body>(path: string) => Promise<Body>

type Metadata = KubeObject['metadata']

const namespaces = ['default', 'kube-node-lease', 'kube-public', 'kube-system']
const isRbacDefault = ({ labels }: Metadata) =>
  labels?.['kubernetes.io/bootstrapping'] === 'rbac-defaults'
const isFlowDefault = ({ annotations }: Metadata) =>
  !!annotations?.['apf.kubernetes.io/autoupdate-spec']

/** The collections in the order of creation, each with a test for the API server's own objects. */
const collections: { readonly [path: string]: (metadata: Metadata) => boolean } = {
  '/api/v1/namespaces': ({ name = '' }) => namespaces.includes(name),
  '/apis/scheduling.k8s.io/v1/priorityclasses': ({ name = '' }) => name.startsWith('system-'),
  '/apis/networking.k8s.io/v1/servicecidrs': ({ name }) => name === 'kubernetes',
  '/apis/apiregistration.k8s.io/v1/apiservices': ({ labels }) =>
    labels?.['kube-aggregator.kubernetes.io/automanaged'] === 'onstart',
  '/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations': isFlowDefault,
  '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas': isFlowDefault,
  '/apis/rbac.authorization.k8s.io/v1/clusterroles': isRbacDefault,
  '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings': isRbacDefault,
  '/apis/rbac.authorization.k8s.io/v1/roles': isRbacDefault,
  '/apis/rbac.authorization.k8s.io/v1/rolebindings': isRbacDefault,
}
const systemManager =
  /^(kube-(apiserver|controller-manager)|(kubernetes-)?service-cidr-|clusterrole-aggregation-|api-priority-and-fairness-)/
const assignedField =
  /^(uid|resourceVersion|generation|creationTimestamp|managedFields|lastTransitionTime)$/

/** What OpenShift's fork adds to the default roles. Its binaries report the same version. */
const forkName = /openshift|service-ca-cert-publisher/
const isForkRule = (role: string, { resources = [] }: PolicyRule) =>
  resources.includes('endpointslices/restricted') ||
  (role.endsWith(':selinux-warning-controller') && resources.includes('configmaps'))

function withoutForkAdditions(object: KubeObject & { rules?: PolicyRule[] }): KubeObject[] {
  const { name } = object.metadata
  const rules = object.rules?.filter((rule) => !isForkRule(name, rule))
  return forkName.test(name) ? [] : [{ ...object, ...(rules && { rules }) }]
}

export async function readCluster(get: Get) {
  const objects: KubeObject[] = []
  for (const [path, isDefault] of Object.entries(collections)) {
    const list = await get<{ apiVersion: string; kind: string; items: KubeObject[] }>(path)
    const type = { apiVersion: list.apiVersion, kind: list.kind.replace(/List$/, '') }
    for (const item of list.items) {
      const change = findChange(item.metadata, isDefault(item.metadata))
      if (change)
        throw new Error(`${type.kind} "${item.metadata.name}" ${change}: use a new cluster`)
      if (isDefault(item.metadata)) objects.push(withoutAssignedFields({ ...type, ...item }))
    }
  }
  const apiServices = objects.filter(({ kind }) => kind === 'APIService')
  return {
    objects: objects.flatMap(withoutForkAdditions),
    groups: await readGroups(get, apiServices),
  }
}

/** Describes how an object alters the cluster's defaults. Undefined if it doesn't. */
function findChange({ labels = {}, managedFields }: Metadata, isDefault: boolean) {
  const edit = managedFields?.find(({ manager = '' }) => !systemManager.test(manager))
  if (isDefault) return edit && `was changed by ${edit.manager}`
  const isAggregated = Object.keys(labels).some((key) => key.includes('k8s.io/aggregate-to-'))
  return isAggregated ? 'adds rules to a default role' : undefined
}

function withoutAssignedFields(object: KubeObject): KubeObject {
  // The simulated API server replaces this range with its own.
  const cidr = object.kind === 'ServiceCIDR' && {
    spec: { cidrs: ['10.96.0.0/16'] },
    status: undefined,
  }
  return JSON.parse(JSON.stringify({ ...object, ...cidr }), (key, value) => {
    const isEmptyStatus = key === 'status' && Object.keys(value).length === 0
    return assignedField.test(key) || isEmptyStatus ? undefined : value
  })
}

/** Reads the group versions of these APIServices, in the server's order of preference. */
async function readGroups(get: Get, apiServices: readonly KubeObject[]): Promise<ApiGroup[]> {
  const { groups } = await get<{ groups: { name: string; versions: { version: string }[] }[] }>(
    '/apis',
  )
  const builtIn: ApiGroup[] = []
  for (const { name, versions: served } of [
    { name: '', versions: [{ version: 'v1' }] },
    ...groups,
  ]) {
    const versions = []
    for (const { version } of served) {
      const isLocal = apiServices.some(({ metadata }) => metadata.name === `${version}.${name}`)
      // The group of APIServices has no APIService itself.
      if (!isLocal && name !== 'apiregistration.k8s.io') continue
      const path = name ? `/apis/${name}/${version}` : '/api/v1'
      if (!/^v\d+$/.test(version))
        throw new Error(`the schema has only stable APIs: turn off ${path}`)
      const { resources } = await get<{ resources: ApiResource[] }>(path)
      versions.push({ version, resources: nestResources(resources, '') })
    }
    if (versions.length > 0) builtIn.push({ name, versions })
  }
  return builtIn
}

/** Returns the resources directly below a prefix such as `pods/`, each with its subresources. */
function nestResources(all: readonly ApiResource[], prefix: string): ApiResource[] {
  return all
    .filter(({ name }) => name.replace(/[^/]+$/, '') === prefix)
    .map(({ name, kind, group, version, singularName, ...rest }) => {
      const subresources = nestResources(all, `${name}/`)
      const head = { name: name.slice(prefix.length), kind, group, version }
      const resource = { ...head, singularName: singularName || undefined, ...rest }
      return subresources.length > 0 ? { ...resource, subresources } : resource
    })
}
