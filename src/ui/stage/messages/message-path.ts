import type { LinkMessage } from '../../../lab/inspection'
import { centre, type Point, type Rect } from '../../base/rect'
import { gapPath } from '../layout/gap-path'
import type { StageLayout } from '../layout/stage-layout'
import { entranceWire, etcdWire } from '../layout/wires'
import { machineRect } from '../stage-context'
import type { StageModel } from '../stage-model'

/**
 * The path of a message between two machines: a polyline, or a quadratic curve defined by three
 * points.
 */
export interface MessagePath {
  readonly points: readonly Point[]
  readonly curved: boolean
  /** True if the path follows a wire that the stage already draws. */
  readonly onWire?: boolean
}

const CURVE_OFFSET = 46

/**
 * Whether a message flies between its machines. Apps' requests from outside use the link of the
 * user's computer, which is above the masters, so only the traffic plane draws them.
 */
export function isMessageDrawn(
  { workers }: Pick<StageModel, 'workers'>,
  { kind, from, to }: Pick<LinkMessage, 'kind' | 'from' | 'to'>,
): boolean {
  return kind !== 'traffic' || (workers.includes(from) && workers.includes(to))
}

/**
 * Routes a message along an existing wire if there is one. Messages between masters use the gap
 * below them, and all others follow a curve.
 */
export function messagePath(
  model: StageModel,
  layout: StageLayout,
  [from, to]: readonly [from: string, to: string],
): MessagePath {
  const entrance = entrancePath(model, layout, from, to) ?? etcdPath(model, layout, from, to)
  if (entrance) return { points: entrance, curved: false, onWire: true }
  if (model.masters.includes(from) && model.masters.includes(to)) {
    const points = gapPath(layout, [from, to], 1)
    if (points) return { points, curved: false }
  }
  const a = rectOf(model, layout, from)
  const b = rectOf(model, layout, to)
  const [start, end] = ports(a, b)
  const sameRow = Math.abs(a.y - b.y) < 2
  const middle = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }
  const control = sameRow
    ? { x: middle.x, y: middle.y + CURVE_OFFSET }
    : { x: middle.x + (a.y < b.y ? CURVE_OFFSET : -CURVE_OFFSET) / 2, y: middle.y }
  return { points: [start, control, end], curved: true }
}

/**
 * Returns a machine's rectangle. A machine that is not on the stage, such as an image registry, is
 * placed at the top right corner.
 */
function rectOf(model: StageModel, layout: StageLayout, id: string): Rect {
  const rect = machineRect({ model, layout }, id)
  if (rect) return rect
  const client = layout.machines.get(model.clients[0] ?? '')
  return { x: layout.width - 12, y: client?.y ?? 0, width: 12, height: 1 }
}

function ports(a: Rect, b: Rect): readonly [Point, Point] {
  const from = centre(a)
  const to = centre(b)
  if (Math.abs(a.y - b.y) < 2) {
    return [
      { x: from.x, y: a.y + a.height },
      { x: to.x, y: b.y + b.height },
    ]
  }
  return a.y < b.y
    ? [
        { x: from.x, y: a.y + a.height },
        { x: to.x, y: b.y },
      ]
    : [
        { x: from.x, y: a.y },
        { x: to.x, y: b.y + b.height },
      ]
}

function entrancePath(
  model: StageModel,
  layout: StageLayout,
  from: string,
  to: string,
): readonly Point[] | undefined {
  const isBalancer = (id: string) => model.balancers.includes(id)
  const isEntry = (id: string) => model.clients.includes(id) || model.masters.includes(id)
  const [balancer, other] = isBalancer(from) ? [from, to] : [to, from]
  if (!isBalancer(balancer) || !isEntry(other)) return undefined
  const at = layout.machines.get(balancer)
  const end = layout.machines.get(other)
  if (!at || !end) return undefined
  const across = Math.abs(at.y - end.y) < 2
  const points = entranceWire(layout, at, end)
  const towards = across ? balancer : other
  return towards === to ? points : [...points].reverse()
}

/**
 * Returns the path between a master and a dedicated etcd machine, in either direction. Undefined
 * for other pairs.
 */
function etcdPath(
  { masters, etcd }: StageModel,
  layout: StageLayout,
  from: string,
  to: string,
): readonly Point[] | undefined {
  const isDown = masters.includes(from) && etcd.includes(to)
  if (!isDown && !(masters.includes(to) && etcd.includes(from))) return undefined
  const master = layout.machines.get(isDown ? from : to)
  const member = layout.machines.get(isDown ? to : from)
  if (!master || !member) return undefined
  const points = etcdWire(layout, master, member)
  return isDown ? points : [...points].reverse()
}

/**
 * Returns the point at `progress` (0 to 1) along a path, and the path's direction there in radians.
 */
export function pointAt(
  { points, curved }: MessagePath,
  progress: number,
): Point & { angle: number } {
  const t = Math.min(1, Math.max(0, progress))
  if (curved) {
    const [a, b, c] = points as readonly [Point, Point, Point]
    const u = 1 - t
    const x = u * u * a.x + 2 * u * t * b.x + t * t * c.x
    const y = u * u * a.y + 2 * u * t * b.y + t * t * c.y
    const dx = u * (b.x - a.x) + t * (c.x - b.x)
    const dy = u * (b.y - a.y) + t * (c.y - b.y)
    return { x, y, angle: Math.atan2(dy, dx) }
  }
  const lengths = points.slice(1).map((p, i) => Math.hypot(p.x - points[i]!.x, p.y - points[i]!.y))
  let left = t * lengths.reduce((sum, length) => sum + length, 0)
  for (let i = 0; i < lengths.length; i += 1) {
    const length = lengths[i]!
    const a = points[i]!
    const b = points[i + 1]!
    if (left <= length || i === lengths.length - 1) {
      const s = length === 0 ? 0 : left / length
      const angle = Math.atan2(b.y - a.y, b.x - a.x)
      return { x: a.x + (b.x - a.x) * s, y: a.y + (b.y - a.y) * s, angle }
    }
    left -= length
  }
  return { ...points[0]!, angle: 0 }
}
