// Lists the resources of established CRDs in discovery: apiextensions-apiserver's
// `DiscoveryController`.
import { gatewayGroup } from '../../../api/gateway-group'
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
} from '../../../api/generated/apiextensions-v1'
import { hasCondition } from '../../../api/machinery/conditions'
import {
  API_GROUPS,
  type ApiGroup,
  type ApiGroupVersion,
  type ApiResource,
} from '../../../api/machinery/discovery'
import { compareKubeVersions } from '../../../api/machinery/kube-version'
import { sha256Of } from '../../../api/pki/signature'
import { encodeBase64 } from '../../../std/base64'
import { compareText } from '../../../std/go-text'

const verbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch']
const terminatingVerbs = ['delete', 'deletecollection', 'get', 'list', 'watch']
const subresourceVerbs = ['get', 'patch', 'update']

const builtInVersions = (group: string): readonly ApiGroupVersion[] =>
  API_GROUPS.find(({ name }) => name === group)?.versions ?? []

/** The built-in resource that has a CRD's group and plural name, in each of its versions. */
export function builtInCounterparts({ spec }: CustomResourceDefinition): readonly Entry[] {
  return builtInVersions(spec.group).flatMap(({ version, resources }) =>
    resources
      .filter(({ name }) => name === spec.names.plural)
      .map((resource) => ({ group: spec.group, version, resource })),
  )
}

/** A CRD's served versions, except those whose paths the built-in handlers take. */
export function servableVersions(
  crd: CustomResourceDefinition,
): readonly CustomResourceDefinitionVersion[] {
  const { group, versions } = crd.spec
  if (builtInCounterparts(crd).length > 0) return []
  const taken = group === gatewayGroup ? [] : builtInVersions(group).map(({ version }) => version)
  return versions.filter(({ name, served }) => served && !taken.includes(name))
}

export function apiResourceOf(
  { spec, status }: CustomResourceDefinition,
  { subresources = {} }: CustomResourceDefinitionVersion,
): ApiResource {
  const { plural, singular, kind, shortNames, categories } = status.acceptedNames ?? spec.names
  const namespaced = spec.scope === 'Namespaced'
  const shared = { namespaced, verbs: subresourceVerbs }
  const scale = { name: 'scale', group: 'autoscaling', version: 'v1', kind: 'Scale', ...shared }
  const own = [
    ...(subresources.status ? [{ name: 'status', kind, ...shared }] : []),
    ...(subresources.scale ? [scale] : []),
  ]
  const stored = `${spec.group}/${spec.versions.find(({ storage }) => storage)?.name}/${kind}`
  return {
    name: plural,
    singularName: singular,
    namespaced,
    kind,
    verbs,
    ...(shortNames && { shortNames }),
    ...(categories && { categories }),
    storageVersionHash: encodeBase64(sha256Of(stored).slice(0, 8)),
    ...(own.length > 0 && { subresources: own }),
  }
}

interface Entry {
  readonly group: string
  readonly version: string
  readonly resource: ApiResource
}

/** The discovery entries of a CRD. A Gateway API CRD has those of its built-in kind. */
export function entriesOf(crd: CustomResourceDefinition): readonly Entry[] {
  const { group } = crd.spec
  const counterparts = builtInCounterparts(crd)
  if (group === gatewayGroup && counterparts.length > 0) return counterparts
  if (!hasCondition(crd, 'Established')) return []
  const available = hasCondition(crd, 'Terminating') ? terminatingVerbs : verbs
  return servableVersions(crd).map((version) => ({
    group,
    version: version.name,
    resource: { ...apiResourceOf(crd, version), verbs: available },
  }))
}

/**
 * The served groups, keyed weakly by the watch cache's list of CRDs. Every kubectl command reads
 * them, and the OpenAPI documents are cached by their identity.
 */
const groupsCache = new WeakMap<readonly CustomResourceDefinition[], readonly ApiGroup[]>()

/** Adds the CRDs' versions to the built-in groups, and appends their own groups by name. */
export function withCustomGroups(
  builtIn: readonly ApiGroup[],
  crds: readonly CustomResourceDefinition[],
): readonly ApiGroup[] {
  const cached = groupsCache.get(crds)
  if (cached) return cached
  const entries = crds.flatMap(entriesOf)
  const custom = entries.map(({ group }) => group).sort(compareText)
  const names = new Set([...builtIn.map(({ name }) => name), ...custom])
  const groups = [...names].map((name): ApiGroup => {
    const own = builtIn.find((group) => group.name === name)?.versions ?? []
    const added = toVersions(entries.filter(({ group }) => group === name))
    return { name, versions: [...own, ...added] }
  })
  groupsCache.set(crds, groups)
  return groups
}

function toVersions(entries: readonly Entry[]): ApiGroupVersion[] {
  const names = [...new Set(entries.map(({ version }) => version))].sort(compareKubeVersions)
  return names.map((version) => ({
    version,
    resources: entries.filter((entry) => entry.version === version).map(({ resource }) => resource),
    isCustom: true,
  }))
}
