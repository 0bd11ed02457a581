import { propertyOf } from '../../custom-resources/schema-parts'
import { Path } from '../../machinery/field'
import { type CelSchema, valuesOf } from '../schema-types'

const STEP = /\.([^.[\]]+)|\['((?:[^'\\]|\\['\\])*)'\]/y

/**
 * Resolves a rule's `fieldPath`, such as `.spec.labels['a.b']`, relative to the rule's schema:
 * apiextensions' `ValidFieldPath`. Undefined if it doesn't lead to a field.
 */
export function resolveFieldPath(fieldPath: string, root: CelSchema): Path | undefined {
  let path = Path.root
  let schema: CelSchema | undefined = root
  for (STEP.lastIndex = 0; schema && STEP.lastIndex < fieldPath.length;) {
    const match = STEP.exec(fieldPath)
    if (!match) return undefined
    const name = match[1] ?? match[2]!.replace(/\\(.)/g, '$1')
    path = schema.properties ? path.child(name) : path.key(name)
    schema = schema.properties ? propertyOf(schema, name) : valuesOf(schema)
  }
  return schema && path
}
