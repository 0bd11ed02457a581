// Decides what a workload's card shows at a given size. Both rendering and arrow-key navigation use this.

import type { Rect } from '../../base/rect'
import { estimateWidth } from '../layout/sizes'
import { CARD_HEIGHTS, WIDE_CARD } from '../layout/workload-cards'
import { subjectId } from '../surface/surface-geometry'
import type { Chip, WorkloadChain } from './workload-chains'

/** `full` and `stacked` have the pods' icons below the name. `wide` has them beside it, with the − and + buttons. */
export type CardForm = 'full' | 'stacked' | 'wide' | 'two-lines' | 'line'

type Size = Pick<Rect, 'width' | 'height'>

export function formOf({ width, height }: Size): CardForm {
  if (height >= CARD_HEIGHTS.stacked) return height >= CARD_HEIGHTS.full ? 'full' : 'stacked'
  if (height < CARD_HEIGHTS.twoLines) return 'line'
  return width >= WIDE_CARD ? 'wide' : 'two-lines'
}

/** The room that a card of two lines needs beside its name for the lines of owned objects. */
const OWNED_WIDTH_MIN = 108

/** Returns the latest of a workload's ReplicaSets, Jobs or other owned objects that get a line on its card. */
export function shownOwned({ root, owned }: WorkloadChain, size: Size): readonly Chip[] {
  const form = formOf(size)
  const isBesideName = !root.stuck && size.width - estimateWidth(root.shortName) >= OWNED_WIDTH_MIN
  const lines = { full: 2, stacked: 1, wide: 2, 'two-lines': isBesideName ? 2 : 0, line: 0 }[form]
  // A line for only some of the ReplicaSets would hide the others' pods.
  return root.replicas && owned.length > lines ? [] : owned.slice(Math.max(0, owned.length - lines))
}

/** Divides a card that is `m` times magnified among its object and the items on it, by subject id. */
export function chainRects(chain: WorkloadChain, card: Rect, m = 1): [string, Rect][] {
  const size = { width: card.width / m, height: card.height / m }
  const items = [chain.root, ...shownOwned(chain, size), chain.autoscaler ?? []].flat()
  const [width, height] = [card.width / items.length, card.height / items.length]
  return items.map(({ subject }, index) => [
    subjectId(subject),
    size.height >= CARD_HEIGHTS.stacked
      ? { ...card, y: card.y + index * height, height }
      : { ...card, x: card.x + index * width, width },
  ])
}
