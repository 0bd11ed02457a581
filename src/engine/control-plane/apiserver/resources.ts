import type { ScaleFields } from '../../api/custom-resources/scale'
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import type { CustomKind, KindRef } from '../../api/kinds/custom-kind'
import { API_GROUPS, type ApiResource } from '../../api/machinery/discovery'
import type { GroupName } from '../../api/machinery/status'
import type { KubeObject } from '../../api/object'
import type { Printer } from '../../api/tables/column'
import { groupBy } from '../../std/group-by'
import { conversionOf } from './built-in-conversions'
import type { Conversion } from './conversion'
import type { WebhookConverter } from './custom-resources/webhook/converter'
import { storagePrefix } from './storage/keys'
import type { ObjectAddress } from './storage/object-store'

/** The parts of a served resource that come from its CRD. */
export interface CustomResource extends CustomKind {
  readonly crd: CustomResourceDefinition
  readonly listKind: string
  readonly printer: Printer
  /** Undefined if the version has no `scale` subresource. */
  readonly scale: ScaleFields | undefined
  /** Returns an object's value for each field in `selectableFields`, by the field's name. */
  readonly selectableFields: ReadonlyMap<string, (object: KubeObject) => string>
  /** Undefined unless the version is deprecated. */
  readonly deprecationWarning: string | undefined
  /** Undefined unless the conversion strategy is `Webhook`. It replaces `conversion`. */
  readonly webhook: WebhookConverter | undefined
}

/** One version of an API resource that this server serves. */
export interface ServedResource extends KindRef {
  readonly apiVersion: string
  readonly verbs: ReadonlySet<string>
  readonly subresources: ReadonlyMap<string, ApiResource>
  /** The group and resource as error messages name them. */
  readonly groupResource: GroupName
  /** The etcd key prefix of the resource's objects, such as `/registry/pods/`. */
  readonly prefix: string
  /** The conversion to and from etcd. Undefined for the storage version of a built-in resource. */
  readonly conversion: Conversion | undefined
  readonly custom?: CustomResource | undefined
}

/** Every built-in resource, in each of its versions. */
export const builtInResources = API_GROUPS.flatMap(({ name, versions }) =>
  versions.flatMap(({ version, resources }) =>
    resources.map((resource) => toServedResource(name, version, resource)),
  ),
)

const byPlural = groupBy(builtInResources, ({ resource }) => resource)

/**
 * Returns the built-in resource with a group, version and plural name. Undefined if there is none.
 * Handlers use `ResourceRegistry`, which also has the custom resources.
 */
export function builtInResource(
  group: string,
  version: string,
  resource: string,
): ServedResource | undefined {
  return byPlural
    .get(resource)
    ?.find((served) => served.version === version && served.group === group)
}

export function toServedResource(
  group: string,
  version: string,
  resource: ApiResource,
): ServedResource {
  return {
    group,
    version,
    resource: resource.name,
    kind: resource.kind,
    apiVersion: group === '' ? version : `${group}/${version}`,
    namespaced: resource.namespaced,
    verbs: new Set(resource.verbs),
    subresources: new Map(resource.subresources?.map((sub) => [sub.name, sub])),
    groupResource: { group, name: resource.name },
    prefix: storagePrefix(group, resource.name),
    conversion: conversionOf(group, version, resource.name),
  }
}

export function addressOf(
  resource: ServedResource,
  namespace: string,
  name: string,
): ObjectAddress {
  return { prefix: resource.prefix, namespace: resource.namespaced ? namespace : '', name }
}

const byKind = new Map(
  builtInResources
    .filter(({ verbs }) => verbs.has('list'))
    .map((served) => [`${served.apiVersion} ${served.kind}`, served]),
)

/**
 * Returns the resource that stores objects of a kind. Undefined if the kind is unknown or not
 * stored.
 */
export function resourceOfKind(apiVersion: string, kind: string): ServedResource | undefined {
  return byKind.get(`${apiVersion} ${kind}`)
}
