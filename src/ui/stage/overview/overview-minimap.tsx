import { useReactFlow, useStoreApi } from '@xyflow/react'
import { type PointerEvent, type ReactNode, useEffect, useRef } from 'react'
import { usePalette } from '../../session/view/palette'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { OverviewCanvas } from './overview-canvas'
import { useOverviewScene } from './use-overview-scene'

const WIDTH_MAX = 190
const HEIGHT_MAX = 240
/**
 * The minimap's viewport frame is redrawn at its exact size once the viewport has been idle this
 * long.
 */
const IDLE_MS = 140
const REPAINT_DELAY_MS = 300

/** The minimap of the machines arrangement: the overview painted at a small size. */
export default function OverviewMinimap() {
  const scene = useOverviewScene()
  const palette = usePalette()
  const canvas = useRef<HTMLCanvasElement>(null)
  const { width, height, zoom } = minimapSize(scene.layout)
  const overviewRef = useRef<OverviewCanvas>(undefined)
  const paint = useRef(() => {})
  const pending = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => {
    paint.current = () => {
      pending.current = undefined
      const element = canvas.current
      if (!element) return
      overviewRef.current ??= new OverviewCanvas(element)
      const overview = overviewRef.current
      const isSame = overview.view?.zoom === zoom && overview.view.height === height
      if (isSame && overview.palette === palette) overview.update(scene)
      else overview.paint(scene, palette, { x: 0, y: 0, zoom, width, height })
    }
    pending.current ??= setTimeout(() => paint.current(), REPAINT_DELAY_MS)
  }, [scene, zoom, width, height, palette])
  useEffect(() => () => clearTimeout(pending.current), [])
  return (
    <Minimap width={width} height={height} zoom={zoom}>
      <canvas ref={canvas} width={width} height={height} />
    </Minimap>
  )
}

interface MinimapSize {
  readonly width: number
  readonly height: number
  /** Minimap pixels per stage pixel. */
  readonly zoom: number
}

function minimapSize({ width, height }: Pick<SurfaceGeometry, 'width' | 'height'>): MinimapSize {
  const zoom = Math.min(WIDTH_MAX / width, HEIGHT_MAX / height)
  return { width: Math.round(width * zoom), height: Math.round(height * zoom), zoom }
}

interface Props extends MinimapSize {
  /** The scaled-down picture of the stage that the minimap shows. */
  readonly children: ReactNode
}

/**
 * Shows a small image of the whole stage, with a frame around the visible part. Clicking or
 * dragging pans the stage there.
 */
function Minimap({ width, height, zoom, children }: Props) {
  const store = useStoreApi()
  const { setViewport, getViewport } = useReactFlow()
  const viewportFrame = useRef<HTMLDivElement>(null)
  useEffect(
    () =>
      viewportFrame.current
        ? syncViewportFrame(viewportFrame.current.style, store, zoom)
        : undefined,
    [store, zoom],
  )
  const panToPointer = (event: PointerEvent<HTMLElement>) => {
    if (event.buttons === 0) return
    const box = event.currentTarget.getBoundingClientRect()
    const { width: viewWidth, height: viewHeight } = store.getState()
    const scale = getViewport().zoom
    const x = viewWidth / 2 - ((event.clientX - box.left) / zoom) * scale
    const y = viewHeight / 2 - ((event.clientY - box.top) / zoom) * scale
    void setViewport({ x, y, zoom: scale })
  }
  return (
    <div
      className="minimap"
      data-testid="minimap"
      style={{ width, height }}
      onPointerDown={panToPointer}
      onPointerMove={panToPointer}
      aria-hidden
    >
      {children}
      <div ref={viewportFrame} className="minimap-seen" />
    </div>
  )
}

/**
 * Keeps the minimap's frame in sync with the viewport. During a zoom the frame is only scaled with
 * a transform, which triggers no page layout.
 */
function syncViewportFrame(
  frame: CSSStyleDeclaration,
  store: ReturnType<typeof useStoreApi>,
  zoom: number,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let drawnWidth = 0
  const sync = () => {
    const { transform, width, height } = store.getState()
    const ratio = zoom / transform[2]
    const stretch = drawnWidth === 0 ? 1 : (width * ratio) / drawnWidth
    const translation = `translate(${-transform[0] * ratio}px, ${-transform[1] * ratio}px)`
    frame.transform = `${translation} scale(${stretch})`
    if (stretch === 1 && drawnWidth !== 0) return
    clearTimeout(timer)
    timer = setTimeout(
      () => {
        drawnWidth = width * ratio
        frame.width = `${drawnWidth}px`
        frame.height = `${height * ratio}px`
        frame.transform = translation
      },
      drawnWidth === 0 ? 0 : IDLE_MS,
    )
  }
  sync()
  const unsubscribe = store.subscribe(sync)
  return () => {
    unsubscribe()
    clearTimeout(timer)
  }
}
