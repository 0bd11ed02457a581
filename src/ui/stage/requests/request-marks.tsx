import './request-marks.css'
import { useStoreApi, ViewportPortal } from '@xyflow/react'
import { X } from 'lucide-react'
import { Fragment, useEffect, useRef } from 'react'
import { overlaps, type Point, type Rect } from '../../base/rect'
import { widthOf } from '../../base/text-width'
import { usePalette } from '../../base/theme/palette'
import { useSession } from '../../session/session'
import { hidesExplanations, useSpoilers } from '../../session/spoilers'
import { DEFAULT_TEXT_SIZE } from '../layout/sizes'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { DotRenderer, type DotScene } from './dot-renderer'
import { useEdges, useFlows } from './flow-context'
import { isMostlyFailing } from './flows'

interface Props {
  readonly geometry: SurfaceGeometry
}

export default function RequestMarks({ geometry }: Props) {
  return (
    <>
      <DotCanvas geometry={geometry} />
      <ViewportPortal>
        <FailureMarks geometry={geometry} />
      </ViewportPortal>
    </>
  )
}

function DotCanvas({ geometry }: Props) {
  const { lab } = useSession()
  const store = useStoreApi()
  const palette = usePalette()
  const hidesCause = useSpoilers(hidesExplanations)
  const canvas = useRef<HTMLCanvasElement>(null)
  const scene = useRef<DotScene>(undefined)
  const rendererRef = useRef<DotRenderer>(undefined)
  useEffect(() => {
    scene.current = { geometry, palette, hidesCause }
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

const CROSS_OFFSET = 3
const WORD_HEIGHT = 16
const WORD_PADDING = 6

/** Returns a point just before a wire's end, where a cross covers none of the card's text. */
function beforeEnd(points: readonly Point[]): Point {
  const [from, end] = [points.at(-2)!, points.at(-1)!]
  const angle = Math.atan2(end.y - from.y, end.x - from.x)
  return { x: end.x - CROSS_OFFSET * Math.cos(angle), y: end.y - CROSS_OFFSET * Math.sin(angle) }
}

/** Draws a cross where requests fail, and a word unless it would cover an earlier one. */
function FailureMarks({ geometry }: Props) {
  const flows = useFlows((all) => all)
  const edges = useEdges(geometry)
  const words: Rect[] = []
  return Object.entries(flows)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, flow]) => {
      const { failure } = flow
      const edge = edges?.get(id)
      if (!failure || !edge) return null
      const end = beforeEnd(edge.points)
      const cross = { start: edge.points[0]!, fence: edge.deniedAt ?? end, end }[failure.at]
      const width = widthOf(failure.word, 600) * DEFAULT_TEXT_SIZE + 2 * WORD_PADDING
      const { x, y } = edge.failureAt ?? edge.labelAt ?? { x: cross.x - width / 2 - 9, y: cross.y }
      const word = { x: x - width / 2, y, width, height: WORD_HEIGHT }
      const hasRoom = !words.some((other) => overlaps(other, word))
      if (hasRoom) words.push(word)
      return (
        <Fragment key={id}>
          <span
            className="failure-cross"
            style={{ left: cross.x, top: cross.y }}
            data-testid="failure-mark"
            data-edge={id}
            data-word={failure.word}
          >
            <X size={11} strokeWidth={3.5} aria-hidden />
          </span>
          {hasRoom && (
            <span
              className="failure-word"
              data-partial={!isMostlyFailing(flow)}
              style={{ left: x, top: y }}
            >
              {failure.word}
            </span>
          )}
        </Fragment>
      )
    })
}
