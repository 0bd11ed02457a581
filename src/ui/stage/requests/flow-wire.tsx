import './flow-wire.css'
import { type SVGProps, useMemo } from 'react'
import { roundedPath } from '../layout/polyline'
import type { StageEdge } from '../surface/surface-geometry'
import { useFlows } from './flow-context'
import { type EdgeFlow, failsLater, isBroken, perSecondText } from './flows'

interface Props extends SVGProps<SVGGElement> {
  readonly edge: StageEdge
}

/**
 * A wire that can carry requests, as an SVG group that receives the other props. `RequestLayer`
 * draws its dots and failure marks, so that no card or wire covers them.
 */
export function FlowWire({ edge, className = '', children, ...rest }: Props) {
  const { id, points, hue, labelAt } = edge
  const flow = useFlows((flows) => flows[id])
  const path = useMemo(() => roundedPath(points), [points])
  return (
    <g
      {...rest}
      className={`flow-wire ${className}`}
      data-edge={id}
      data-hue={hue}
      data-flow={flow ? (isBroken(flow) ? 'failing' : 'active') : 'idle'}
      data-upstream={(flow && failsLater(flow)) || undefined}
      data-slow={flow?.isSlow}
      data-rate={hundredths(flow?.perSecond)}
      data-failed={hundredths(flow?.failedPerSecond)}
    >
      <path
        d={path}
        className="flow-line"
        strokeWidth={strokeWidthOf(flow) * (flow && edge.crowded ? CROWDED_WIDTH_SHARE : 1)}
      />
      {flow && labelAt && !flow.failure && (
        <text {...labelAt} className="wire-label flow-rate">
          {flow.isSlow ? 'slow' : perSecondText(flow.perSecond)}
        </text>
      )}
      {children}
    </g>
  )
}

const hundredths = (value = 0) => Math.round(value * 100) / 100

const IDLE_WIDTH = 1.5
const WIDTH_MAX = 3
const CROWDED_WIDTH_SHARE = 0.75

/** The width grows in steps of half a pixel, so that a fluctuating rate rarely repaints the wire. */
function strokeWidthOf(flow: EdgeFlow | undefined): number {
  if (!flow) return IDLE_WIDTH
  return Math.min(WIDTH_MAX, 2 + Math.floor(Math.log10(1 + flow.perSecond)) / 2)
}
