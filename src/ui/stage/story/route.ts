// Routes the story's arrow around the text on the stage: a shortest path on a grid, with few bends.
import { centre, type Point, type Rect } from '../../base/rect'

/** An area that the arrow should avoid. `cost` is added for each grid cell that the arrow crosses. */
export interface ArrowObstacle extends Rect {
  readonly cost: number
}

const CELL_SIZE_MIN = 3
/** The number of cells above which the grid becomes coarser, so that a route takes a few milliseconds. */
const CELLS_MAX = 20_000
/** The room around both ends that the arrow may use for a detour, in pixels. */
const DETOUR = 48
/** The length of the straight piece that holds the arrowhead, in pixels. That at the start is half as long. */
const STUB = 10
/** If the route between two adjacent items is at least this long, a straight arrow across their gap replaces it. */
const NEIGHBOR_ROUTE_MAX = 120
const BEND_COST = 14
/** The cost of crossing one of the arrow's own ends, which is higher than that of any detour. */
const END_COST = 200

/** Right, down, left and up. */
const DIRECTIONS: readonly Point[] = [
  { x: 1, y: 0 },
  { x: 0, y: 1 },
  { x: -1, y: 0 },
  { x: 0, y: -1 },
]

/** A point on a rectangle's edge at which the arrow can start or end. */
interface Port {
  readonly point: Point
  /** The index of the direction that leads away from the rectangle. */
  readonly direction: number
  /** The cell at the outer end of the port's stub. */
  readonly cell: number
  readonly cost: number
}

/** The cost of crossing each cell of an area. */
class Grid {
  readonly size: number
  readonly columns: number
  readonly costs: Uint16Array
  readonly #area: Rect

  constructor(area: Rect, obstacles: readonly ArrowObstacle[]) {
    this.#area = area
    this.size = Math.max(CELL_SIZE_MIN, Math.sqrt((area.width * area.height) / CELLS_MAX))
    this.columns = Math.ceil(area.width / this.size) + 1
    const rows = Math.ceil(area.height / this.size) + 1
    this.costs = new Uint16Array(this.columns * rows).fill(1)
    for (const { x, y, width, height, cost } of obstacles) {
      const left = Math.max(0, Math.ceil((x - area.x) / this.size))
      const top = Math.max(0, Math.ceil((y - area.y) / this.size))
      const right = Math.min(this.columns - 1, (x + width - area.x) / this.size)
      const bottom = Math.min(rows - 1, (y + height - area.y) / this.size)
      for (let row = top; row <= bottom; row += 1) {
        for (let column = left; column <= right; column += 1) {
          this.costs[row * this.columns + column]! += cost
        }
      }
    }
  }

