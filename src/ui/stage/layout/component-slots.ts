// Arranges a machine's components in rows. CSS lays out each row. The rectangles are for what has
// no DOM: the arrow keys, the wires and the overview's canvas.

import type { Rect } from '../../base/rect'
import type { ComponentId } from '../../kinds/machine/component-catalog'
import type { Density } from './sizes'
import { SPACING, TRAIT_LINE } from './sizes'
import type { StageInput, StageLayout } from './stage-layout'
import type { ComponentRows, Tier } from './tier'

/** The components' rectangles, relative to the card's corner and before magnification. */
export type ComponentSlots = ReadonlyMap<ComponentId, Rect>

type Row = ComponentRows[number]

const MASTER: Row = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler']
export const WORKER_COMPONENTS: Row = ['kubelet', 'runtime', 'kube-proxy']

/** From this width, a master's card has room for the names of two components side by side. */
export const NAMES_WIDTH_MIN = 154
/** From this width, a master's name, a status dot per component and its power button fit on one line. */
export const ONE_LINE_WIDTH_MIN = 150
/** The width of a component's label: its status dot, its name and its crown or key icon. */
const COMPONENT_WIDTH = 92
/** The width of a component with its state beside its name. A narrower one has a second line. */
export const WORDED_WIDTH = 156
const WORD_LINE = 12
const PADDING = 6
const GAP = 3

const inColumns = (ids: Row, columns: number): ComponentRows =>
  ids.flatMap((_, index) => (index % columns === 0 ? [ids.slice(index, index + columns)] : []))

function namedRows(ids: Row, cardWidth: number): ComponentRows {
  if (cardWidth >= ids.length * COMPONENT_WIDTH) return ids[0] ? [ids] : []
  return inColumns(ids, cardWidth >= NAMES_WIDTH_MIN ? 2 : 1)
}

/** Returns the number of component rows below a master's name. 0 if its status dots fit beside the name. */
export function masterRowCount(cardWidth: number, hasNames: boolean): number {
  return hasNames ? namedRows(MASTER, cardWidth).length : Number(cardWidth < ONE_LINE_WIDTH_MIN)
}

/** A real cluster reports only some of a master's components, and none of a worker's. */
const reported = ({ components }: Pick<StageInput, 'components'>, id: string): Row =>
  MASTER.filter((name) => !components || components[id]?.includes(name))

/** Returns the rows of components on a worker's card. A master that runs workloads also has such a card. */
export function workerRowsAt(
  input: Pick<StageInput, 'components' | 'workerMasters'>,
  id: string,
  cardWidth: number,
): ComponentRows {
  const own = input.components ? [] : WORKER_COMPONENTS
  const isMaster = input.components || input.workerMasters?.includes(id)
  const control = isMaster && cardWidth >= NAMES_WIDTH_MIN ? reported(input, id) : []
  const all = [...control, ...own]
  if (cardWidth >= all.length * COMPONENT_WIDTH) return namedRows(all, cardWidth)
  return [...namedRows(control, cardWidth), ...(own[0] ? [own] : [])]
}

/** Arranges the components on the cards of one machine role. The returned `head` is a card's height above its pods. */
export function tierRows({ components, named, traitLines }: Tier, width: number, density: Density) {
  const { head, componentRow } = SPACING[density]
  const inner = width - 2 * PADDING
  const control = components.filter((id) => MASTER.includes(id))
  const own = components.filter((id) => !MASTER.includes(id))
  const rows = named[0]
    ? inColumns(components, inner > 2 * WORDED_WIDTH + GAP ? 2 : 1)
    : [...namedRows(control, width), ...(own[0] ? [own] : [])]
  const pitch =
    named[0] && inner < WORDED_WIDTH ? SPACING.tight.componentRow + WORD_LINE : componentRow
  return { rows, pitch, head: head + traitLines * TRAIT_LINE + rows.length * pitch + 1 }
}

/** Returns a machine's tier (the machines of its role). Undefined unless the layout is reduced to a focus. */
export const tierOf = ({ tiers }: StageLayout, machine: string) =>
  tiers?.find(({ ids }) => ids.includes(machine))

export function masterRows(layout: StageLayout, id: string): ComponentRows {
  if (layout.tiers) return tierOf(layout, id)!.rows
  const width = layout.machines.get(id)!.width / layout.magnification
  const ids = reported(layout, id)
  if (!layout.hasMasterNames) return [ids]
  return inColumns(ids, namedRows(MASTER, width)[0]!.length)
}

export function workerRows(layout: StageLayout, id: string): ComponentRows {
  if (layout.tiers) {
    const isOwn = (name: ComponentId) =>
      layout.workerMasters?.includes(id) || !MASTER.includes(name)
    return tierOf(layout, id)!.rows.map((row) => row.filter(isOwn))
  }
  if (layout.workerComponentRows === 0) return []
  return workerRowsAt(layout, id, layout.machines.get(id)!.width).slice(-layout.workerComponentRows)
}

export const masterSlots = (layout: StageLayout, id: string): ComponentSlots =>
  slotsOf(layout, id, masterRows(layout, id), layout.magnification)

export const workerSlots = (layout: StageLayout, id: string): ComponentSlots =>
  slotsOf(layout, id, workerRows(layout, id), 1)

function slotsOf(layout: StageLayout, id: string, rows: ComponentRows, m: number): ComponentSlots {
  const card = layout.machines.get(id)!
  const { head, componentRow } = SPACING[layout.density]
  const { pitch = componentRow, traitLines = 0 } = tierOf(layout, id) ?? {}
  const isBesideName = card.height / m < head + pitch
  const left = isBesideName ? card.width / m / 2 : PADDING
  const right = card.width / m - (isBesideName ? POWER_SIZE : PADDING)
  const top = isBesideName ? GAP : head + traitLines * TRAIT_LINE
  const slots = rows.flatMap((ids, row) => {
    const step = (right - left + GAP) / ids.length
    const size = { y: top + row * pitch, width: step - GAP, height: pitch - GAP }
    return ids.map((name, column) => [name, { ...size, x: left + column * step }] as const)
  })
  return new Map(slots)
}

const POWER_SIZE = 28

/** Returns the rectangle of the power button of a card that is `m` times magnified. */
export function powerRect(card: Rect, m: number): Rect {
  const size = POWER_SIZE * m
  return { x: card.x + card.width - size, y: card.y, width: size, height: size }
}
