import type { KubeObject } from '../../../api/object'
import type { Description } from './description'
import { sortedKeys } from './values'

type Fields = { readonly [name: string]: unknown }

/**
 * The metadata fields left out of the field listing: `managedFields`, and the fields already
 * printed in the header.
 */
const skippedMetadata = new Set(['managedFields', 'name', 'namespace', 'labels', 'annotations'])
const acronyms = new Set(['API', 'URL', 'UID', 'OSB', 'GUID'])

/**
 * Describes a kind that has no describer of its own, by listing all of its fields. kubectl's
 * `genericDescriber`.
 */
export function addAnyKind(to: Description, object: KubeObject): void {
  const { name, namespace = '', labels, annotations } = object.metadata
  to.line(0, 'Name:', name).line(0, 'Namespace:', namespace)
  to.labels(labels).annotations(annotations)
  const metadata = Object.entries(object.metadata).filter(([field]) => !skippedMetadata.has(field))
  addFields(to, { ...object, metadata: Object.fromEntries(metadata) }, 0)
}

function addFields(to: Description, fields: Fields, level: number): void {
  for (const field of sortedKeys(fields)) {
    const value = fields[field]
    const title = `${titleOf(field)}:`
    if (Array.isArray(value)) {
      to.line(level, title)
      for (const item of value) {
        if (typeof item === 'object' && item) addFields(to, item as Fields, level + 1)
        else to.line(level + 1, item)
      }
    } else if (typeof value === 'object' && value) {
      to.line(level, title)
      addFields(to, value as Fields, level + 1)
    } else to.line(level, title, value ?? '<nil>')
  }
}

/** Converts a field name to a title: `creationTimestamp` becomes `Creation Timestamp`. */
function titleOf(field: string): string {
  if (!/^[A-Za-z-]+$/.test(field)) return field
  const parts = field.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-+/g) ?? [field]
  return parts
    .map((part) => {
      const upper = part.toUpperCase()
      return acronyms.has(upper) ? upper : `${upper[0]}${part.slice(1)}`
    })
    .join(' ')
}
