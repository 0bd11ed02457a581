import './planes.css'
import { OctagonX } from 'lucide-react'
import type { Rect } from '../../base/rect'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { useStageContext } from '../stage-context'
import { type PlaneLabel, planeLabelsOf, trafficLabelRect } from './plane-labels'

/** The tinted areas behind the control plane and behind the traffic. Masters among the workers have none. */
export function Planes() {
  const { layout } = useStageContext()
  const { control, traffic } = useValue(planeLabelsOf(useSession()))
  return (
    <>
      {!layout.workerMasters && (
        <Plane id="control" label={control} labelRect={layout.controlLabel} />
      )}
      <Plane id="traffic" label={traffic} labelRect={trafficLabelRect(layout)} />
    </>
  )
}

const TWO_LINES_HEIGHT = 29

interface Props {
  readonly id: 'control' | 'traffic'
  readonly label: PlaneLabel
  readonly labelRect: Rect
}

function Plane({ id, label: { name, note, isDown, isAtRisk }, labelRect }: Props) {
  const { layout } = useStageContext()
  const hasTwoLines = labelRect.height / layout.magnification >= TWO_LINES_HEIGHT
  return (
    <div data-testid="plane" data-plane={id} data-down={isDown} data-at-risk={isAtRisk}>
      <Card rect={layout[id]}>
        <div className="plane" />
      </Card>
      <Card rect={labelRect} isMagnified>
        <p className={`plane-label ${hasTwoLines ? 'flex flex-col justify-center' : 'fitting'}`}>
          <b className="pointer-events-auto" data-noun={id === 'control' ? 'control plane' : id}>
            {isDown && <OctagonX size={14} aria-hidden />}
            {name}
          </b>
          <span>{note}</span>
        </p>
      </Card>
    </div>
  )
}
