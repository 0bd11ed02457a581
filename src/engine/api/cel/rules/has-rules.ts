// Finds the rules in a CRD's schema, without loading CEL.

import { itemsOf, schemaOf } from '../../custom-resources/schema-parts'
import type { ValidationRule } from '../../generated/apiextensions-v1'
import type { CelSchema } from '../schema-types'

export const rulesOf = (schema: CelSchema): readonly ValidationRule[] =>
  schema['x-kubernetes-validations'] ?? []

/**
 * Whether a schema node or any node below it has rules, by the node's identity, for as long as the
 * schema is in use. It lets validation skip most of an object.
 */
const hasRulesCache = new WeakMap<CelSchema, boolean>()

export function hasRules(schema: CelSchema | undefined): schema is CelSchema {
  if (!schema) return false
  if (!hasRulesCache.has(schema)) {
    const values = schemaOf(schema.additionalProperties)
    const children = [itemsOf(schema), values, ...Object.values(schema.properties ?? {})]
    hasRulesCache.set(schema, rulesOf(schema).length > 0 || children.some(hasRules))
  }
  return hasRulesCache.get(schema)!
}
