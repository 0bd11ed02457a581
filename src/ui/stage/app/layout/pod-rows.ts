// Lays out the inside of a workload's card. Rectangles are relative to the card.
import type { Rect } from '../../../base/rect'
import type { WorkloadRow } from '../../../kinds/graph/graph'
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
const TILE_PITCH = 25
/** The number of tiles whose room the count of the remaining pods takes. */
const REST_TILES = 2

export type RowItem = { readonly rect: Rect } & (
  | {
      readonly type: 'owner'
      readonly owner: NonNullable<WorkloadRow['owner']>
      readonly pods: readonly string[]
    }
  | { readonly type: 'pod'; readonly key: string }
  | { readonly type: 'rest'; readonly count: number }
)

export interface RowsLayout {
  readonly items: readonly RowItem[]
  /** The height that the card needs, at most that of its slot. */
  readonly height: number
}

/**
 * Fits a workload's rows into its slot. As pods are added, they share lines, then become tiles, and
 * finally the rest is only counted. The labels go if that saves the pods' names, or they don't fit.
 */
export function layOutRows(labeled: readonly WorkloadRow[], slot: Size): RowsLayout {
  const room = slot.height - HEADER_HEIGHT - BODY_PADDING
  if (room < POD_PITCH_MIN) return { items: [], height: slot.height }
  const width = slot.width - 2 * SIDE + GAP
  const merged: readonly WorkloadRow[] = [{ pods: labeled.flatMap(({ pods }) => pods) }]
  const podRoom = (rows: readonly WorkloadRow[]) =>
    room - rows.filter(({ owner }) => owner).length * LABEL_HEIGHT
  const linesOf = (rows: readonly WorkloadRow[], columns: number) =>
    sum(rows.map(({ pods }) => Math.ceil(pods.length / columns)))
  const fits = (rows: readonly WorkloadRow[], columns: number) =>
    linesOf(rows, columns) * POD_PITCH_MIN <= podRoom(rows)
  const named = [1, 2, 3, 4].filter((columns) => width / columns - GAP >= NAMED_WIDTH_MIN)
  const tiles = Math.floor(width / TILE_PITCH)
  const { rows, columns } = [labeled, merged]
    .flatMap((rows) => named.map((columns) => ({ rows, columns })))
    .find((option) => fits(option.rows, option.columns)) ?? {
    rows: fits(labeled, merged[0]!.pods.length) ? labeled : merged,
    columns: tiles,
  }
  const isTiled = columns === tiles
  const pitch = isTiled
    ? POD_PITCH_MIN
    : Math.min(POD_PITCH_MAX, Math.floor(podRoom(rows) / (linesOf(rows, columns) || 1)))
  const lineShare = Math.floor(podRoom(rows) / pitch / linesOf(rows, merged[0]!.pods.length))
  const items: RowItem[] = []
  let y = HEADER_HEIGHT
  for (const { owner, pods } of rows) {
    if (owner) {
      const rect = { x: SIDE, y: y - 1, width: width - GAP, height: LABEL_HEIGHT }
      items.push({ type: 'owner', owner, pods, rect })
      y += LABEL_HEIGHT
    }
    const capacity = fits(rows, columns) ? pods.length : Math.min(pods.length, lineShare * columns)
    const shown = capacity < pods.length ? capacity - REST_TILES : capacity
    const cellWidth = width / (isTiled ? columns : Math.min(columns, pods.length))
    const cell = (index: number, span: number) => ({
      x: SIDE + Math.round((index % columns) * cellWidth),
      y: y + Math.floor(index / columns) * pitch,
      width: Math.floor(span * cellWidth) - GAP,
      height: pitch - GAP,
    })
    for (const [index, key] of pods.slice(0, shown).entries()) {
      items.push({ type: 'pod', key, rect: cell(index, 1) })
    }
    if (shown < pods.length) {
      items.push({ type: 'rest', count: pods.length - shown, rect: cell(shown, REST_TILES) })
    }
    y += Math.ceil(capacity / columns) * pitch
  }
  const height = Math.max(y, HEADER_HEIGHT + POD_PITCH_MAX) + BODY_PADDING
  return { items, height: Math.min(slot.height, height) }
}