  /** Undefined if the point is outside the grid. */
  cellAt({ x, y }: Point): number | undefined {
    const column = Math.round((x - this.#area.x) / this.size)
    const cell = Math.round((y - this.#area.y) / this.size) * this.columns + column
    return column >= 0 && column < this.columns && this.costs[cell] ? cell : undefined
  }

  pointOf(cell: number): Point {
    return {
      x: this.#area.x + (cell % this.columns) * this.size,
      y: this.#area.y + Math.floor(cell / this.columns) * this.size,
    }
  }

  /** Returns the adjacent cell in a direction. Undefined at the edge of the grid. */
  neighbor(cell: number, direction: number): number | undefined {
    const { x, y } = DIRECTIONS[direction]!
    const column = (cell % this.columns) + x
    const next = cell + x + y * this.columns
    return column >= 0 && column < this.columns && this.costs[next] ? next : undefined
  }
}

/**
 * Returns the corners of a path of horizontal and vertical lines, from the edge of one rectangle to the
 * edge of another. The path stays inside `bounds`. Empty if there is no such path.
 */
export function routeArrow(
  from: Rect,
  to: Rect,
  obstacles: readonly ArrowObstacle[],
  bounds: Rect,
): readonly Point[] {
  const x = Math.max(bounds.x, Math.min(from.x, to.x) - DETOUR)
  const y = Math.max(bounds.y, Math.min(from.y, to.y) - DETOUR)
  const right = Math.max(from.x + from.width, to.x + to.width) + DETOUR
  const bottom = Math.max(from.y + from.height, to.y + to.height) + DETOUR
  const width = Math.min(right, bounds.x + bounds.width) - x
  const height = Math.min(bottom, bounds.y + bounds.height) - y
  if (width <= 0 || height <= 0) return []
  const ends = [from, to].map((rect) => ({ ...rect, cost: END_COST }))
  const grid = new Grid({ x, y, width, height }, [...obstacles, ...ends])
  const cells = search(grid, portsOf(from, STUB / 2, grid), portsOf(to, STUB, grid))
  const isShort = cells.length > 0 && cells.length * grid.size < NEIGHBOR_ROUTE_MAX
  return (!isShort && routeBetweenNeighbors(from, to)) || withoutStraightPoints(cells)
}

/**
 * Returns a short, straight arrow across the gap between two adjacent rectangles, which may begin and end
 * inside them. Undefined if they aren't adjacent.
 */
function routeBetweenNeighbors(from: Rect, to: Rect): readonly Point[] | undefined {
  // The intersection of both rectangles. Its width or height is negative along the axis of the gap.
  const x = Math.max(from.x, to.x)
  const y = Math.max(from.y, to.y)
  const width = Math.min(from.x + from.width, to.x + to.width) - x
  const height = Math.min(from.y + from.height, to.y + to.height) - y
  const gap = -Math.min(width, height)
  if (gap > 2 * STUB || Math.max(width, height) < STUB) return undefined
  const middle = centre({ x, y, width, height })
  const dx = width < height ? Math.sign(to.x - from.x) : 0
  const dy = width < height ? 0 : Math.sign(to.y - from.y)
  const half = Math.max(gap, STUB + 2) / 2
  return [-half, half].map((by) => ({ x: middle.x + dx * by, y: middle.y + dy * by }))
}

/** Returns three ports on each side of a rectangle. The one in the middle is the cheapest. */
function portsOf(rect: Rect, stubLength: number, grid: Grid): readonly Port[] {
  const middle = centre(rect)
  return DIRECTIONS.flatMap(({ x: dx, y: dy }, direction) =>
    [0, -0.3, 0.3].flatMap((offset) => {
      const edge = {
        x: middle.x + rect.width * (dx / 2 + dy * offset),
        y: middle.y + rect.height * (dy / 2 + dx * offset),
      }
      const stub = Math.max(stubLength, grid.size)
      const cellAt = (part: number) =>
        grid.cellAt({ x: edge.x + dx * stub * part, y: edge.y + dy * stub * part })
      const cell = cellAt(1)
      if (cell === undefined) return []
      const outer = grid.pointOf(cell)
      const point = dx === 0 ? { x: outer.x, y: edge.y } : { x: edge.x, y: outer.y }
      const cost =
        (offset === 0 ? 0 : BEND_COST) + (stub < STUB ? 0 : grid.costs[cellAt(0.6) ?? cell]!)
      return { point, direction, cell, cost }
    }),
  )
}

/** Dijkstra's algorithm with a bucket queue. A state is a cell and the direction in which it is entered. */
function search(grid: Grid, starts: readonly Port[], ends: readonly Port[]): readonly Point[] {
  const costs = new Uint32Array(grid.costs.length * 4).fill(0xffffffff)
  const previous = new Int32Array(costs.length)
  const buckets: number[][] = []
  const reach = (state: number, cost: number, from: number) => {
    if (cost >= costs[state]!) return
    costs[state] = cost
    previous[state] = from
    buckets[cost] ??= []
    buckets[cost].push(state)
  }
  // A negative predecessor is the one's complement of a start's index.
  for (const [index, { cell, direction, cost }] of starts.entries()) {
    reach(cell * 4 + direction, cost + grid.costs[cell]!, ~index)
  }
  const endAt = new Map(ends.map((end) => [end.cell, end]))
  let best: { readonly state: number; readonly end: Port; readonly cost: number } | undefined
  for (let cost = 0; cost < (best?.cost ?? buckets.length); cost += 1) {
    for (const state of buckets[cost] ?? []) {
      if (costs[state] !== cost) continue
      const cell = state >> 2
      const heading = state & 3
      const end = endAt.get(cell)
      if (end && heading !== end.direction) {
        const total = cost + end.cost + (heading === (end.direction + 2) % 4 ? 0 : BEND_COST)
        if (!best || total < best.cost) best = { state, end, cost: total }
      }
      for (let direction = 0; direction < 4; direction += 1) {
        const next = direction === (heading + 2) % 4 ? undefined : grid.neighbor(cell, direction)
        if (next === undefined) continue
        const bend = direction === heading ? 0 : BEND_COST
        reach(next * 4 + direction, cost + grid.costs[next]! + bend, state)
      }
    }
  }
  if (!best) return []
  const points = [best.end.point]
  let state = best.state
  for (; state >= 0; state = previous[state]!) points.push(grid.pointOf(state >> 2))
  return [...points, starts[~state]!.point].reverse()
}

function withoutStraightPoints(points: readonly Point[]): readonly Point[] {
  return points.filter((_, index) => {
    const before = points[index - 1]
    const after = points[index + 1]
    return !before || !after || (before.x !== after.x && before.y !== after.y)
  })
}
