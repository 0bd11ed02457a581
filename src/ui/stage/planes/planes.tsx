import './planes.css'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { useStageContext } from '../stage-context'
import { NO_QUORUM, planeLabelsOf } from './plane-labels'

/** A label of this height has its note below its name. */
const TWO_LINES_HEIGHT = 32
/** From this height, the label shows “Control plane” above “No quorum”. */
const THREE_LINES_HEIGHT = 72

/** Draws the cluster's outline, the control plane's tinted area inside it, and their labels. */
export function Planes() {
  const { layout } = useStageContext()
  const { control, trafficNote } = useValue(planeLabelsOf(useSession()))
  const { edge, controlLabel, trafficLabel, wantsLabel, rows, magnification } = layout
  const height = controlLabel.height / magnification
  const isOneLine = height < TWO_LINES_HEIGHT
  return (
    <>
      <Card rect={edge} isMagnified>
        <div className="cluster-shape" data-testid="cluster-edge" />
      </Card>
      {layout.control.height > 0 && (
        <div
          data-testid="plane"
          data-plane="control"
          data-down={control.isDown}
          data-at-risk={control.isAtRisk}
        >
          <Card rect={layout.control} isMagnified>
            <div className="plane" data-partial={layout.control.width < edge!.width || undefined} />
          </Card>
          {controlLabel.height > 0 && (
            <Card rect={controlLabel} isMagnified>
              <p className={`plane-label ${isOneLine ? 'fitting' : ''}`}>
                {control.name === NO_QUORUM && height >= THREE_LINES_HEIGHT && (
                  <span className="text-[13px] font-semibold">Control plane </span>
                )}
                <b data-noun="control plane">{control.name}</b> <span>{control.note}</span>
              </p>
            </Card>
          )}
        </div>
      )}
      <Card rect={wantsLabel} isMagnified>
        <p className="column-heading">You want</p>
      </Card>
      <Card rect={trafficLabel} isMagnified>
        <p
          className={`traffic-label ${rows ? '' : 'fitting'}`}
          data-testid="plane"
          data-plane="traffic"
        >
          {trafficNote ? (
            <b className="state-words" data-noun="traffic" data-tone={trafficNote.tone}>
              {trafficNote.text}
            </b>
          ) : rows ? (
            rows.all.some(({ cards }) => cards[0]) && (
              <span className="column-heading">Services</span>
            )
          ) : (
            <span data-noun="cluster">Cluster</span>
          )}
        </p>
      </Card>
    </>
  )
}
