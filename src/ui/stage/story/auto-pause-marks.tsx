import './story-marks.css'
import { useLayoutEffect, useRef, useState } from 'react'
import type { AutoPause } from '#engine/lab/explanations/auto'
import type { Place } from '#engine/lab/explanations/story'
import { inflate, overlaps, type Point, type Rect } from '../../base/rect'
import { useSession } from '../../session/owners/contexts'
import { roundedPath } from '../layout/polyline'
import { positionOf } from '../surface/placement'
import { type SurfaceGeometry, subjectId } from '../surface/surface-geometry'
import { fillRule, GAP, OVERHANG, useMarksFrame } from './marks-frame'
import { type StageMeasure, TEXT_COST } from './measure'
import { placeLabel } from './place-label'
import { placeSubjects } from './place-subjects'
import { type ArrowObstacle, routeArrow } from './route'

/** When to measure the stage after an auto-pause begins. The objects that it is about are drawn a moment later. */
const MEASURE_DELAYS_MS = [60, 320]
const TOKENS_MAX = 3

interface Located {
  readonly id: string
  readonly rect: Rect
}

interface Marks {
  readonly actors: readonly Located[]
  readonly targets: readonly Located[]
  readonly paths: readonly string[]
  readonly label: Point
}

/** During an auto-pause, outlines and labels the acting components and their targets, and moves dots between them. */
export default function AutoPauseMarks({
  autoPause,
  geometry,
}: {
  readonly autoPause: AutoPause
  readonly geometry: SurfaceGeometry
}) {
  const { cluster } = useSession()
  const { frame, measure, isOverview } = useMarksFrame(geometry)
  const label = useRef<HTMLDivElement>(null)
  const [marks, setMarks] = useState<Marks>()
  useLayoutEffect(() => {
    let lastInput = ''
    let previous: Point | undefined
    const update = () => {
      const stage = measure()
      if (!stage || !label.current) return
      const locate = (place: Place): Located[] => {
        const subjects = [...placeSubjects(place, cluster)]
        // A ReplicaSet's new pods first appear on its Deployment's card, so point at that card.
        if (isSocket(autoPause, place) && subjects.length > 1) subjects.shift()
        const found = stage.locate(
          subjects.filter(({ kind }) => !isOverview || kind !== 'component'),
        )
        return found ? [{ id: subjectId(found.subject), rect: inflate(found.rect, GAP) }] : []
      }
      const actors = distinct(autoPause.actors.flatMap(locate))
      const targets = distinct([...actors, ...autoPause.targets.flatMap(locate)]).slice(
        actors.length,
      )
      const stops = autoPause.routes
        .slice(0, TOKENS_MAX)
        .map((route) => distinct(route.flatMap(locate)))
      const obstacles = isOverview ? stage.paintedObstacles() : stage.obstacles()
      const input = JSON.stringify([actors, targets, stops, obstacles])
      if (input === lastInput) return
      lastInput = input
      const size = { width: label.current.offsetWidth, height: label.current.offsetHeight }
      const anchors = (actors.length > 0 ? actors : targets).map(({ rect }) => rect)
      const position = placeLabel(size, {
        anchors,
        obstacles,
        bounds: stage.visible,
        previous,
        laneY: stage.laneY,
      })
      previous = position
      const avoided = [...obstacles, { ...position, ...size, cost: TEXT_COST }]
      const paths = [...new Set(stops.map((route) => pathThrough(route, avoided, stage)))]
      setMarks({ actors, targets, paths: paths.filter(Boolean), label: position })
    }
    const timers = MEASURE_DELAYS_MS.map((delay) => setTimeout(update, delay))
    return () => timers.forEach(clearTimeout)
  }, [autoPause, cluster, measure, isOverview])
  return (
    <div className="stage-layer" aria-hidden>
      <div {...frame}>
        {marks?.targets
          .filter(({ id }) => !id.startsWith('machine:'))
          .map(({ id, rect }) => (
            <div key={id} className="placed stage-mark beat-target" style={positionOf(rect)} />
          ))}
        {marks?.actors.map(({ id, rect }) => (
          <div
            key={id}
            className="placed stage-mark story-actor"
            style={positionOf(rect)}
            data-actor={id}
          >
            <style>{fillRule(id)}</style>
          </div>
        ))}
        <svg className="stage-path" aria-hidden>
          {marks?.paths.map((path) => (
            <g key={path}>
              <path className="story-arrow-halo" d={path} />
              <path className="beat-trail" d={path} />
            </g>
          ))}
        </svg>
        {marks?.paths.map((path, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a token travels on if its path is corrected
          <i key={index} className="beat-token" style={{ offsetPath: `path("${path}")` }} />
        ))}
        <div
          ref={label}
          className="beat-label"
          data-testid="beat-label"
          style={marks ? { left: marks.label.x, top: marks.label.y } : { visibility: 'hidden' }}
        >
          <b>{autoPause.actor}</b> {autoPause.text}
        </div>
      </div>
    </div>
  )
}

const isSocket = ({ source }: AutoPause, place: Place): boolean =>
  source?.field === 'replicas' && place.type === 'object' && place.object.kind === 'ReplicaSet'

function distinct(items: readonly Located[]): readonly Located[] {
  return items.filter(({ id }, index) => items.findIndex((other) => other.id === id) === index)
}

/** Returns an SVG path from the first stop to the last. Empty if no two stops are apart. */
function pathThrough(
  stops: readonly Located[],
  obstacles: readonly ArrowObstacle[],
  stage: StageMeasure,
): string {
  const bounds = inflate(stage.extent, OVERHANG)
  const legs = stops.slice(1).map(({ rect }, index) => {
    const from = stops[index]!.rect
    return overlaps(inflate(from, -GAP), rect) ? [] : routeArrow(from, rect, obstacles, bounds)
  })
  return legs.flatMap((leg) => (leg.length > 1 ? roundedPath(leg) : [])).join(' ')
}
