// The styles that put an absolutely positioned element on a rectangle.
import type { CSSProperties } from 'react'
import type { Rect } from '../../base/rect'

export function positionOf({ x, y, width, height }: Rect): CSSProperties {
  return { left: x, top: y, width, height }
}

/** Positions an element with a transform, so that moving it causes no reflow. The content is enlarged by `scale`. */
export function placedAt({ x, y, width, height }: Rect, scale = 1): CSSProperties {
  const transform = `translate(${x}px, ${y}px) scale(${scale})`
  return { transform, width: width / scale, height: height / scale }
}
