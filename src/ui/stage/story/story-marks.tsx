import './story-marks.css'
import { useEffect, useRef, useState } from 'react'
import type { Place } from '#engine/lab/explanations/story'
import { centre, contains, inflate, overlaps, type Point, type Rect } from '../../base/rect'
import { usePage, useSession } from '../../session/owners/contexts'
import { storyStore } from '../../session/teaching/story-state'
import { roundedPath, toward } from '../layout/polyline'
import { positionOf } from '../surface/placement'
import { type SurfaceGeometry, subjectId } from '../surface/surface-geometry'
import { fillRule, GAP, OVERHANG, useMarksFrame } from './marks-frame'
import { placeSubjects } from './place-subjects'
import { type ArrowObstacle, routeArrow } from './route'

/** How often the marks are measured again, because pods travel and cards mount after a step. */
const POLL_INTERVAL_MS = 150
const HEAD_LENGTH = 10

interface Marks {
  readonly number: number
  readonly actorId: string
  readonly actor: Rect
  /** Undefined if the arrow's end is not on the stage. */
  readonly targetId: string | undefined
  /** The arrow's corners. Empty if there is no arrow, because one end contains the other or is missing. */
  readonly route: readonly Point[]
}

/** For the Explain panel's current row, outlines the actor, labels it with the row's number, and draws an arrow. */
export default function StoryMarks({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const page = usePage()
  const { cluster } = useSession()
  const arrow = storyStore.use((state) => state.arrow)
  const { frame, measure: measureStage, isOverview } = useMarksFrame(geometry)
  const revealed = useRef<typeof arrow>(undefined)
  const [marks, setMarks] = useState<Marks>()
  useEffect(() => {
    if (!arrow) return setMarks(undefined)
    let lastInput = ''
    let painted: readonly ArrowObstacle[] | undefined
    const subjectsOf = (place: Place) =>
      placeSubjects(place, cluster).filter(({ kind }) => !isOverview || kind !== 'component')
    const update = () => {
      const measure = measureStage()
      if (!measure) return
      const from = measure.locate(subjectsOf(arrow.from))
      const to = measure.locate(subjectsOf(arrow.to))
      if (isOverview) painted ??= measure.paintedObstacles()
      const obstacles = painted ?? measure.obstacles()
      const input = JSON.stringify([from, to, obstacles])
      if (input === lastInput) return
      lastInput = input
      if (!from) return setMarks(undefined)
      const middle = centre(from.rect)
      if (revealed.current !== arrow && !contains(measure.visible, middle.x, middle.y)) {
        page.stage?.reveal(from.subject)
      }
      revealed.current = arrow
      const actor = inflate(from.rect, GAP)
      const bounds = inflate(measure.extent, OVERHANG)
      const hasArrow = to && !overlaps(from.rect, to.rect)
      const route = hasArrow ? routeArrow(actor, to.rect, obstacles, bounds) : []
      const targetId = to && subjectId(to.subject)
      setMarks({ number: arrow.number, actorId: subjectId(from.subject), actor, targetId, route })
    }
    update()
    const timer = setInterval(update, POLL_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [arrow, cluster, measureStage, isOverview])
  return (
    <div className="stage-layer" aria-hidden>
      <div {...frame}>
        {marks && <Actor {...marks} />}
        {marks && marks.route.length > 1 && <Arrow {...marks} />}
      </div>
    </div>
  )
}

function Actor({ number, actorId, actor, route: [start] }: Marks) {
  // Keep the number away from the side at which the arrow starts.
  const side = start && start.x <= actor.x ? 'right' : 'left'
  return (
    <div
      className="placed stage-mark story-actor"
      style={positionOf(actor)}
      data-testid="story-actor"
      data-actor={actorId}
    >
      <span className="step-number" data-side={side}>
        {number}
      </span>
      <style>{fillRule(actorId)}</style>
    </div>
  )
}

function Arrow({ route, targetId }: Marks) {
  const tip = route.at(-1)!
  const base = toward(tip, route.at(-2)!, HEAD_LENGTH)
  const side = { x: (base.y - tip.y) * 0.6, y: (tip.x - base.x) * 0.6 }
  const head = `M${tip.x},${tip.y} L${base.x + side.x},${base.y + side.y} l${-2 * side.x},${-2 * side.y} Z`
  const line = roundedPath([...route.slice(0, -1), base])
  return (
    <svg className="stage-path" aria-hidden data-testid="story-arrow" data-target={targetId}>
      <path className="story-arrow-halo" d={line} />
      <path d={line} />
      <path className="story-arrow-head" d={head} />
    </svg>
  )
}
