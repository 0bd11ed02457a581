import './trace-marks.css'
import { inflate, type Rect } from '../../base/rect'
import { useSession } from '../../session/owners/contexts'
import { useAll, useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { connectionTestStore, type TraceStop } from '../../session/work/connection-test'
import { roundedPath } from '../layout/polyline'
import { tracedLegs, useEdges } from '../requests/flow-context'
import { positionOf } from './placement'
import { type SurfaceGeometry, subjectId } from './surface-geometry'

/** The gap between an item and its highlight, in stage pixels. */
const GAP = 2

interface Mark {
  readonly rect: Rect
  readonly steps: readonly number[]
  readonly isFault: boolean
}

/**
 * Highlights the wires and items that a connection test's request passed. An item has the number of
 * the hop that reached it, or of the hop that failed there.
 */
export function TraceMarks({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const isOpen = connectionTestStore.use((state) => state.isOpen)
  const stops = connectionTestStore.use((state) => state.stops)
  const isHidden = spoilersStore.use(hidesExplanations)
  return isOpen && !isHidden && stops.length > 0 ? (
    <>
      <TracePath geometry={geometry} />
      <Marks stops={stops} geometry={geometry} />
    </>
  ) : null
}

function TracePath({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const session = useSession()
  const edges = useEdges(geometry)
  const path = useValue(tracedLegs(session))
    .flatMap((route) => geometry.edgesOf?.(route) ?? [])
    .map((id) => roundedPath(edges?.get(id)?.points ?? []))
    .join('')
  return (
    <svg className="stage-path way-path" aria-hidden>
      <path d={path} data-testid="way-path" />
    </svg>
  )
}

/** Renders again whenever pods change, so that a mark moves and disappears with its pod. */
function Marks({
  stops,
  geometry,
}: {
  readonly stops: readonly TraceStop[]
  readonly geometry: SurfaceGeometry
}) {
  const { pods } = useSession().cluster
  useAll(pods)
  const present = stops.filter(({ subject }) => subject.kind !== 'pod' || pods.get(subject.key))
  return [...marksOf(present, geometry)].map(([id, { rect, steps, isFault }]) => (
    <div
      key={id}
      className="placed stage-mark way-mark"
      style={positionOf(inflate(rect, GAP))}
      aria-hidden
      data-testid="way-mark"
      data-stop={id}
      data-fault={isFault}
    >
      {steps.length > 0 && (
        <span className="step-number way-steps">{steps.at(isFault ? -1 : 0)}</span>
      )}
    </div>
  ))
}

/**
 * Builds the highlight for each stop of a request. A stop that is not on the stage is merged into
 * the highlight of its machine.
 */
function marksOf(
  stops: readonly TraceStop[],
  geometry: SurfaceGeometry,
): ReadonlyMap<string, Mark> {
  const marks = new Map<string, Mark>()
  for (const { subject, machine, steps, isFault } of stops) {
    const isVisitor = subject.kind === 'machine' && subject.key === 'outside'
    const ownRect = (isVisitor && geometry.visitors) || geometry.rectOf(subject)
    const target: Subject =
      ownRect || machine === undefined ? subject : { kind: 'machine', key: machine }
    const rect = ownRect ?? geometry.rectOf(target)
    if (!rect) continue
    const id = subjectId(target)
    const before = marks.get(id)
    const all = [...new Set([...(before?.steps ?? []), ...steps])].sort((a, b) => a - b)
    marks.set(id, { rect, steps: all, isFault: isFault || before?.isFault === true })
  }
  return marks
}
