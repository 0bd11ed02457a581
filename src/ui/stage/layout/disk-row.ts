// Lays out the disks: below the worker that has them, or else at the right end of the Service row.
import type { Rect } from '../../base/rect'
import type { DiskItem } from '../../kinds/storage/disks'
import { CARD_PADDING, DISK_HEIGHT, SPACING } from './sizes'
import type { StageLayout } from './stage-layout'

/** One disk, or the button that lists the disks that don't fit beside the others. */
export interface PlacedDisk {
  readonly rect: Rect
  /** The card's one disk, or the disks that the overflow button lists, with the problems first. */
  readonly disks: readonly DiskItem[]
  /** The ID of the button. Undefined for the card of a single disk. */
  readonly button?: string
  /** The worker above the card. Undefined in the Service row. */
  readonly worker?: string
}

/** The disk cards and buttons on the stage, keyed like `stageRects`. */
export type PlacedDisks = ReadonlyMap<string, PlacedDisk>

const WIDTH_MIN = 86
const WIDTH_MAX = 300
/** The minimum width in the Service row, where a disk's state needs more words. */
const UNATTACHED_WIDTH_MIN = 150
const BUTTON_WIDTH = 46
const GAP = 6
const TONES_BY_SEVERITY = ['red', 'amber', 'blue', 'green', 'grey']

/** Returns the worker below which a disk is drawn. Undefined if it is drawn in the Service row. */
export function workerOf({ node }: DiskItem, workers: ReadonlySet<string>): string | undefined {
  return node !== undefined && workers.has(node) ? node : undefined
}

export function placeDisks(
  disks: readonly DiskItem[],
  layout: StageLayout,
  workers: ReadonlySet<string>,
): PlacedDisks {
  const placed = new Map<string, PlacedDisk>()
  const groups = new Map<string | undefined, DiskItem[]>()
  for (const disk of disks) {
    const worker = workerOf(disk, workers)
    const group = groups.get(worker)
    if (group) group.push(disk)
    else groups.set(worker, [disk])
  }
  for (const [worker, group] of groups) {
    const area = worker === undefined ? layout.unattachedDisks : areaBelow(worker, layout)
    if (!area) continue
    for (const card of placeInArea(group, area, worker)) {
      const id = card.button ? `button:${card.button}` : `object:${card.disks[0]!.path}`
      placed.set(id, { ...card, worker })
    }
  }
  return placed
}

function areaBelow(worker: string, { machines, hasDisks, density }: StageLayout): Rect | undefined {
  const card = machines.get(worker)
  if (!card || !hasDisks) return undefined
  const width = card.width - 2 * CARD_PADDING
  return {
    x: card.x + CARD_PADDING,
    y: card.y + card.height + SPACING[density].diskCable,
    width,
    height: SPACING[density].disk,
  }
}

/** Places disks side by side. If they don't all fit, those with problems keep their cards. */
function placeInArea(
  disks: readonly DiskItem[],
  area: Rect,
  worker?: string,
): readonly PlacedDisk[] {
  const m = worker ? 1 : area.height / DISK_HEIGHT
  const widthMin = worker ? WIDTH_MIN : UNATTACHED_WIDTH_MIN
  const countIn = (width: number) => Math.max(1, Math.floor((width / m + GAP) / (widthMin + GAP)))
  const isFull = disks.length > countIn(area.width)
  const room = area.width - (isFull ? (BUTTON_WIDTH + GAP) * m : 0)
  const severity = ({ tone, forcedDetachAt }: DiskItem) =>
    forcedDetachAt ? -1 : TONES_BY_SEVERITY.indexOf(tone)
  const sorted = isFull ? disks.toSorted((a, b) => severity(a) - severity(b)) : disks
  const shown = sorted.slice(0, countIn(room))
  const step = Math.min((WIDTH_MAX + GAP) * m, (room + GAP * m) / shown.length)
  const rectAt = (index: number, width: number) => ({ ...area, x: area.x + index * step, width })
  const cards = shown.map((disk, index) => ({ rect: rectAt(index, step - GAP * m), disks: [disk] }))
  if (!isFull) return cards
  const rect = rectAt(shown.length, BUTTON_WIDTH * m)
  return [...cards, { rect, disks: sorted.slice(shown.length), button: `disks:${worker ?? ''}` }]
}
