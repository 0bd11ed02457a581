// Measures and draws lines that are given as their corners.
import { distance, type Point } from '../../base/rect'

const CORNER_RADIUS = 7

/** Returns an SVG path of straight segments through the points, with rounded corners. */
export function roundedPath(points: readonly Point[]): string {
  const corners = points.filter((point, i) => i === 0 || distance(point, points[i - 1]!) >= 0.5)
  const commands = corners.map((corner, i) => {
    const [before, after] = [corners[i - 1], corners[i + 1]]
    if (!before || !after) return `${before ? 'L' : 'M'}${format(corner)}`
    const cut = (to: Point) => toward(corner, to, Math.min(CORNER_RADIUS, distance(corner, to) / 2))
    return `L${format(cut(before))}Q${format(corner)} ${format(cut(after))}`
  })
  return commands.join('')
}

const CURVE_SEGMENTS = 14

/** Returns the corners of an S-shaped curve that leaves and arrives vertically. */
export function curveBetween(from: Point, to: Point): readonly Point[] {
  return Array.from({ length: CURVE_SEGMENTS + 1 }, (_, index) => {
    const t = index / CURVE_SEGMENTS
    const [across, along] = [t * t * (3 - 2 * t), t * (1.5 - 1.5 * t + t * t)]
    return { x: from.x + (to.x - from.x) * across, y: from.y + (to.y - from.y) * along }
  })
}

const format = ({ x, y }: Point) => `${Math.round(x * 10) / 10},${Math.round(y * 10) / 10}`

/** Returns the point at `length` from `from`, in the direction of `to`. */
export function toward(from: Point, to: Point, length: number): Point {
  const part = length / (distance(from, to) || 1)
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part }
}

export function lengthOf(points: readonly Point[]): number {
  return points.reduce((sum, point, i) => sum + distance(point, points[i - 1] ?? point), 0)
}

/** Returns the point at `progress` (0 to 1) of a line's length, and its direction there in radians. */
export function pointAt(points: readonly Point[], progress: number): Point & { angle: number } {
  let rest = progress * lengthOf(points)
  let index = 0
  for (; index < points.length - 2; index += 1) {
    const length = distance(points[index]!, points[index + 1]!)
    if (rest <= length) break
    rest -= length
  }
  const from = points[index]!
  const to = points[index + 1] ?? from
  return { ...toward(from, to, rest), angle: Math.atan2(to.y - from.y, to.x - from.x) }
}
