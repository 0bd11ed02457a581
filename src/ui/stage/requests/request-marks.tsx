import './request-marks.css'
import { useStoreApi, ViewportPortal } from '@xyflow/react'
import { X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import type { Rect } from '../../base/rect'
import { usePalette } from '../../base/theme/palette'
import { useSession } from '../../session/session'
import { hidesExplanations, useSpoilers } from '../../session/spoilers'
import { useUi } from '../../session/ui-state'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { DotRenderer, type DotScene } from './dot-renderer'
import { type FailureMark, placeFailureMarks } from './failure-marks'
import { useEdges, useFlows } from './flow-context'

interface Props {
  readonly geometry: SurfaceGeometry
}

export default function RequestMarks({ geometry }: Props) {
  const flows = useFlows((all) => all)
  const selection = useUi((state) => state.selection)
  const marks = placeFailureMarks(flows, useEdges(geometry), {
    stageWidth: geometry.width,
    selection,
  })
  const covered = marks.flatMap(({ cross, caption }) => (caption ? [cross, caption] : cross))
  return (
    <>
      <DotCanvas geometry={geometry} covered={covered} />
      <ViewportPortal>
        {marks.map((mark) => (
          <Mark key={mark.edge} {...mark} />
        ))}
      </ViewportPortal>
    </>
  )
}

function DotCanvas({ geometry, covered }: Pick<DotScene, 'geometry' | 'covered'>) {
  const { lab } = useSession()
  const store = useStoreApi()
  const palette = usePalette()
  const hidesCause = useSpoilers(hidesExplanations)
  const canvas = useRef<HTMLCanvasElement>(null)
  const scene = useRef<DotScene>(undefined)
  const rendererRef = useRef<DotRenderer>(undefined)
  useEffect(() => {
    scene.current = { geometry, palette, hidesCause, covered }
    rendererRef.current?.redraw()
  })
  useEffect(() => {
    const deps = { canvas: canvas.current!, view: store.getState, scene: () => scene.current! }
    const renderer = new DotRenderer(deps, lab.get()!)
    rendererRef.current = renderer
    const unsubscribeLab = lab.subscribe(() => renderer.update(lab.get()!))
    const unsubscribeViewport = store.subscribe(() => renderer.redraw())
    return () => {
      unsubscribeLab()
      unsubscribeViewport()
      renderer.stop()
    }
  }, [lab, store])
  return <canvas ref={canvas} className="request-dots" aria-hidden />
}

const styleOf = ({ x, y, width, height }: Rect) => ({ left: x, top: y, width, height })

function Mark({ edge, word, isPartial, isFaint, cross, text, caption }: FailureMark) {
  return (
    <>
      <span
        className="failure-cross"
        style={styleOf(cross)}
        data-testid="failure-mark"
        data-edge={edge}
        data-word={word}
        data-faint={isFaint || undefined}
      >
        <X size={11} strokeWidth={3.5} aria-hidden />
      </span>
      {caption && (
        <span className="failure-word" style={styleOf(caption)} data-partial={isPartial}>
          {text}
        </span>
      )}
    </>
  )
}
