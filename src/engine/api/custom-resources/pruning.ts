// Drops what a schema doesn't declare from a custom resource: apiextensions-apiserver's
// `unstructuredSchemaCoercer`, with `pruning.Prune` and `objectmeta.Coerce`.

import { type Fields, isPlainObject } from '../../std/plain-object'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { fieldErrorText, invalid } from '../machinery/field'
import { decodeValue } from '../schema/decode-value'
import { typeOf } from '../schema/schema'
import { childPath, fieldSchemaOf, itemsOf, mapFields, mapList } from './schema-parts'

export const objectMetaName = 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'

export interface Pruned {
  /** Shares its unchanged parts with the input. */
  readonly value: unknown
  /** The paths of the dropped fields, in the order in which the API server reports them. */
  readonly unknownFields: readonly string[]
  /** The first malformed `metadata`, `apiVersion` or `kind`. Undefined if there is none. */
  readonly error: string | undefined
}

/**
 * Prunes the unknown fields of a value, and the nulls that are neither nullable nor defaulted.
 * `isResource` means that the value has `apiVersion`, `kind` and `metadata` besides its schema.
 */
export function prune(schema: JSONSchemaProps, value: unknown, isResource = true): Pruned {
  const pruner = new Pruner()
  const root = isResource ? { ...schema, 'x-kubernetes-embedded-resource': true } : schema
  const pruned = pruner.prune(root, value, { path: '', isPreserved: false })
  const { inRootMetadata, inContent, inEmbeddedMetadata, error } = pruner
  const unknownFields = [...inRootMetadata, ...inContent.sort(), ...inEmbeddedMetadata.sort()]
  return { value: pruned, unknownFields, error }
}

interface Position {
  readonly path: string
  /** Whether the value is an item of a list with `x-kubernetes-preserve-unknown-fields`. */
  readonly isPreserved: boolean
}

const noSchema: JSONSchemaProps = {}

class Pruner {
  readonly inRootMetadata: string[] = []
  readonly inContent: string[] = []
  readonly inEmbeddedMetadata: string[] = []
  error: string | undefined

  prune(schema: JSONSchemaProps, value: unknown, position: Position): unknown {
    if (typeof value !== 'object' || value === null) return value
    const { path } = position
    const isPreserved = position.isPreserved || !!schema['x-kubernetes-preserve-unknown-fields']
    if (!Array.isArray(value))
      return this.#pruneFields(schema, value as Fields, { path, isPreserved })
    const items = itemsOf(schema)
    if (!items && isPreserved) return value
    return mapList(value, (item, i) =>
      this.prune(items ?? noSchema, item, { path: `${path}[${i}]`, isPreserved }),
    )
  }

  #pruneFields(schema: JSONSchemaProps, fields: Fields, { path, isPreserved }: Position): Fields {
    const isResource = schema['x-kubernetes-embedded-resource']
    return mapFields(fields, (value, name) => {
      const at = childPath(path, name)
      if (isResource && name === 'metadata') return this.#coerceMetadata(value, at)
      if (isResource && (name === 'apiVersion' || name === 'kind')) {
        if (typeof value === 'string') return value
        this.error ??= fieldErrorText(invalid(at, value, 'must be a string'))
        return undefined
      }
      const inner = fieldSchemaOf(schema, name)
      if (inner && value === null && !inner.nullable && inner.default === undefined)
        return undefined
      if (inner || schema.additionalProperties !== undefined) {
        return this.prune(inner ?? noSchema, value, { path: at, isPreserved: false })
      }
      if (isPreserved) return value
      this.inContent.push(at)
      return undefined
    })
  }

  /** Returns metadata as it would be after a round trip through Go's `ObjectMeta`. */
  #coerceMetadata(metadata: unknown, path: string): unknown {
    const { value, error, strict } = decodeValue(typeOf(objectMetaName), metadata)
    const isRoot = path === 'metadata'
    if (error !== undefined) {
      this.error ??= isRoot ? error : fieldErrorText(invalid(path, metadata, error))
    }
    const unknown = isRoot ? this.inRootMetadata : this.inEmbeddedMetadata
    for (const message of strict) unknown.push(`${path}.${unknownFieldOf(message)}`)
    return mapFields(isPlainObject(value) ? value : {}, (field) =>
      isEmpty(field) ? undefined : field,
    )
  }
}

/** The path in one of `decodeValue`'s `unknown field "…"` messages. */
const unknownFieldOf = (message: string): string => message.slice('unknown field "'.length, -1)

const isEmpty = (value: unknown): boolean =>
  value === '' || (typeof value === 'object' && Object.keys(value ?? {}).length === 0)
