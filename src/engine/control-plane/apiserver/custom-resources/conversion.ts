// Converts custom resources between a served version and etcd: apiextensions-apiserver's
// `crdConversionRESTOptionsGetter`. A read prunes and defaults an object by the schema of the
// version in which it is stored, so a change to the schema shows on existing objects.
import { withDefaults } from '../../../api/custom-resources/defaulting'
import { prune } from '../../../api/custom-resources/pruning'
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
  JSONSchemaProps,
} from '../../../api/generated/apiextensions-v1'
import type { KubeObject } from '../../../api/object'
import { jsonEqual } from '../../../std/json-equal'
import type { Conversion } from '../conversion'

const noSchema: JSONSchemaProps = { 'x-kubernetes-preserve-unknown-fields': true }

export const schemaOfVersion = (version?: CustomResourceDefinitionVersion): JSONSchemaProps =>
  version?.schema?.openAPIV3Schema ?? noSchema

/** The conversion of the strategy `None`, which changes only `apiVersion`. */
export function customConversion(
  crd: CustomResourceDefinition,
  served: CustomResourceDefinitionVersion,
): Conversion {
  const { group, versions } = crd.spec
  const storage = versions.find((version) => version.storage) ?? served
  const convert = (object: KubeObject, version: CustomResourceDefinitionVersion) => {
    const apiVersion = `${group}/${version.name}`
    if (object.apiVersion === apiVersion) return object
    return pruneToVersion(crd, { ...object, apiVersion })
  }
  /** Keyed weakly by the stored object, so that lists and watches convert each object once. */
  const readCache = new WeakMap<KubeObject, KubeObject>()
  return {
    storedGroup: group,
    isEqual: jsonEqual,
    fromStored(stored) {
      const object = readCache.get(stored) ?? convert(decodeStored(crd, stored), served)
      readCache.set(stored, object)
      return object
    },
    toStored: (object) => convert(object, storage),
  }
}

function schemaOfObject({ spec }: CustomResourceDefinition, object: KubeObject): JSONSchemaProps {
  const isItsVersion = ({ name }: CustomResourceDefinitionVersion) =>
    object.apiVersion === `${spec.group}/${name}`
  return schemaOfVersion(spec.versions.find(isItsVersion))
}

/** Prunes an object by the schema of its `apiVersion`. */
export const pruneToVersion = (crd: CustomResourceDefinition, object: KubeObject): KubeObject =>
  prune(schemaOfObject(crd, object), object).value as KubeObject

/** Prunes and defaults an object from etcd, without changing its version. */
export function decodeStored(crd: CustomResourceDefinition, stored: KubeObject): KubeObject {
  const kind = crd.status.acceptedNames?.kind
  const pruned = pruneToVersion(crd, stored.kind === kind ? stored : { ...stored, kind })
  return withDefaults(schemaOfObject(crd, stored), pruned) ?? pruned
}
