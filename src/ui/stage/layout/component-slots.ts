// Lays out the inside of a machine's card: its components and its power button.
import type { Rect } from '../../base/rect'
import type { ComponentId } from '../../kinds/machine/component-catalog'
import { CARD_PADDING, COMPONENT_ROW, COMPONENTS_TOP, DEFAULT_TEXT_SIZE } from './sizes'
import type { StageLayout } from './stage-layout'

export interface CardInterior {
  /** The components' rectangles, relative to the card's corner and before magnification. */
  readonly components: ReadonlyMap<ComponentId, Rect>
  /** The font size at which the components' names and the card's badges fit, in stage pixels. */
  readonly textSize: number
}

type Rows = readonly (readonly ComponentId[])[]

const MASTER_ROWS: Rows = [
  ['kube-apiserver', 'etcd'],
  ['kube-controller-manager', 'kube-scheduler'],
]
/** A worker's components, indexed by the number of rows that its card has for them. */
const WORKER_ROWS: readonly Rows[] = [
  [],
  [['kubelet', 'runtime', 'kube-proxy']],
  [['kubelet', 'runtime'], ['kube-proxy']],
]

const GAP = 4
const BORDERS = 2
/** The width of a component's icon, name and padding, in em. They must match machine.css. */
const WIDTH_EM = 6.6
const WORKER_ROW_EM: readonly number[] = [5.05, 5.25, 6.95]
const TEXT_SIZE_MIN = 11
const TEXT_SIZE = 12.5

export function masterInterior(layout: StageLayout, id: string): CardInterior {
  const width = layout.machines.get(id)!.width / layout.magnification
  return interior(masterRows(layout, id), width, layout)
}

export function workerInterior(layout: StageLayout, id: string): CardInterior {
  const { components, workerComponentRows: count } = layout
  const rows = components && count > 0 ? masterRows(layout, id) : WORKER_ROWS[count]!
  return interior(rows, layout.machines.get(id)!.width, layout)
}

/** Returns the rows of a master's components, without those that a real cluster doesn't report. */
function masterRows({ components }: StageLayout, id: string): Rows {
  if (!components) return MASTER_ROWS
  const rows = MASTER_ROWS.map((row) => row.filter((name) => components[id]?.includes(name)))
  return rows.filter((row) => row.length > 0)
}

function interior(rows: Rows, width: number, layout: StageLayout): CardInterior {
  const inner = width - 2 * CARD_PADDING
  const components = new Map<ComponentId, Rect>()
  const preferred = Math.max(TEXT_SIZE, layout.minTextSize ?? DEFAULT_TEXT_SIZE)
  let textSize = Math.min(preferred, ((inner - GAP) / 2 - BORDERS) / WIDTH_EM)
  rows.forEach((ids, row) => {
    const ems = ids.length === WORKER_ROW_EM.length ? WORKER_ROW_EM : ids.map(() => WIDTH_EM)
    const available = inner + GAP - ids.length * (GAP + BORDERS)
    const em = available / ems.reduce((sum, one) => sum + one)
    const y = COMPONENTS_TOP + row * COMPONENT_ROW
    let x = CARD_PADDING
    ids.forEach((id, column) => {
      const rect = { x, y, width: ems[column]! * em + BORDERS, height: COMPONENT_ROW - GAP }
      components.set(id, rect)
      x += rect.width + GAP
    })
    textSize = Math.min(textSize, em)
  })
  return { components, textSize: Math.max(TEXT_SIZE_MIN, textSize) }
}

/** The size of a power button, and its distance from the card's top and right edges. */
const POWER_SIZE = 26
const POWER_INSET = 5

/** Returns the rectangle of the power button of a card that is `m` times magnified. */
export function powerRect(card: Rect, m: number): Rect {
  const size = POWER_SIZE * m
  const x = card.x + card.width - POWER_INSET * m - size
  return { x, y: card.y + POWER_INSET * m, width: size, height: size }
}

export const powerButtonId = (machine: string): string => `power:${machine}`
