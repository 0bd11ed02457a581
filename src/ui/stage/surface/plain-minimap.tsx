import { useEffect, useRef } from 'react'
import { type Palette, usePalette } from '../../base/theme/palette'
import { Minimap, minimapSize } from './minimap'
import type { SurfaceGeometry } from './surface-geometry'

/**
 * Minimap colors by subject id prefix. Wires and buttons get the background color, since they are
 * too small to see.
 */
const COLORS: readonly (readonly [prefix: string, color: keyof Palette])[] = [
  ['pod:', 'green'],
  ['wire:', 'stage'],
  ['button:', 'stage'],
]

/**
 * The minimap of the ownership and traffic arrangements, which paints each item as a plain
 * rectangle.
 */
export function PlainMinimap({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const palette = usePalette()
  const { width, height, zoom } = minimapSize(geometry)
  useEffect(() => {
    const ctx = canvas.current?.getContext('2d')
    if (!ctx) return
    const ratio = Math.min(2, devicePixelRatio || 1)
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
    ctx.fillStyle = palette.stage
    ctx.fillRect(0, 0, width, height)
    for (const [id, rect] of geometry.rects()) {
      const color = COLORS.find(([prefix]) => id.startsWith(prefix))?.[1] ?? 'lineStrong'
      if (color === 'stage') continue
      ctx.fillStyle = palette[color]
      const [itemWidth, itemHeight] = [
        Math.max(1, rect.width * zoom),
        Math.max(1, rect.height * zoom),
      ]
      ctx.fillRect(rect.x * zoom, rect.y * zoom, itemWidth, itemHeight)
    }
  }, [geometry, palette, width, height, zoom])
  const ratio = Math.min(2, devicePixelRatio || 1)
  return (
    <Minimap width={width} height={height} zoom={zoom}>
      <canvas
        ref={canvas}
        width={width * ratio}
        height={height * ratio}
        style={{ width, height }}
      />
    </Minimap>
  )
}
