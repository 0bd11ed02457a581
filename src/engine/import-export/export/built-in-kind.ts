// The schema and the defaulting of a built-in kind, found by an object's `apiVersion` and `kind`.
import { goShape } from '../../api/kinds/go-shape'
import { strategyFor } from '../../api/kinds/registry'
import { API_GROUPS } from '../../api/machinery/discovery'
import type { KubeObject } from '../../api/object'
import { decodeBody } from '../../api/schema/decode'
import { type StructType, structOfKind } from '../../api/schema/schema'
import { groupOf } from '../manifests/group-kind'

export interface BuiltInKind {
  readonly type: StructType
  /** Decodes a request body. Undefined if it has another kind or version. */
  decode(body: unknown): KubeObject | undefined
  /** Returns an object with its defaults, in the form in which the API server would store it. */
  withDefaults(object: KubeObject): KubeObject
}

/** Undefined for a custom resource. */
export function builtInKindOf(object: KubeObject): BuiltInKind | undefined {
  const { apiVersion = '', kind = '' } = object
  const group = groupOf(object)
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1)
  const type = structOfKind(group, version, kind)
  const resource = API_GROUPS.find(({ name }) => name === group)
    ?.versions.find((served) => served.version === version)
    ?.resources.find((served) => served.kind === kind)
  if (!type || !resource) return undefined
  const strategy = strategyFor(group, resource.name, resource.namespaced)
  return {
    type,
    decode(body) {
      const decoded = decodeBody({ body, group, version, kind, fieldValidation: 'Ignore' })
      return decoded.ok ? decoded.object : undefined
    },
    withDefaults: (partial) => goShape(group, version, kind, strategy.defaults(partial)),
  }
}
