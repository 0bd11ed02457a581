import { gatewayGroup } from '../../api/gateway-group'
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import type { CustomKind } from '../../api/kinds/custom-kind'
import { API_GROUPS, type ApiGroup } from '../../api/machinery/discovery'
import { CUSTOMRESOURCEDEFINITIONS as crds } from '../../api/resources'
import type { CacheView } from './cache/cache-view'
import type { withCustomGroups } from './custom-resources/discovery'
import type { servedVersions } from './custom-resources/served-versions'
import { builtInResource, builtInResources, type ServedResource } from './resources'
import { storagePrefix } from './storage/keys'

export const definitionsPrefix = storagePrefix(crds.group, crds.resource)

/** The Gateway API's kinds are built in, but each is served only while its CRD exists. */
const permanentGroups = API_GROUPS.filter(({ name }) => name !== gatewayGroup)

/** The part of the lazily loaded code for CRDs that turns them into served resources. */
interface DefinitionReader {
  readonly definitionRules: Pick<CustomKind, 'strategy' | 'warnings'>
  readonly servedVersions: typeof servedVersions
  readonly withCustomGroups: typeof withCustomGroups
}

/**
 * The resources that one API server serves: the built-in ones, and those of the CRDs in its watch
 * cache. Upstream delegates from kube-apiserver to apiextensions-apiserver's `crdHandler`.
 */
export class ResourceRegistry {
  readonly #cache: CacheView
  readonly #definitionsResource: ServedResource
  /** Returns the lazily loaded code. Called only for a CRD that exists or is being written. */
  readonly #customResources: () => DefinitionReader

  constructor(cache: CacheView, customResources: () => DefinitionReader) {
    this.#cache = cache
    this.#customResources = customResources
    const definitions = builtInResource(crds.group, crds.version, crds.resource) as ServedResource
    this.#definitionsResource = {
      ...definitions,
      lazyRules: () => customResources().definitionRules,
    }
  }

  /** Resolves the group, version and plural name of a path. Undefined if it is not served. */
  find(group: string, version: string, resource: string): ServedResource | undefined {
    const builtIn = builtInResource(group, version, resource)
    if (builtIn && group !== gatewayGroup) {
      return group === crds.group ? this.#definitionsResource : builtIn
    }
    const crd = this.#definition(group, resource)
    if (!crd) return undefined
    return builtIn ?? this.#customResources().servedVersions(crd).get(version)
  }

  /** The other served versions of a resource, which have the same objects. */
  equivalentsOf(resource: ServedResource): readonly ServedResource[] {
    const all = resource.custom
      ? [...this.#customResources().servedVersions(resource.custom.crd).values()]
      : builtInResources.filter(({ prefix }) => prefix === resource.prefix)
    return all.filter(({ apiVersion }) => apiVersion !== resource.apiVersion)
  }

  /** The groups that discovery lists: the built-in ones by priority, then the custom by name. */
  get groups(): readonly ApiGroup[] {
    const { definitions } = this
    if (definitions.length === 0) return permanentGroups
    return this.#customResources().withCustomGroups(permanentGroups, definitions)
  }

  /** All CRDs by name, in an array that stays the same until one of them changes. */
  get definitions(): readonly CustomResourceDefinition[] {
    const { objects } = this.#cache.resource(definitionsPrefix)
    return objects.list(undefined) as readonly CustomResourceDefinition[]
  }

  #definition(group: string, resource: string): CustomResourceDefinition | undefined {
    const { objects } = this.#cache.resource(definitionsPrefix)
    const crd = objects.get('', `${resource}.${group}`) as CustomResourceDefinition | undefined
    return crd?.spec.group === group ? crd : undefined
  }
}
