import type { LinkMessage } from '#engine/lab/inspections/inspection'
import { centre, type Point, type Rect } from '../../base/rect'
import { gapPath } from '../layout/gap-path'
import { entranceWire, etcdWire } from '../layout/wires'
import { entranceRect, machineRect, type StageContextValue } from '../stage-context'

type Stage = Pick<StageContextValue, 'model' | 'layout'>

export interface MessagePath {
  readonly points: readonly Point[]
  /** True if the path follows a wire that the stage already draws. */
  readonly isOnWire: boolean
}

const CURVE_OFFSET = 46
const CURVE_SEGMENTS = 16

/**
 * Whether to animate a message. App requests are animated only between workers. Those from outside use the link of the
 * user's computer, which is drawn above the masters, so they appear only on the Services' wires.
 */
export function isMessageDrawn(
  { workers }: Pick<Stage['model'], 'workers'>,
  { kind, from, to }: Pick<LinkMessage, 'kind' | 'from' | 'to'>,
): boolean {
  return kind !== 'traffic' || (workers.includes(from) && workers.includes(to))
}

/**
 * Routes a message along an existing wire if there is one. Messages between masters use the gap
 * below them, and all others follow a curve. Undefined if a focus leaves one of the machines out.
 */
export function messagePath(stage: Stage, from: string, to: string): MessagePath | undefined {
  const wire = wireBetween(stage, from, to) ?? wireBetween(stage, to, from)?.toReversed()
  if (wire) return { points: wire, isOnWire: true }
  const [a, b] = [rectOf(stage, from), rectOf(stage, to)]
  if (!a || !b) return undefined
  const isAmongMasters = [from, to].every((id) => stage.model.masters.includes(id))
  const points = (isAmongMasters && gapPath(stage.layout, [from, to], 1)) || curve(a, b)
  return { points, isOnWire: false }
}

/** Returns the wire that API requests take from one machine to the next. Undefined if there is none. */
function wireBetween(stage: Stage, from: string, to: string) {
  const { model, layout } = stage
  const { clients, balancers, workerMasters: masters = model.masters, etcd } = model
  const [a, b] = [layout.machines.get(from), layout.machines.get(to)]
  if (!a || !b) return undefined
  if (clients.includes(from) && balancers.includes(to)) return layout.clientWire
  const entrances = balancers.length > 0 ? balancers : clients
  if (entrances.includes(from) && masters.includes(to))
    return entranceWire(layout, entranceRect(stage, from)!, b)
  return masters.includes(from) && etcd.includes(to) ? etcdWire(layout, a, b) : undefined
}

/** A machine that never has a card, such as an image registry, is placed at the top right corner. */
function rectOf(stage: Stage, id: string): Rect | undefined {
  const { model, layout } = stage
  const rect = machineRect(stage, id)
  if (rect || model.hidden?.includes(id)) return rect
  const client = layout.machines.get(model.clients[0] ?? '')
  return { x: layout.width - 12, y: client?.y ?? 0, width: 12, height: 1 }
}

/** Samples a quadratic curve between the facing edges of two cards, or below both in one row. */
function curve(a: Rect, b: Rect): readonly Point[] {
  const isSameRow = Math.abs(a.y - b.y) < 2
  const portOf = (card: Rect, other: Rect) => ({
    x: centre(card).x,
    y: isSameRow || card.y < other.y ? card.y + card.height : card.y,
  })
  const [start, end] = [portOf(a, b), portOf(b, a)]
  const [dx, dy] = isSameRow ? [0, 1] : [Math.sign(b.y - a.y) / 2, 0]
  return Array.from({ length: CURVE_SEGMENTS + 1 }, (_, index) => {
    const t = index / CURVE_SEGMENTS
    const bulge = 2 * t * (1 - t) * CURVE_OFFSET
    return {
      x: start.x + (end.x - start.x) * t + dx * bulge,
      y: start.y + (end.y - start.y) * t + dy * bulge,
    }
  })
}
