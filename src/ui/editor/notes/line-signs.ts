// Decides which lines of a text have a sign that leads to their picture.
import type { KubeObject } from '../../../api/object'
import { pictureOf } from '../../../explain/references/field-pictures'
import type { FieldPath } from '../../../lab/diagnosis/diagnosis'
import { jsonEqual } from '../../../std/json-equal'
import { isPlainObject } from '../../../std/plain-object'
import type { Pictured } from '../../commands/show-picture'
import { type Draft, lineOf } from '../../session/work/editor-link'

export interface LineSign {
  readonly line: number
  readonly path: FieldPath
  readonly picture: Pictured
  /** True if the line only continues the sign above it, as a probe's `periodSeconds` does. */
  readonly isContinued: boolean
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

/** Returns a draft's signs by line. Of several fields on one line, the first with a picture counts. */
export function signsOf(draft: Draft): readonly LineSign[] {
  const { object, manifest, fieldLines } = draft
  const signs = new Map<number, Omit<LineSign, 'isContinued'>>()
  for (const path of fieldPaths(manifest, [])) {
    const line = fieldLines?.[path.join('.')] && lineOf(draft, path)
    const found = line && !signs.has(line) && pictureOf(object, path)
    if (found) signs.set(line, { line, path, picture: { ...found, object } })
  }
  return [...signs.values()]
    .sort((a, b) => a.line - b.line)
    .map((sign, at, all) => {
      const { line, picture } = all[at - 1] ?? {}
      const isSame =
        picture?.kind === sign.picture.kind && jsonEqual(picture.mark, sign.picture.mark)
      return { ...sign, isContinued: isSame && line === sign.line - 1 }
    })
}

const valueAt = (root: unknown, path: FieldPath) =>
  path.reduce((parent, key) => (Object(parent) as Record<string, unknown>)[key], root)

/** Whether a sign's field differs from the manifest that was last applied. False if that is unknown. */
export const isEdited = (sign: LineSign, manifest: KubeObject, applied: unknown): boolean =>
  applied !== undefined && !jsonEqual(valueAt(manifest, sign.path), valueAt(applied, sign.path))
