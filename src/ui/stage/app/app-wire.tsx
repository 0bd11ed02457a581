import type { Edge, EdgeProps } from '@xyflow/react'
import type { Point } from '../../base/rect'
import { objectAttribute } from '../../kinds/graph/graph'
import { relationSubject } from '../../kinds/graph/relation-subject'
import { sameSubject } from '../../session/subject'
import { uiStore } from '../../session/view/ui-state'
import { pointAt, roundedPath } from '../layout/polyline'
import { FlowWire } from '../requests/flow-wire'
import type { StageEdge } from '../surface/surface-geometry'
import { WireHit } from '../surface/wire'
import type { AppLink } from './app-map'
import { carriesRequests } from './layout/map'
import { ruleAttributes, useRulePart } from './rule/rule-state'

export type WireEdge = Edge<{ link: AppLink; wire: StageEdge; noteAt: Point | undefined }>

const DASHED_RELATIONS: readonly unknown[] = ['scales', 'protects', 'isolates']

const isGuess = ({ edge }: AppLink) => edge?.call && edge.call.source.type !== 'annotation'

export function linkAttributes({ source, target, edge }: AppLink) {
  return {
    'data-testid': 'app-wire',
    'data-from': source ? objectAttribute(source) : 'Visitors',
    'data-to': objectAttribute(target),
    'data-broken': edge?.problem && true,
  }
}

export function linkText(link: AppLink): string {
  const { source, target, edge } = link
  const to = `${target.kind} ${target.name}`
  if (!source) return `Visitors reach ${to}`
  const verb = edge?.relation === 'routes' ? 'routes to' : (edge?.relation ?? 'owns')
  return [
    `${source.kind} ${source.name} ${verb} ${to}`,
    edge?.host && `as ${edge.host}`,
    edge?.label,
    edge?.problem?.brief,
  ]
    .filter(Boolean)
    .join(', ')
}

/** Draws a relation between two objects: as a wire if requests can pass along it, or else as a thin line. */
export function AppWire({ data }: EdgeProps<WireEdge>) {
  const { link, wire, noteAt } = data!
  const { source, target, edge } = link
  const ends = wire.crowded?.ends ?? [source?.subject, target.subject]
  const isLit = uiStore.use(({ selection }) =>
    ends.some((end) => end && sameSubject(selection, end)),
  )
  const rulePart = useRulePart(link.id)
  const title = [linkText(link), rulePart?.label].filter(Boolean).join(': ')
  const isLive = ['live', 'external'].includes(target.presence) && !edge?.isDraft && !edge?.problem
  const path = roundedPath(wire.points)
  const marks = (
    <>
      {edge?.call?.isOptional && <Ring points={wire.points} />}
      {carriesRequests(link) && <Arrowhead points={wire.points} />}
    </>
  )
  return (
    <g
      {...linkAttributes(link)}
      {...ruleAttributes(rulePart)}
      className="app-wire"
      data-guess={isGuess(link) || undefined}
      data-compact={wire.crowded && true}
      data-lit={isLit || undefined}
    >
      {rulePart?.isMarked && <path d={path} className="app-wire-mark" />}
      <WireHit path={path} subject={relationSubject(link)} title={title} />
      {isLive && carriesRequests(link) ? (
        <FlowWire edge={wire}>{marks}</FlowWire>
      ) : (
        <g className="app-line">
          <path
            d={path}
            data-dashed={!isLive || DASHED_RELATIONS.includes(edge?.relation) || undefined}
          />
          {marks}
        </g>
      )}
      {noteAt && !rulePart?.label && (
        <text {...noteAt} className="wire-label app-note">
          {link.note}
        </text>
      )}
    </g>
  )
}

/** A small circle on a wire, which shows that the call is optional. */
function Ring({ points }: Pick<StageEdge, 'points'>) {
  const { x, y } = pointAt(points, 0.7)
  return <circle className="app-ring" cx={x} cy={y} r={4} />
}

function Arrowhead({ points }: Pick<StageEdge, 'points'>) {
  const [from, { x, y }] = [points.at(-2)!, points.at(-1)!]
  const degrees = (Math.atan2(y - from.y, x - from.x) * 180) / Math.PI
  const transform = `translate(${x} ${y}) rotate(${degrees})`
  return <path className="app-arrowhead" d="M-1,0L-7,-3.5V3.5Z" transform={transform} />
}
