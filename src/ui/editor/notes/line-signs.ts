// Decides which lines of a text have a sign that leads to their picture.
import type { KubeObject } from '../../../api/object'
import type { FieldPath } from '../../../lab/diagnosis/diagnosis'
import { jsonEqual } from '../../../std/json-equal'
import { type LinePicture, linePictures } from '../../commands/manifest/line-pictures'
import type { Draft } from '../../session/work/editor-link'

export interface LineSign extends LinePicture {
  /** True if the line only continues the sign above it, as a probe's `periodSeconds` does. */
  readonly isContinued: boolean
}

export function signsOf({ object, manifest, fieldLines }: Draft): readonly LineSign[] {
  return linePictures(object, manifest, (path) => fieldLines?.[path.join('.')]).map(
    (sign, at, all) => {
      const { line, picture } = all[at - 1] ?? {}
      const isSame =
        picture?.kind === sign.picture.kind && jsonEqual(picture.mark, sign.picture.mark)
      return { ...sign, isContinued: isSame && line === sign.line - 1 }
    },
  )
}

const valueAt = (root: unknown, path: FieldPath) =>
  path.reduce((parent, key) => (Object(parent) as Record<string, unknown>)[key], root)

/** Whether a sign's field differs from the manifest that was last applied. False if that is unknown. */
export const isEdited = (sign: LineSign, manifest: KubeObject, applied: unknown): boolean =>
  applied !== undefined && !jsonEqual(valueAt(manifest, sign.path), valueAt(applied, sign.path))
