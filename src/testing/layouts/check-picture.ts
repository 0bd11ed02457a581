// Checks the rules of src/ui/stage/SPEC.md on the rectangles of any layout.

import { distance, type Rect } from '../../ui/base/rect'
import { estimateWidth } from '../../ui/stage/layout/sizes'
import { WAITING } from '../../ui/stage/pods/pod-index'
import { checkEdge, checkEdgePorts, checkFrames } from './check-boundaries'
import { EXEMPTIONS, type PictureRule } from './exemptions'
import { covers, isInside, TOLERANCE } from './geometry'
import type { Box, Picture } from './picture'

type Check = (picture: Picture, before: Picture) => Iterable<string>

/** The width of the padding of a workload's card. */
const BESIDE_NAME = 20

const isInView = ({ scene, layout: { scale } }: Picture, rect: Rect | undefined) =>
  !!rect && isInside(rect, { x: 0, y: 0, width: scene.width / scale, height: scene.height / scale })

/** Whether a small cluster has a full stage. */
const mustBeWhole = ({ scene: { width, height, masters, workers } }: Picture) =>
  width >= 640 &&
  height >= 305 &&
  width * height >= 240_000 &&
  masters.length <= 5 &&
  workers.length <= 4

const CHECKS: Record<PictureRule, Check> = {
  *PC1({ boxes, layout }, before) {
    if (layout.scale !== before.layout.scale) yield 'the scale changed'
    for (const { type, id, rect } of before.boxes) {
      if (type !== 'machine' && type !== 'object') continue
      const now = boxes.find((box) => box.type === type && box.id === id)
      if (!now || distance(now.rect, rect) > TOLERANCE) yield `${id} moved`
    }
  },
  *PC2(picture) {
    if (!mustBeWhole(picture)) return
    const { masters, etcd = [], workers, hasCurtain, request } = picture.scene
    // A provider hides its masters, and a focus on the app doesn't ask for them.
    const upper = hasCurtain || request?.targets[0] ? [] : [...masters, ...etcd]
    for (const id of [...upper, ...workers])
      if (!isInView(picture, picture.layout.machines.get(id))) yield `${id} isn't in view`
  },
  *PC3(picture) {
    const { workloads, boxes, layout } = picture
    const isCounted = layout.rows
      ? layout.rows.firstMax > 0 || layout.rows.all.some(({ folded }) => folded?.[0])
      : layout.moreChips
    for (const { id, key, name, pods } of workloads) {
      const card = boxes.find((box) => box.id === id)?.rect
      if (!card && !isCounted) yield `${id} is neither drawn nor counted`
      if (!mustBeWhole(picture) || workloads.length > 6) continue
      if (!card || !isInView(picture, card)) yield `${id} isn't in view`
      else if (card.width + TOLERANCE < estimateWidth(name) + BESIDE_NAME) yield `${name} is cut`
      const shown = boxes.flatMap((box) => (isInView(picture, box.rect) && box.pods) || [])
      if (shown.filter(({ owner }) => owner === key).length < pods.length)
        yield `pods of ${id} aren't in view`
    }
  },
  *PC4({ boxes }) {
    const machines = boxes.filter(({ type }) => type === 'machine')
    for (const box of boxes.filter(({ type }) => type === 'object' || type === 'pod')) {
      const home = box.pods?.[0]?.location ?? WAITING
      for (const machine of machines) {
        if (machine.id !== home && covers(box.rect, machine.rect))
          yield `${box.id} lies on ${machine.id}`
        if (machine.id === home && !isInside(box.rect, machine.rect))
          yield `${box.id} is outside ${home}`
      }
    }
  },
  *PC5({ boxes }) {
    const holds = (a: Box, b: Box) => a.type === 'machine' && (b.pods || b.type === 'disk')
    for (const [index, a] of boxes.entries())
      for (const b of boxes.slice(index + 1))
        if (covers(a.rect, b.rect) && !holds(a, b)) yield `${b.id} covers ${a.id}`
  },
  *PC6({ layout: { scale } }) {
    // The cards' smallest type has 12 px.
    if (scale < 1) yield `the cards have the scale ${scale}`
  },
  PC7: checkFrames,
  PC8: checkEdge,
  PC9: checkEdgePorts,
}

/** Returns a line for each violation. `before` is the same case without its fault. */
export function checkPicture(picture: Picture, before = picture): readonly string[] {
  return (Object.keys(CHECKS) as PictureRule[])
    .filter((rule) => !EXEMPTIONS.some((one) => one.rules.includes(rule) && one.applies(picture)))
    .flatMap((rule) => [...CHECKS[rule](picture, before)].map((text) => `${rule} ${text}`))
}
