// Lays out the inside of a workload's card. Rectangles are relative to the card.
import type { Rect } from '../../../base/rect'
import type { WorkloadRow } from '../../../kinds/graph/graph'
import { mergeRows, shownPods } from '../../../kinds/graph/rows'
import { sum } from './columns'
import type { Size } from './map'

export const HEADER_HEIGHT = 30
export const BODY_PADDING = 5
export const POD_PITCH_MIN = 24
const POD_PITCH_MAX = 31
const LABEL_HEIGHT = 18
const SIDE = 8
const GAP = 3
/** A narrower pod is a tile, which shows only its state. */
export const NAMED_WIDTH_MIN = 76
/** A narrower pod has little room for its workload's name. */
const READABLE_WIDTH_MIN = 100
const TILE_PITCH = 25
/** The width, in tiles, of the `+12` label that counts the pods that don't fit. */
const REST_TILES = 2

export type RowItem = { readonly rect: Rect } & (
  | { readonly type: 'owner'; readonly owner: NonNullable<WorkloadRow['owner']> }
  | { readonly type: 'pod'; readonly key: string }
  | { readonly type: 'rest'; readonly count: number }
)

export interface RowsLayout {
  readonly items: readonly RowItem[]
  /** The height that the card needs, at most that of its slot. */
  readonly height: number
}

/**
 * Lays out a workload's pods with room for a third more, since a dead node's pods remain beside their replacements. If
 * that room would leave the pods too narrow for their names, the extra pods become tiles at the end of the line.
 */
export function layOutRows(rows: readonly WorkloadRow[], slot: Size): RowsLayout {
  const [row] = rows
  const wanted = (rows.length === 1 && row?.wanted) || 0
  const spare = Math.ceil(wanted / 3)
  const roomy = fitRows(rows, slot, wanted + spare)
  if (
    !row ||
    spare === 0 ||
    roomy.podWidth >= READABLE_WIDTH_MIN ||
    row.pods.length > wanted + spare
  )
    return roomy
  const width = slot.width - spare * TILE_PITCH
  const named = fitRows([{ ...row, pods: row.pods.slice(0, wanted) }], { ...slot, width }, wanted)
  const first = named.items.find(({ type }) => type === 'pod')?.rect
  if (named.podWidth < Math.max(NAMED_WIDTH_MIN, roomy.podWidth) || !first) return roomy
  const tiles = row.pods.slice(wanted).map((key, index): RowItem => {
    const x = width - SIDE + GAP + index * TILE_PITCH
    return { type: 'pod', key, rect: { ...first, x, width: TILE_PITCH - GAP } }
  })
  return { ...named, items: [...named.items, ...tiles] }
}

/**
 * Fits pods into a card, with room for at least `cellsMin` in each row. As pods are added, they share lines, then
 * become tiles, and finally the rest is only counted. The ReplicaSet and Job labels are dropped if they don't fit, or
 * if that leaves room for the pods' names.
 */
function fitRows(labeled: readonly WorkloadRow[], slot: Size, cellsMin: number) {
  const room = slot.height - HEADER_HEIGHT - BODY_PADDING
  const width = slot.width - 2 * SIDE + GAP
  const merged: readonly WorkloadRow[] = [mergeRows(labeled)]
  const cellsFor = (pods: readonly string[]) => Math.max(cellsMin, pods.length)
  const podRoom = (rows: readonly WorkloadRow[]) =>
    room - rows.filter(({ owner }) => owner).length * LABEL_HEIGHT
  const linesOf = (rows: readonly WorkloadRow[], columns: number) =>
    sum(rows.map(({ pods }) => Math.ceil(cellsFor(pods) / columns)))
  const fits = (rows: readonly WorkloadRow[], columns: number) =>
    linesOf(rows, columns) * POD_PITCH_MIN <= podRoom(rows)
  const named = [1, 2, 3, 4].filter((columns) => width / columns - GAP >= NAMED_WIDTH_MIN)
  const tiles = Math.floor(width / TILE_PITCH)
  const { rows, columns } = [labeled, merged]
    .flatMap((rows) => named.map((columns) => ({ rows, columns })))
    .find((option) => fits(option.rows, option.columns)) ?? {
    rows: fits(labeled, cellsFor(merged[0]!.pods)) ? labeled : merged,
    columns: tiles,
  }
  const isTiled = columns === tiles
  const pitch = isTiled
    ? POD_PITCH_MIN
    : Math.min(POD_PITCH_MAX, Math.floor(podRoom(rows) / (linesOf(rows, columns) || 1)))
  const lineShare = Math.floor(podRoom(rows) / pitch / linesOf(rows, cellsFor(merged[0]!.pods)))
  const items: RowItem[] = []
  let y = HEADER_HEIGHT
  for (const row of rows) {
    const { owner, pods } = row
    if (owner) {
      const rect = { x: SIDE, y: y - 1, width: width - GAP, height: LABEL_HEIGHT }
      items.push({ type: 'owner', owner, rect })
      y += LABEL_HEIGHT
    }
    const capacity = fits(rows, columns) ? pods.length : Math.min(pods.length, lineShare * columns)
    const shown = capacity < pods.length ? capacity - REST_TILES : capacity
    const cellWidth = width / (isTiled ? columns : Math.min(columns, cellsFor(pods)))
    const cell = (index: number, span: number) => ({
      x: SIDE + Math.round((index % columns) * cellWidth),
      y: y + Math.floor(index / columns) * pitch,
      width: Math.floor(span * cellWidth) - GAP,
      height: pitch - GAP,
    })
    for (const [index, key] of shownPods(row, shown).entries()) {
      items.push({ type: 'pod', key, rect: cell(index, 1) })
    }
    if (shown < pods.length) {
      items.push({ type: 'rest', count: pods.length - shown, rect: cell(shown, REST_TILES) })
    }
    y += Math.ceil(capacity / columns) * pitch
  }
  const height = Math.max(y, HEADER_HEIGHT + POD_PITCH_MAX) + BODY_PADDING
  const podWidth = width / (isTiled ? columns : Math.min(columns, cellsMin)) - GAP
  return { items, podWidth, height: Math.min(slot.height, height) }
}
