// Decides which lines of a text have a sign that leads to their picture.
import type { KubeObject } from '#engine/api/object'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { jsonEqual } from '#engine/std/json-equal'
import { fieldOf } from '#engine/std/plain-object'
import { type LinePicture, linePictures } from '../../commands/manifest/line-pictures'
import type { Draft } from '../../session/work/editor-link'
import type { LineSpan } from '../text/text-editor'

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

/** A text with more signs draws only those near the view, because each is an element that scrolls. */
const SIGNS_MAX = 2000
const BLOCK_LENGTH = 16

/**
 * Returns the signs to draw, in blocks, so that they seldom change while the user scrolls. A spare
 * block at each end of a span gives the arrow keys a next sign.
 */
export function signsToDraw<Sign extends Pick<LineSign, 'line'>>(
  signs: readonly Sign[],
  visible: readonly LineSpan[],
): readonly Sign[] {
  if (signs.length <= SIGNS_MAX) return signs
  const blockOf = (index: number) => Math.floor(index / BLOCK_LENGTH)
  const blockAt = (line: number) => blockOf(signs.findLastIndex((sign) => sign.line <= line))
  const spans = visible.map(({ first, last }) => [blockAt(first) - 1, blockAt(last) + 1] as const)
  return signs.filter((_, at) =>
    spans.some(([from, to]) => from <= blockOf(at) && blockOf(at) <= to),
  )
}

/** Whether a sign's field differs from the manifest that was last applied. False if that is unknown. */
export const isEdited = (sign: LineSign, manifest: KubeObject, applied: unknown): boolean =>
  applied !== undefined && !jsonEqual(valueAt(manifest, sign.path), valueAt(applied, sign.path))
