import type { LabelSelector } from '../../api/generated/meta-v1'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'

export type Relation =
  'routes' | 'selects' | 'calls' | 'uses' | 'scales' | 'protects' | 'isolates' | 'grants'

/** A key, port or listener that a reference needs in its target. */
export interface ReferencedPart {
  readonly noun: 'key' | 'port' | 'listener'
  readonly value: string | number
  readonly path: FieldPath
  /** True for the port of an Ingress's backend. */
  readonly isIngressBackend?: true
}

interface BaseReference {
  readonly relation: Relation
  readonly label?: string
  /** The field that holds the name or the selector. */
  readonly path: FieldPath
  readonly parts?: readonly ReferencedPart[]
}

export interface NameReference extends BaseReference {
  /** The target's `typeOf`. */
  readonly type: string
  /** Undefined for the namespace of the referring object. */
  readonly namespace?: string | undefined
  /** Undefined or empty if the field isn't set. Such a reference is ignored. */
  readonly name: string | undefined
  readonly isOptional?: boolean | undefined
  /** If true, the graph draws the reference only if it shows the target anyway, and a missing target is no mistake. */
  readonly isWeak?: boolean
}

/** A reference to the pods of the referring object's namespace. */
export interface SelectorReference extends BaseReference {
  readonly selector: LabelSelector
}

export type Reference = NameReference | SelectorReference

/** Returns a list with one `ReferencedPart`, or an empty list if `value` isn't set. */
export function partAt(
  noun: ReferencedPart['noun'],
  value: ReferencedPart['value'] | undefined,
  path: FieldPath,
): readonly ReferencedPart[] {
  return value ? [{ noun, value, path }] : []
}

/** Pairs each item of the list at `path` with its own path. */
export function itemsAt<T>(list: readonly T[] | undefined, ...path: FieldPath): [T, FieldPath][] {
  return (list ?? []).map((item, index) => [item, [...path, index]])
}
