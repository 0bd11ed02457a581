// Lays out the inside of a machine's card: its components and its power button.
import type { Rect } from '../../base/rect'
import type { ComponentId } from '../../kinds/machine/component-catalog'
import { CARD_PADDING, type Density, SPACING } from './sizes'
import type { StageLayout } from './stage-layout'

/** The components' rectangles, relative to the card's corner and before magnification. */
export type ComponentSlots = ReadonlyMap<ComponentId, Rect>

type Rows = readonly (readonly ComponentId[])[]

const MASTER: Rows[number] = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler']
const WORKER: Rows[number] = ['kubelet', 'runtime', 'kube-proxy']
/** The widths of a component's icon, name and padding. They must match machine.css. */
const WIDTHS: { readonly [id in ComponentId]?: number } = {
  etcd: 62,
  kubelet: 62,
  runtime: 64,
  'kube-scheduler': 75,
  'kube-proxy': 85,
}
const DEFAULT_WIDTH = 79
const GAP = 3

const widthOf = (ids: Rows[number]): number =>
  ids.reduce((sum, id) => sum + (WIDTHS[id] ?? DEFAULT_WIDTH), 0)

const paddingAt = (density: Density): number => (density === 'tight' ? 6 : CARD_PADDING)

/** Returns the rows of a master's components. Only a tight card has all four in one row. */
export function masterRows(cardWidth: number, density: Density): Rows {
  return wrap(MASTER, density === 'tight' ? [4, 2] : [2], cardWidth - 2 * paddingAt(density))
}

export function workerRows(cardWidth: number, density: Density): Rows {
  return wrap(WORKER, [3, 2], cardWidth - 2 * paddingAt(density))
}

/** Wraps components at the first of the column counts that fits, or else into one column. */
function wrap(ids: Rows[number], columnCounts: readonly number[], width: number): Rows {
  const rowsAt = (columns: number) =>
    ids.flatMap((_, index) => (index % columns === 0 ? [ids.slice(index, index + columns)] : []))
  const fits = (row: Rows[number]) => widthOf(row) + (row.length - 1) * GAP <= width
  return columnCounts.map(rowsAt).find((rows) => rows.every(fits)) ?? rowsAt(1)
}

export function masterSlots(layout: StageLayout, id: string): ComponentSlots {
  const width = layout.machines.get(id)!.width / layout.magnification
  const { components, density } = layout
  // A real cluster may report only some components.
  const rows = masterRows(width, density)
    .map((row) => row.filter((name) => !components || components[id]?.includes(name)))
    .filter((row) => row.length > 0)
  return slotsOf(rows, width, density)
}

export function workerSlots(layout: StageLayout, id: string): ComponentSlots {
  if (layout.workerComponentRows === 0) return new Map()
  if (layout.components) return masterSlots(layout, id)
  const { width } = layout.machines.get(id)!
  return slotsOf(workerRows(width, layout.density), width, layout.density)
}

function slotsOf(rows: Rows, cardWidth: number, density: Density): ComponentSlots {
  const { head, componentRow } = SPACING[density]
  const slots = new Map<ComponentId, Rect>()
  rows.forEach((ids, row) => {
    let x = paddingAt(density)
    const available = cardWidth - 2 * x - (ids.length - 1) * GAP
    for (const id of ids) {
      // Pairs are equally wide, so that they line up in columns.
      const width = available * (ids.length === 2 ? 0.5 : widthOf([id]) / widthOf(ids))
      slots.set(id, { x, y: head + row * componentRow, width, height: componentRow - GAP })
      x += width + GAP
    }
  })
  return slots
}

const POWER_SIZE = 24

/** Returns the rectangle of the power button of a card that is `m` times magnified. */
export function powerRect(card: Rect, m: number): Rect {
  const size = POWER_SIZE * m
  return { x: card.x + card.width - size, y: card.y, width: size, height: size }
}

export const powerButtonId = (machine: string): string => `power:${machine}`
