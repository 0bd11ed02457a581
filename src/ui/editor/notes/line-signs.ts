// Decides which lines of a text have a sign that leads to their picture.
import type { KubeObject } from '../../../api/object'
import type { FieldPath } from '../../../lab/diagnosis/diagnosis'
import { jsonEqual } from '../../../std/json-equal'
import { fieldOf } from '../../../std/plain-object'
import { type LinePicture, linePictures } from '../../commands/manifest/line-pictures'
import type { Draft } from '../../session/work/editor-link'

export interface LineSign extends LinePicture {
  /** True if the line only continues the sign above it, as a probe's `periodSeconds` does. */
  readonly isContinued: boolean
  /** What the sign's label calls the line: its field, or the name of its item. */
  readonly subject: string
}

export function signsOf({ object, manifest, fieldLines }: Draft): readonly LineSign[] {
  return linePictures(object, manifest, (path) => fieldLines?.[path.join('.')]).map(
    (sign, at, all) => {
      const { line, picture } = all[at - 1] ?? {}
      const isSame =
        picture?.kind === sign.picture.kind && jsonEqual(picture.mark, sign.picture.mark)
      const isContinued = isSame && line === sign.line - 1
      return { ...sign, isContinued, subject: subjectOf(sign, manifest) }
    },
  )
}

const valueAt = (root: unknown, path: FieldPath) =>
  path.reduce((parent, key) => (Object(parent) as Record<string, unknown>)[key], root)

function subjectOf({ path, picture: { mark } }: LinePicture, manifest: unknown): string {
  const field = path.findLast((key) => typeof key === 'string') ?? mark.part
  const isInItem = typeof path.at(-2) === 'number'
  const standsForItem = field === 'name' || (mark.item !== undefined && field !== mark.part)
  const name = isInItem && standsForItem && fieldOf(valueAt(manifest, path.slice(0, -1)), 'name')
  if (name && typeof name === 'string') return name
  return field === 'name' ? mark.part : field
}

/** The page draws at most this many signs, because each is an element that scrolls. */
export const SIGNS_MAX = 2000
/** The drawn signs change only when the view has moved by this many. */
const SIGNS_STEP = SIGNS_MAX / 4

/** Returns the index of the first sign to draw, while `topLine` is the first line in view. */
export function firstDrawn(signs: readonly Pick<LineSign, 'line'>[], topLine: number): number {
  const above = signs.findLastIndex(({ line }) => line < topLine) + 1
  const first = (Math.floor(above / SIGNS_STEP) - 1) * SIGNS_STEP
  return Math.max(0, Math.min(first, signs.length - SIGNS_MAX))
}

/** Whether a sign's field differs from the manifest that was last applied. False if that is unknown. */
export const isEdited = (sign: LineSign, manifest: KubeObject, applied: unknown): boolean =>
  applied !== undefined && !jsonEqual(valueAt(manifest, sign.path), valueAt(applied, sign.path))
