// Finds the picture of each line of an object's text.
import type { KubeObject } from '#engine/api/object'
import { pictureOf } from '#engine/explain/references/field-pictures'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { isPlainObject } from '#engine/std/plain-object'
import type { Pictured } from '../show-picture'

export interface LinePicture {
  readonly line: number
  readonly path: FieldPath
  readonly picture: Pictured
}

/** Yields the paths of a value's fields in the order of its text. An item's first field stands for it. */
function* fieldPaths(value: unknown, parent: FieldPath): Generator<FieldPath> {
  const children = Array.isArray(value)
    ? value.entries()
    : Object.entries(isPlainObject(value) ? value : {})
  for (const [key, child] of children) {
    const path = [...parent, key]
    if (typeof key === 'string' || !isPlainObject(child)) yield path
    yield* fieldPaths(child, path)
  }
}

/**
 * Returns the pictures by line. Of several fields on one line, the first with a picture counts.
 * `manifest` is the object as it is written.
 */
export function linePictures(
  object: KubeObject,
  manifest: unknown,
  lineOf: (path: FieldPath) => number | undefined,
): readonly LinePicture[] {
  const pictures = new Map<number, LinePicture>()
  for (const path of fieldPaths(manifest, [])) {
    const line = lineOf(path)
    const found = line && !pictures.has(line) && pictureOf(object, path)
    if (found) pictures.set(line, { line, path, picture: { ...found, object } })
  }
  return [...pictures.values()].sort((a, b) => a.line - b.line)
}
