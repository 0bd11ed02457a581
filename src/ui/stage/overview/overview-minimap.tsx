import { useEffect, useRef } from 'react'
import { usePalette } from '../../base/theme/palette'
import { Minimap, minimapSize } from '../surface/minimap'
import { OverviewCanvas } from './overview-canvas'
import { useOverviewScene } from './use-overview-scene'

const REPAINT_DELAY_MS = 300

/** The minimap of the machines arrangement: the overview painted at a small size. */
export function OverviewMinimap() {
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
