// Lays out the inside of a machine's card: its components and its power button.
import type { Rect } from '../../base/rect'
import type { ComponentId, ComponentRef } from '../../kinds/machine/component-catalog'
import type { Tier } from '../focus/focus-input'
import { type Density, SPACING, TRAIT_LINE } from './sizes'
import type { StageLayout } from './stage-layout'

/** The components' rectangles, relative to the card's corner and before magnification. */
export type ComponentSlots = ReadonlyMap<ComponentId, Rect>

type Rows = readonly (readonly ComponentId[])[]

const MASTER: Rows[number] = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler']
export const WORKER_COMPONENTS: Rows[number] = ['kubelet', 'runtime', 'kube-proxy']
/** The widths of a component's icon, name and padding. They must match machine.css. */
const WIDTHS: { readonly [id in ComponentId]?: number } = {
  etcd: 50,
  kubelet: 62,
  runtime: 64,
  'kube-scheduler': 75,
  'kube-proxy': 85,
}
const DEFAULT_WIDTH = 79
const GAP = 3
const PADDING = 4

const widthOf = (ids: Rows[number]): number =>
  ids.reduce((sum, id) => sum + (WIDTHS[id] ?? DEFAULT_WIDTH), 0)

export function masterRows(cardWidth: number): Rows {
  return wrap(MASTER, [4, 2], cardWidth - 2 * PADDING)
}

export function workerRows(cardWidth: number): Rows {
  return wrap(WORKER_COMPONENTS, [3, 2], cardWidth - 2 * PADDING)
}

/** The rows of a master that is a worker too. `nodeRows` are those of a plain worker. */
export function workerMasterRows(cardWidth: number, nodeRows = workerRows(cardWidth)): Rows {
  const all = [...MASTER, ...WORKER_COMPONENTS]
  const isOneRow = wrap(all, [all.length], cardWidth - 2 * PADDING).length === 1
  return isOneRow ? [all] : [...masterRows(cardWidth), ...nodeRows]
}

/** Wraps components at the first of the column counts that fits, or else into one column. */
function wrap(ids: Rows[number], columnCounts: readonly number[], width: number): Rows {
  const rowsAt = (columns: number) =>
    ids.flatMap((_, index) => (index % columns === 0 ? [ids.slice(index, index + columns)] : []))
  const fits = (row: Rows[number]) => widthOf(row) + (row.length - 1) * GAP <= width
  return columnCounts.map(rowsAt).find((rows) => rows.every(fits)) ?? rowsAt(1)
}

/** The width of a component with its state beside its name. A narrower one has a second line. */
export const WORDED_WIDTH = 140
const WORD_LINE = 14

/** Lays out the components of a tier's cards. `head` is the height of a card above its pods. */
export function tierSlots(
  { components, named, traitLines }: Tier,
  cardWidth: number,
  density: Density,
) {
  const { head, componentRow } = SPACING[density]
  const inner = cardWidth - 2 * PADDING
  const hasWords = named.length > 0
  const counts = hasWords ? [inner > 2 * WORDED_WIDTH + GAP ? 2 : 1] : [components.length, 2]
  const rows = wrap(components, counts, inner)
  const pitch = hasWords
    ? SPACING.compact.componentRow + (inner < WORDED_WIDTH ? WORD_LINE - GAP : 0)
    : componentRow
  const top = head + traitLines * TRAIT_LINE
  const slots = slotsOf(rows, cardWidth, { head: top, componentRow: pitch })
  return { slots, head: top + rows.length * pitch + 1 }
}

/** Undefined in the usual layout. */
export const tierOf = ({ tiers }: StageLayout, machine: string) =>
  tiers?.find(({ ids }) => ids.includes(machine))

export function masterSlots(layout: StageLayout, id: string): ComponentSlots {
  if (layout.tiers) return tierOf(layout, id)!.slots
  const width = layout.machines.get(id)!.width / layout.magnification
  const { components, density } = layout
  // A real cluster may report only some components.
  const rows = masterRows(width)
    .map((row) => row.filter((name) => !components || components[id]?.includes(name)))
    .filter((row) => row.length > 0)
  const { head, componentRow } = SPACING[density]
  const room = Math.floor((layout.masterHead - head) / componentRow)
  if (!layout.rows || rows.length <= room) return slotsOf(rows, width, SPACING[density])
  const ranked = [...new Set([...(layout.faults?.[id] ?? []), ...rows.flat()])]
  return slotsOf(wrap(ranked, [2], width - 2 * PADDING).slice(0, room), width, SPACING[density])
}

export function workerSlots(layout: StageLayout, id: string): ComponentSlots {
  const isMaster = layout.workerMasters?.includes(id)
  if (layout.tiers)
    return new Map(
      [...masterSlots(layout, id)].filter(([name]) => isMaster || !MASTER.includes(name)),
    )
  if (layout.workerComponentRows === 0) return new Map()
  if (layout.components) return masterSlots(layout, id)
  const { width } = layout.machines.get(id)!
  const rows = layout.rows ? [WORKER_COMPONENTS] : workerRows(width)
  return slotsOf(isMaster ? workerMasterRows(width, rows) : rows, width, SPACING[layout.density])
}

function slotsOf(
  rows: Rows,
  cardWidth: number,
  { head, componentRow }: Record<'head' | 'componentRow', number>,
): ComponentSlots {
  const slots = new Map<ComponentId, Rect>()
  rows.forEach((ids, row) => {
    let x = PADDING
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

/** Where a chip has its leader's tag: after its name, below the chip, or shortened after its name. */
export type TagPosition = 'inside' | 'below' | 'brief'

const TAG_WIDTH = 70
const BRIEF_TAG_WIDTH = 22
const WORD_WIDTH = 60

/** Undefined if the chip has no room for a tag. `slot` is undefined for a chip in a line of text. */
export function tagPosition(
  layout: StageLayout,
  { machine, component }: ComponentRef,
  slot?: Rect,
): TagPosition | undefined {
  const card = layout.machines.get(machine)
  if (!slot || !card) return 'brief'
  const hasWord = tierOf(layout, machine)?.named.length && slot.width >= WORDED_WIDTH
  const free = slot.width - widthOf([component]) - (hasWord ? WORD_WIDTH : 0)
  if (free >= TAG_WIDTH) return 'inside'
  const below = card.height / layout.magnification - slot.y - slot.height
  if (below < SPACING[layout.density].componentRow) return 'below'
  return free >= BRIEF_TAG_WIDTH ? 'brief' : undefined
}

const POWER_SIZE = 24

/** Returns the rectangle of the power button of a card that is `m` times magnified. */
export function powerRect(card: Rect, m: number): Rect {
  const size = POWER_SIZE * m
  return { x: card.x + card.width - size, y: card.y, width: size, height: size }
}
