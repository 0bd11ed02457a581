// Turns the lines of a lesson's `Show` into their pictures. It needs no editor, so the player has it too.
import type { KubeObject } from '#engine/api/object'
import { findLine } from '#engine/lab/lessons/shown-line'
import type { ShownLine, StageDirection } from '#engine/lab/lessons/stage-direction'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { closeUpOfPicture, type Pictured, ruleOfPicture } from '../show-picture'
import { linePictures } from './line-pictures'

/** Undefined if the line has no picture. */
function pictureOfLine({ fileText = '', search }: ShownLine): Pictured | undefined {
  const [manifest, line] = [parseManifest(fileText), findLine(fileText, search)]
  return manifest.documents
    .filter(({ value }) => (value as Partial<KubeObject>).metadata?.name)
    .flatMap(({ index, value }) => {
      const object = value as unknown as KubeObject
      const metadata = { ...object.metadata, namespace: object.metadata.namespace ?? 'default' }
      const lineOf = (path: readonly (string | number)[]) => manifest.locate(index, path)?.startLine
      return linePictures({ ...object, metadata }, value, lineOf)
    })
    .find((one) => one.line === line)?.picture
}

/** Returns the direction with the pictures of its lines. Two of one kind stand side by side. */
export function withLinePictures(direction: StageDirection): StageDirection {
  const pictures = (direction.lines ?? []).flatMap((line) => pictureOfLine(line) ?? [])
  const [first, second] = pictures.flatMap((picture) => closeUpOfPicture(picture) ?? [])
  if (first && second?.kind === first.kind) return { ...direction, beside: first, open: second }
  if (first) return { ...direction, open: first }
  const rule = pictures.map(ruleOfPicture).find(Boolean)
  return rule ? { ...direction, rule, view: 'app' } : direction
}
