// Orders the machines by their side of a network split, and routes the dividing line between them.
import type { NetworkGroups } from '#engine/lab/commands/commands'
import type { Point, Rect } from '../../base/rect'
import { GAP } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'
import type { StageModel } from '../stage-model'

type Tiers = Pick<StageModel, 'masters' | 'etcd' | 'workers'>

/** Returns -1 for the left side, 1 for the right side, and 0 for a machine that reaches both. */
function sideOf([left, right]: NetworkGroups, id: string): number {
  return Number(right.includes(id)) - Number(left.includes(id))
}

/**
 * Sorts each tier into left side, both sides and right side. If workers take part, they lose their
 * zone lanes, which would interleave the sides.
 */
export function orderBySide<M extends Tiers & Pick<StageModel, 'zones'>>(
  model: M,
  split: NetworkGroups | undefined,
): M {
  if (!split) return model
  const sorted = (ids: readonly string[]) =>
    ids.toSorted((a, b) => sideOf(split, a) - sideOf(split, b))
  const hasWorkers = model.workers.some((id) => sideOf(split, id) !== 0)
  return {
    ...model,
    masters: sorted(model.masters),
    etcd: sorted(model.etcd),
    workers: sorted(model.workers),
    zones: hasWorkers ? [] : model.zones,
  }
}

export interface SplitLayout {
  /** The segments of the dividing line. It has gaps at rows in which every machine reaches both sides. */
  readonly parts: readonly (readonly Point[])[]
  /** The machines whose position doesn't show their side of the split, each with a label such as `both sides`. */
  readonly sides: ReadonlyMap<string, string>
  /** Where the dividing line crosses the gap with each side's etcd votes and the Heal button. */
  readonly anchor: Point
  /** The left side's first row of etcd members, to show its votes above. Undefined if they fit in the usual gap. */
  readonly leftRow: Rect | undefined
}

interface Card {
  readonly id: string
  readonly rect: Rect
  readonly side: number
}

/** The height of the gap below the masters, and below an external etcd, during a split. */
const VOTES_GAP = 32
const SIDES = ['left side', 'both sides', 'right side']

/** Routes the line of a network split so that, in each row, every machine's card is on its own side. */
export function layOutSplit(
  layout: Pick<StageLayout, 'machines' | 'magnification' | 'width' | 'curtain'>,
  model: Tiers & Pick<StageModel, 'clients' | 'balancers'>,
  split: NetworkGroups,
): SplitLayout {
  const cardsOf = (ids: readonly string[]): Card[] =>
    ids.flatMap((id) => {
      const rect = layout.machines.get(id)
      return rect ? { id, rect, side: sideOf(split, id) } : []
    })
  const gap = VOTES_GAP * layout.magnification
  const controlPlane = rowsOf(cardsOf([...model.masters, ...model.etcd]))
  const rows = [...controlPlane, ...rowsOf(cardsOf(model.workers))]
  const votesRow = controlPlane.at(-1)
  const parts: Point[][] = [[]]
  for (const row of rows) {
    const part = parts.at(-1) as Point[]
    if (!isDivided(row)) {
      parts.push([])
      continue
    }
    const { y, height } = (row[0] as Card).rect
    const [x, top] = [boundaryOf(row), y - GAP / 2]
    const previous = part.at(-1)
    if (previous) part.push({ x: previous.x, y: top })
    part.push({ x, y: top }, { x, y: y + height + (row === votesRow ? gap : GAP / 2) })
  }
  const above = votesRow?.[0]?.rect ?? layout.curtain ?? { y: 0, height: 0 }
  const neutral = rows.filter(isDivided).flatMap((row) => row.filter(({ side }) => side === 0))
  const topRow = cardsOf([...model.clients, ...model.balancers]).filter(({ side }) => side !== 0)
  const isLeft = ({ side }: Card) => side < 0
  const [members = []] = rowsOf(cardsOf(model.etcd[0] ? model.etcd : model.masters).filter(isLeft))
  const [first, last] = [members[0]?.rect, members.at(-1)?.rect]
  const isApart = first && last && !votesRow?.some(isLeft)
  return {
    leftRow: isApart ? { ...first, width: last.x + last.width - first.x } : undefined,
    parts: parts.filter((part) => part.length > 0),
    sides: new Map([...topRow, ...neutral].map(({ id, side }) => [id, SIDES[side + 1]!])),
    anchor: {
      x: votesRow && isDivided(votesRow) ? boundaryOf(votesRow) : layout.width / 2,
      y: above.y + above.height + gap / 2,
    },
  }
}

const isDivided = (row: readonly Card[]): boolean => row.some(({ side }) => side !== 0)

function rowsOf(cards: readonly Card[]): readonly (readonly Card[])[] {
  const rows = new Map<number, Card[]>()
  const inReadingOrder = cards.toSorted((a, b) => a.rect.y - b.rect.y || a.rect.x - b.rect.x)
  for (const card of inReadingOrder) rows.set(card.rect.y, [...(rows.get(card.rect.y) ?? []), card])
  return [...rows.values()]
}

/**
 * Returns the x at which a network split's dividing line crosses a row of machines: through the middle of a machine
 * that still reaches both sides of the split, or else in the gap between the two sides' cards.
 */
function boundaryOf(row: readonly Card[]): number {
  const neutral = row.filter(({ side }) => side === 0)
  const middle = neutral[Math.floor(neutral.length / 2)]?.rect
  if (middle) return middle.x + middle.width / 2
  const firstRight = row.find(({ side }) => side > 0)?.rect
  const { x, width } = (row.at(-1) as Card).rect
  return firstRight ? firstRight.x - GAP / 2 : x + width + GAP / 2
}
