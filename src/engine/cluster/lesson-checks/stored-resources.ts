// Resolves kubectl's names for resources, without an API server to ask for discovery.
import { fail } from '../../api/cel/values'
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import { API_GROUPS, type ApiGroup, discoveryResponse } from '../../api/machinery/discovery'
import {
  type Discovery,
  discoveryMediaType,
  findResource,
  inCategory,
  type ResourceVersionInfo,
  resourcesOf,
} from '../../client/discovery'
import { withCustomGroups } from '../../control-plane/apiserver/custom-resources/discovery'
import { servedVersions } from '../../control-plane/apiserver/custom-resources/served-versions'
import { builtInResource, type ServedResource } from '../../control-plane/apiserver/resources'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { KeyValue } from '../../control-plane/etcd/rpc'

/** Returns the etcd keys with a prefix, in order. */
export type ListKeys = (prefix: string) => readonly KeyValue[]

const definitionsPrefix = storagePrefix('apiextensions.k8s.io', 'customresourcedefinitions')

function discover(groups: readonly ApiGroup[]): readonly ResourceVersionInfo[] {
  return ['/api', '/apis'].flatMap((path) => {
    const request = { path, groups, accept: discoveryMediaType, serverAddress: '' }
    return resourcesOf(discoveryResponse(request)?.body as Discovery)
  })
}

/** Undefined until the first check reads an object. */
let builtIns: readonly ResourceVersionInfo[] | undefined

/** Resolves a type such as `po`, `deployments.apps` or `all`. Throws an `ErrorValue` if it can't. */
export function resolveType(type: string, list: ListKeys): readonly ServedResource[] {
  builtIns ??= discover(API_GROUPS)
  const builtIn = findResource(builtIns, type)
  const crds = builtIn
    ? []
    : list(definitionsPrefix).map(({ value }) => value as CustomResourceDefinition)
  const all = crds.length === 0 ? builtIns : discover(withCustomGroups(API_GROUPS, crds))
  const named = builtIn ?? findResource(all, type)
  const served = (named ? [named] : inCategory(all, type)).flatMap(
    ({ group, version, resource }) => {
      const crd = crds.find(({ metadata }) => metadata.name === `${resource}.${group}`)
      return (
        builtInResource(group, version, resource) ?? (crd && servedVersions(crd).get(version)) ?? []
      )
    },
  )
  return served.length > 0 ? served : fail(`etcd stores no resource type "${type}"`)
}
