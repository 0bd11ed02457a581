import { useReactFlow, useShallow, useViewportStore } from '@xyflow/react'
import { type PointerEvent, useEffect, useEffectEvent, useRef } from 'react'
import { usePalette } from '../../session/view/palette'
import { placedAt } from '../surface/placement'
import { visibleRect } from '../surface/viewport'
import { OverviewCanvas } from './overview-canvas'
import type { OverviewScene } from './overview-scene'
import { type CanvasView, toScreen } from './paint-target'
import { useOverviewScene } from './use-overview-scene'

const WIDTH_MAX = 190
const HEIGHT_MAX = 240
const REPAINT_DELAY_MS = 300

/**
 * The overview painted at a small size, with a frame around the visible part. Clicking or dragging
 * pans the stage there.
 */
export default function OverviewMinimap() {
  const scene = useOverviewScene()
  const { layout } = scene
  /** Minimap pixels per stage pixel. */
  const zoom = Math.min(WIDTH_MAX / layout.width, HEIGHT_MAX / layout.height)
  const [width, height] = [Math.round(layout.width * zoom), Math.round(layout.height * zoom)]
  const canvas = useMinimapCanvas(scene, { x: 0, y: 0, zoom, width, height })
  const { setCenter, getZoom } = useReactFlow()
  const panToPointer = ({ buttons, currentTarget, clientX, clientY }: PointerEvent) => {
    if (buttons === 0) return
    const { left, top } = currentTarget.getBoundingClientRect()
    void setCenter((clientX - left) / zoom, (clientY - top) / zoom, { zoom: getZoom() })
  }
  return (
    <div
      className="floating stage-minimap"
      data-testid="minimap"
      style={{ width, height }}
      onPointerDown={panToPointer}
      onPointerMove={panToPointer}
      aria-hidden
    >
      <canvas ref={canvas} width={width} height={height} />
      <VisiblePart zoom={zoom} />
    </div>
  )
}

/** Paints the scene at most once in `REPAINT_DELAY_MS`, on the canvas that gets the returned ref. */
function useMinimapCanvas(scene: OverviewScene, view: CanvasView) {
  const palette = usePalette()
  const canvas = useRef<HTMLCanvasElement>(null)
  const paint = useEffectEvent((overview: OverviewCanvas) => {
    const isSame = overview.view?.zoom === view.zoom && overview.view.height === view.height
    if (!isSame || overview.palette !== palette) overview.paint(scene, palette, view)
    else if (overview.scene !== scene) overview.update(scene)
  })
  useEffect(() => {
    const overview = new OverviewCanvas(canvas.current!)
    const timer = setInterval(() => paint(overview), REPAINT_DELAY_MS)
    return () => clearInterval(timer)
  }, [])
  return canvas
}

function VisiblePart({ zoom }: { readonly zoom: number }) {
  const rect = useViewportStore(useShallow(visibleRect))
  return (
    <div
      className="placed stage-mark minimap-seen"
      style={placedAt(toScreen({ x: 0, y: 0, zoom }, rect))}
    />
  )
}
