import type { Edge, EdgeProps } from '@xyflow/react'
import type { Point } from '../../base/rect'
import { objectAttribute } from '../../kinds/graph/graph'
import { relationSubject } from '../../kinds/graph/relation-subject'
import { sameSubject, useUi } from '../../session/ui-state'
import { roundedPath } from '../layout/wires'
import { FlowWire } from '../requests/flow-wire'
import type { StageEdge } from '../surface/surface-geometry'
import { WireHit } from '../surface/wire'
import type { AppLink } from './app-map'
import { carriesRequests } from './layout/map'

export type WireEdge = Edge<{ link: AppLink; wire: StageEdge; noteAt: Point | undefined }>

const DASHED_RELATIONS: readonly unknown[] = ['scales', 'protects', 'isolates']

export function linkAttributes({ source, target, edge }: AppLink) {
  return {
    'data-testid': 'app-wire',
    'data-from': source ? objectAttribute(source) : 'Visitors',
    'data-to': objectAttribute(target),
    'data-broken': edge?.problem && true,
  }
}

export function linkText({ source, target, edge }: AppLink): string {
  const to = `${target.kind} ${target.name}`
  if (!source) return `Visitors reach ${to}`
  const verb = edge?.relation === 'routes' ? 'routes to' : (edge?.relation ?? 'owns')
  return [`${source.kind} ${source.name} ${verb} ${to}`, edge?.label, edge?.problem?.brief]
    .filter(Boolean)
    .join(', ')
}

/** A relation: a wire if requests can pass it, or else a thin line. */
export function AppWire({ data }: EdgeProps<WireEdge>) {
  const { link, wire, noteAt } = data!
  const { source, target, edge } = link
  const isLit = useUi(({ selection }) =>
    [source, target].some((end) => end && sameSubject(selection, end.subject)),
  )
  const isLive = target.presence === 'live' && !edge?.isDraft && !edge?.problem
  const path = roundedPath(wire.points)
  return (
    <g {...linkAttributes(link)}>
      <WireHit path={path} subject={relationSubject(link)} title={linkText(link)} />
      {isLive && carriesRequests(link) ? (
        <FlowWire edge={wire} />
      ) : (
        <path
          d={path}
          className="app-line"
          data-dashed={!isLive || DASHED_RELATIONS.includes(edge?.relation) || undefined}
          data-draft={edge?.isDraft || undefined}
          data-lit={isLit || undefined}
        />
      )}
      {noteAt && (
        <text {...noteAt} className="app-note">
          {link.note}
        </text>
      )}
    </g>
  )
}
