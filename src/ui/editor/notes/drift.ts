import { canonicalQuantity } from '#engine/api/machinery/quantity'
import type { KubeObject } from '#engine/api/object'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { fieldOf, isPlainObject } from '#engine/std/plain-object'
import { lastApplied } from '../../kinds/objects/last-applied'

type Scalar = string | number | boolean

/**
 * A field that changed in the cluster after the manifest was applied, and that Apply would revert.
 */
export interface Drift {
  readonly path: FieldPath
  readonly desired: Scalar
  readonly live: Scalar
}

/**
 * Returns the fields whose manifest value equals the last-applied value but differs from the live
 * value.
 */
export function driftOf(manifest: object, live: KubeObject): readonly Drift[] {
  const found: Drift[] = []
  const compare = (path: FieldPath, desired: unknown, applied: unknown, current: unknown) => {
    if (isScalar(desired)) {
      const isAsApplied = desired === applied && isScalar(current)
      if (isAsApplied && !isSame(desired, current)) found.push({ path, desired, live: current })
    } else if (Array.isArray(desired)) {
      for (const [index, item] of desired.entries()) {
        compare(
          [...path, index],
          item,
          matchingItem(applied, item, index),
          matchingItem(current, item, index),
        )
      }
    } else if (isPlainObject(desired)) {
      for (const [name, value] of Object.entries(desired)) {
        // The API server overwrites this deprecated field with `serviceAccountName`.
        if (name === 'serviceAccount' && desired.serviceAccountName) continue
        compare([...path, name], value, fieldOf(applied, name), fieldOf(current, name))
      }
    }
  }
  compare([], manifest, lastApplied(live), live)
  return found
}

/** The maps that get no defaults, and in which a further key changes the meaning. */
const LABEL_MAPS = /^(selector|nodeSelector|matchLabels)$/
const SHOWN_LENGTH_MAX = 60

/** The API server omits most empty values. */
const isEmpty = (value: unknown): boolean =>
  !value || (typeof value === 'object' && Object.values(value).every(isEmpty))

/**
 * Words what the cluster has in place of a field of the text, such as `nginx:1.277` or `no env`.
 * Undefined if it has the written value. It may have further fields, which can be defaults.
 */
export function liveValueText(key: string, written: unknown, live: unknown): string | undefined {
  if (isScalar(written) && isScalar(live)) {
    if (isSame(written, live)) return undefined
    return isShort(live) ? `${live}` : 'another value'
  }
  if (isEmpty(live)) return isEmpty(written) ? undefined : `no ${key}`
  const whole = isShort(JSON.stringify(live))
    ? `${key}: ${JSON.stringify(live)}`
    : `other values in ${key}`
  if (written === undefined || written === null) return whole
  const isList = Array.isArray(written)
  const sizeOf = (value: unknown) => Object.keys(Object(value)).length
  if ((isList || LABEL_MAPS.test(key)) && sizeOf(written) !== sizeOf(live)) return whole
  const differs = ([name, value]: [string, unknown]) =>
    value !== null &&
    liveValueText(
      name,
      value,
      isList ? matchingItem(live, value, Number(name)) : fieldOf(live, name),
    )
  return Object.entries(written).some(differs) ? whole : undefined
}

const isShort = (value: Scalar): boolean =>
  value !== '' && `${value}`.length <= SHOWN_LENGTH_MAX && !`${value}`.includes('\n')

function isScalar(value: unknown): value is Scalar {
  return ['string', 'number', 'boolean'].includes(typeof value)
}

/**
 * Finds the counterpart of a list item in another list: by `name` if the item has one, otherwise by
 * index.
 */
function matchingItem(list: unknown, item: unknown, index: number): unknown {
  if (!Array.isArray(list)) return undefined
  const name = fieldOf(item, 'name')
  return name === undefined
    ? list[index]
    : list.find((other: unknown) => fieldOf(other, 'name') === name)
}

/**
 * Compares two scalars. Quantities are compared in canonical form, because the API server stores
 * `1000m` as `1`.
 */
function isSame(a: Scalar, b: Scalar): boolean {
  if (a === b || String(a) === String(b)) return true
  if (typeof a === 'boolean' || typeof b === 'boolean') return false
  const quantity = canonicalQuantity(a)
  return quantity !== undefined && quantity === canonicalQuantity(b)
}
