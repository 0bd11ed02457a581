// Builds what the handlers need to serve a CRD's versions: apiextensions-apiserver's
// `getOrCreateServingInfoFor`.

import { applyTypeOf, configurationTypeOf } from '../../../api/custom-resources/apply-type'
import { customPrinter } from '../../../api/custom-resources/columns'
import { coerceObject, decodeCustomResource } from '../../../api/custom-resources/decoding'
import { scaleFields, valueAt } from '../../../api/custom-resources/scale'
import {
  type CustomVersion,
  customResourceStrategy,
  customResourceWarnings,
} from '../../../api/custom-resources/strategy'
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
} from '../../../api/generated/apiextensions-v1'
import { hasCondition } from '../../../api/machinery/conditions'
import { compareKubeVersions } from '../../../api/machinery/kube-version'
import type { StructType, TypeNode } from '../../../api/schema/schema'
import { type CustomResource, type ServedResource, toServedResource } from '../resources'
import { customConversion, schemaOfVersion } from './conversion'
import { apiResourceOf, servableVersions } from './discovery'
import { WebhookConverter } from './webhook/converter'

type ServedVersions = ReadonlyMap<string, ServedResource>

/**
 * The served versions of each CRD, keyed weakly by the CRD object. They hold the caches of
 * converted objects, which every request for the resource shares.
 */
const servedVersionsCache = new WeakMap<CustomResourceDefinition, ServedVersions>()

/** A CRD's resource in each served version. Empty until the CRD's names are accepted. */
export function servedVersions(crd: CustomResourceDefinition): ServedVersions {
  let versions = servedVersionsCache.get(crd)
  if (!versions) {
    const isAccepted = hasCondition(crd, 'NamesAccepted') || hasCondition(crd, 'Established')
    const served = isAccepted ? servableVersions(crd) : []
    versions = new Map(served.map((version) => [version.name, servedVersion(crd, version)]))
    servedVersionsCache.set(crd, versions)
  }
  return versions
}

function servedVersion(
  crd: CustomResourceDefinition,
  version: CustomResourceDefinitionVersion,
): ServedResource {
  const resource = toServedResource(crd.spec.group, version.name, apiResourceOf(crd, version))
  const { apiVersion, kind, namespaced } = resource
  const { subresources = {}, selectableFields = [] } = version
  const schema = schemaOfVersion(version)
  const rules: CustomVersion = { apiVersion, kind, namespaced, schema, subresources }
  const hasWebhook = crd.spec.conversion?.strategy === 'Webhook'
  let type: StructType | undefined
  let configurationType: TypeNode | undefined
  const custom: CustomResource = {
    crd,
    listKind: crd.status.acceptedNames?.listKind ?? '',
    strategy: customResourceStrategy(rules),
    get type() {
      type ??= applyTypeOf(schema)
      return type
    },
    get configurationType() {
      configurationType ??= configurationTypeOf(schema)
      return configurationType
    },
    decode: (request) => decodeCustomResource(rules, request),
    coerce: (object) => coerceObject(rules, object),
    warnings: (object, old) => customResourceWarnings(schema, object, old),
    printer: customPrinter(version.additionalPrinterColumns),
    scale: subresources.scale && scaleFields(subresources.scale),
    selectableFields: new Map(
      selectableFields.map(({ jsonPath }) => [
        jsonPath.replace(/^\./, ''),
        (object) => String(valueAt(object, jsonPath) ?? ''),
      ]),
    ),
    deprecationWarning: version.deprecated ? deprecationWarning(crd, version) : undefined,
    webhook: hasWebhook ? new WebhookConverter(crd, apiVersion) : undefined,
  }
  return {
    ...resource,
    custom,
    conversion: hasWebhook ? undefined : customConversion(crd, version),
  }
}

function deprecationWarning(
  { spec }: CustomResourceDefinition,
  version: CustomResourceDefinitionVersion,
): string {
  const label = (name: string) => `${spec.group}/${name} ${spec.names.kind}`
  const [successor] = spec.versions
    .filter(({ served, deprecated }) => served && !deprecated)
    .map(({ name }) => name)
    .filter((name) => compareKubeVersions(name, version.name) < 0)
    .sort(compareKubeVersions)
  const advice = successor ? `; use ${label(successor)}` : ''
  return version.deprecationWarning ?? `${label(version.name)} is deprecated${advice}`
}
