import type { Rect } from '../../base/rect'
import { firstFitting } from '../../base/text-width'
import { roundedPath } from '../layout/polyline'
import { useStageContext } from '../stage-context'
import { CutMark } from '../wires/entrance-wire'

/** The distances from the cluster's outline to the cross that marks a stopped request, and from there to its text. */
const [ABOVE_EDGE, TEXT_GAP] = [4, 12]

/** Draws the user's request to a cluster-internal address, as a wire that ends in a cross at the cluster's outline. */
export default function StopMark({
  you,
  address,
}: {
  readonly you: Rect
  readonly address: string
}) {
  const { edge, apiEndpoint, width, height } = useStageContext().layout
  const start = { x: you.x + TEXT_GAP, y: you.y + you.height }
  const end = { ...start, y: edge!.y + ABOVE_EDGE }
  const room = (apiEndpoint?.x ?? width) - end.x - TEXT_GAP
  const text = firstFitting([`no route to ${address}`, 'no route'], room)
  return (
    <svg className="placed wires fault-wires" width={width} height={height} data-testid="edge-stop">
      <title>{`The request to ${address} stopped at the cluster's edge`}</title>
      <path className="wire wire-cut" d={roundedPath([start, end])} />
      <CutMark {...end} />
      <text className="wire-label edge-stop-text" x={end.x + TEXT_GAP} y={end.y + ABOVE_EDGE}>
        {text}
      </text>
    </svg>
  )
}
