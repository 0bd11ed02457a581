// Applies computed rectangles as a CSS grid, so that an element moves without being mounted again.

import type { CSSProperties } from 'react'
import type { Rect } from '../rect'

export interface Grid {
  /** The container's `grid-template`. */
  readonly template: string
  /** The rectangle's edges must be among those that the grid was made of. */
  areaOf(rect: Rect): string
  /** An element's props, with a border towards its neighbors above and on the right. */
  cell(rect: Rect | undefined): { readonly hidden: boolean; readonly style?: CSSProperties }
}

export function gridOf(rects: readonly (Rect | undefined)[]): Grid {
  const lines = (edgesOf: (rect: Rect) => number[]) =>
    [...new Set(rects.flatMap((rect) => (rect ? edgesOf(rect) : [])))].sort((a, b) => a - b)
  const xs = lines(({ x, width }) => [x, x + width])
  const ys = lines(({ y, height }) => [y, y + height])
  // The last track takes the fraction of a pixel that the rectangles leave.
  const tracks = (all: number[]) =>
    [...all.slice(1, -1).map((line, index) => `${line - all[index]!}px`), 'minmax(0, 1fr)'].join(
      ' ',
    )
  const areaOf = ({ x, y, width, height }: Rect) =>
    [ys.indexOf(y), xs.indexOf(x), ys.indexOf(y + height), xs.indexOf(x + width)]
      .map((index) => index + 1)
      .join(' / ')
  return {
    template: `${tracks(ys)} / ${tracks(xs)}`,
    areaOf,
    cell: (rect) => ({
      hidden: !rect,
      style: rect && {
        gridArea: areaOf(rect),
        borderTopWidth: Number(rect.y > 0),
        borderRightWidth: Number(rect.x + rect.width !== xs.at(-1)),
      },
    }),
  }
}
