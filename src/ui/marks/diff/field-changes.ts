import { isPlainObject } from '#engine/std/plain-object'
import { shortenEnd } from '#engine/std/shorten'

/**
 * A field that differs between two versions of an object. The values are formatted as short
 * strings.
 */
export interface FieldDifference {
  /** The path to the field, in which numbers are list indexes. */
  readonly path: readonly (string | number)[]
  readonly from: string
  readonly to: string
}

export function fieldChanges(before: unknown, after: unknown): readonly FieldDifference[] {
  const changes: FieldDifference[] = []
  compare(before, after, [], changes)
  return changes
}

/** Formats a field path, such as `spec.containers[0].image`. */
export function pathText(path: FieldDifference['path']): string {
  return path
    .map((part) => (typeof part === 'number' ? `[${part}]` : `.${part}`))
    .join('')
    .slice(1)
}

function compare(
  before: unknown,
  after: unknown,
  path: FieldDifference['path'],
  changes: FieldDifference[],
): void {
  if (before === after) return
  if (isPlainObject(before) && isPlainObject(after)) {
    for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
      compare(before[name], after[name], [...path, name], changes)
    }
    return
  }
  if (Array.isArray(before) && Array.isArray(after)) {
    for (let index = 0; index < Math.max(before.length, after.length); index += 1) {
      compare(before[index], after[index], [...path, index], changes)
    }
    return
  }
  changes.push({ path, from: formatValue(before), to: formatValue(after) })
}

function formatValue(value: unknown): string {
  if (value === undefined) return 'nothing'
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? '')
  return shortenEnd(text, 40)
}
