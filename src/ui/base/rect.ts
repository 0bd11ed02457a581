/** A rectangle in stage pixels at zoom 1. x grows to the right and y downward. */
export interface Rect {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface Point {
  readonly x: number
  readonly y: number
}

export function centre(rect: Rect): Point {
  return { x: rect.x + rect.width / 2, y: rect.y + rect.height / 2 }
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

export function contains(rect: Rect | undefined, x: number, y: number): boolean {
  if (!rect) return false
  return x >= rect.x && x < rect.x + rect.width && y >= rect.y && y < rect.y + rect.height
}

export function inflate({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by }
}

export function cutBottom(rect: Rect, height: number): [top: Rect, bottom: Rect] {
  const top = { ...rect, height: Math.round(rect.height - height) }
  return [top, { ...rect, y: rect.y + top.height, height: rect.height - top.height }]
}

export function cutLeft(rect: Rect, width: number): [left: Rect, right: Rect] {
  const left = { ...rect, width: Math.round(width) }
  return [left, { ...rect, x: rect.x + left.width, width: rect.width - left.width }]
}

/** Returns the bounding box of the points. */
export function boundsOf(points: readonly Point[]): Rect {
  const xs = points.map((point) => point.x)
  const ys = points.map((point) => point.y)
  const x = Math.min(...xs)
  const y = Math.min(...ys)
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y }
}
