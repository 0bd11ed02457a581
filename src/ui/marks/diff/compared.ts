import { LAST_APPLIED } from '../../commands/last-applied'

type Fields = { readonly [field: string]: unknown }

/** What the server gives each object anew, and nobody writes. */
const GIVEN = [
  'managedFields',
  'resourceVersion',
  'uid',
  'creationTimestamp',
  'selfLink',
  'generation',
]

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** An object without its status and without what the server alone keeps in its metadata. */
export function withoutServerFields(object: object): object {
  const { status: _, metadata, ...rest } = object as Fields
  if (!isFields(metadata)) return rest
  const kept = Object.entries(metadata).filter(([field]) => !GIVEN.includes(field))
  const fields = Object.fromEntries(kept) as { annotations?: Fields }
  if (isFields(fields.annotations)) {
    const { [LAST_APPLIED]: applied, ...others } = fields.annotations
    if (Object.keys(others).length === 0) delete fields.annotations
    else if (applied !== undefined) fields.annotations = others
  }
  const { apiVersion, kind, ...others } = rest
  return { apiVersion, kind, metadata: fields, ...others }
}

/**
 * The same value with its fields in the order in which the other has them, so that a comparison by
 * lines shows what differs and not what moved. Items of lists are paired by `name`, else by place.
 */
export function alignedWith(other: unknown, value: unknown): unknown {
  if (isFields(value) && isFields(other)) {
    const shared = Object.keys(other).filter((field) => Object.hasOwn(value, field))
    const own = Object.keys(value).filter((field) => !Object.hasOwn(other, field))
    return Object.fromEntries(
      [...shared, ...own].map((field) => [field, alignedWith(other[field], value[field])]),
    )
  }
  if (Array.isArray(value) && Array.isArray(other)) {
    return value.map((item: unknown, index) => {
      const name = isFields(item) ? item.name : undefined
      const named = other.find((one: unknown) => isFields(one) && one.name === name)
      return alignedWith(name === undefined ? other[index] : named, item)
    })
  }
  return value
}
