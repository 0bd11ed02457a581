import './request-marks.css'
import { ViewportPortal } from '@xyflow/react'
import { TriangleAlert, X } from 'lucide-react'
import { useSession } from '../../session/owners/contexts'
import { uiStore } from '../../session/view/ui-state'
import { positionOf } from '../surface/placement'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { type FailureMark, placeFailureMarks } from './failure-marks'
import { useEdges, useFlows } from './flow-context'
import { RequestDots } from './request-dots'

interface Props {
  readonly geometry: SurfaceGeometry
}

export default function RequestMarks({ geometry }: Props) {
  const { id } = useSession()
  const flows = useFlows((all) => all)
  const selection = uiStore.use((state) => state.selection)
  const marks = placeFailureMarks(flows, useEdges(geometry), {
    stageWidth: geometry.width,
    cards: geometry.cards,
    selection,
  })
  const covered = marks.flatMap(({ cross, caption }) => (caption ? [cross, caption] : cross))
  return (
    <>
      <RequestDots key={id} geometry={geometry} covered={covered} />
      <ViewportPortal>
        {marks.map((mark) => (
          <Mark key={mark.edge} {...mark} />
        ))}
      </ViewportPortal>
    </>
  )
}

function Mark({ edge, word, isPartial, cross, text, caption }: FailureMark) {
  // If only some requests fail, a cross would wrongly suggest that none gets through.
  const Icon = isPartial ? TriangleAlert : X
  return (
    <>
      <span
        className="failure-cross"
        style={positionOf(cross)}
        data-testid="failure-mark"
        data-edge={edge}
        data-word={word}
        data-faint={isPartial || undefined}
      >
        <Icon size={11} strokeWidth={3} aria-hidden />
      </span>
      {caption && (
        <span className="failure-word" style={positionOf(caption)} data-partial={isPartial}>
          {text}
        </span>
      )}
    </>
  )
}
