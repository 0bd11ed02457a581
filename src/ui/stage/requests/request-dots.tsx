import { useEffect, useEffectEvent, useState } from 'react'
import type { LabState } from '#engine/lab/state'
import type { RequestCount, RequestResult } from '#engine/lab/traffic/requests'
import { distance, type Point, type Rect } from '../../base/rect'
import { useSession } from '../../session/owners/contexts'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import type { Palette } from '../../session/view/palette'
import { hueColors, usePalette } from '../../session/view/palette'
import { whatIfStore } from '../../session/work/what-if'
import { lengthOf, pointAt } from '../layout/polyline'
import { CIRCLE, type Dot, DotCanvas, type DotFrame } from '../surface/dot-canvas'
import { prefersReducedMotion } from '../surface/reduced-motion'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { Dots, TRAVEL_MS } from './dots'
import { failurePlace, legPath } from './flows'
import { legLocatorOf } from './link-timeouts'

const RADIUS = 3.75
const CROWDED_RADIUS = 2.5
/** A dot on a shorter path moves as fast as on one of this length, so that dots don't pile up. */
const PACED_LENGTH_MIN = 180

interface Props {
  readonly geometry: SurfaceGeometry
  readonly covered: readonly Rect[]
}

interface Scene {
  readonly geometry: SurfaceGeometry
  readonly palette: Palette
  readonly hidesCause: boolean
}

/** The part of a dot's path that lies on one edge. */
interface Stretch {
  readonly points: readonly Point[]
  readonly length: number
  readonly color: string
  readonly radius: number
}

/** Draws a sample of the requests as dots on their wires. It must render again when the edges change. */
export function RequestDots({ geometry, covered }: Props) {
  const { lab } = useSession()
  const locator = legLocatorOf(useSession())
  const scene = {
    geometry,
    palette: usePalette(),
    hidesCause: spoilersStore.use(hidesExplanations),
  }
  /** The path of each dot's leg. Saves a tenth of the main thread's time in the benchmark `shop`. */
  const pathCache = new WeakMap<RequestResult, readonly Stretch[]>()
  const pathOf = (leg: RequestResult) => {
    if (!pathCache.has(leg)) pathCache.set(leg, stretchesOf(locator.get()(leg), scene))
    return pathCache.get(leg)!
  }
  const dots = useDots((leg) => pathOf(leg).length > 0)
  const nextFrame = (elapsedMs: number): DotFrame => {
    const isRunning = lab.get()!.speed !== 0
    if (isRunning) dots.advance(elapsedMs)
    return {
      dots: dots.all.flatMap(({ leg, ageMs }) => dotAt(pathOf(leg), ageMs / TRAVEL_MS) ?? []),
      covered,
      isMoving: isRunning && dots.all.length > 0,
    }
  }
  return <DotCanvas nextFrame={nextFrame} />
}

/** Samples the lab's requests. While the user steps the clock, the dots move in virtual time. */
function useDots(isDrawn: (leg: RequestResult) => boolean): Dots {
  const { lab } = useSession()
  const isBusy = whatIfStore.use(({ isRunning }) => isRunning)
  const [dots] = useState(() => {
    // The first request is what loads this code, so the last moments still get their dots.
    const { time, requests = [] } = lab.get()!
    return new Dots(requests.filter(({ lastAt }) => time - lastAt > TRAVEL_MS * 1000))
  })
  const sample = useEffectEvent((before: LabState, { time, speed, requests }: LabState) => {
    const isStepped = speed === 0 && before.speed === 0
    if (isStepped) dots.advance(Math.abs(time - before.time) / 1000)
    if (requests === before.requests || prefersReducedMotion()) return
    const ageOf = (leg: RequestCount) => {
      if (isBusy || !isDrawn(leg)) return undefined
      return isStepped ? (time - leg.lastAt) / 1000 : 0
    }
    dots.sample(requests ?? [], ageOf, speed === 1 ? (time - before.time) / 1000 : 0)
  })
  useEffect(() => {
    let before: LabState = { ...lab.get()!, requests: undefined }
    const update = () => {
      sample(before, lab.get()!)
      before = lab.get()!
    }
    update()
    return lab.subscribe(update)
  }, [lab])
  return dots
}

/** Returns a leg's path up to its failure. Empty if it isn't drawn, or never left its caller. */
function stretchesOf(
  leg: RequestResult,
  { geometry, palette, hidesCause }: Scene,
): readonly Stretch[] {
  const { edges, failure } = legPath(leg, geometry, hidesCause)
  if (failure?.at === 'start') return []
  return edges.flatMap((id) => {
    const edge = geometry.edges?.().get(id)
    if (!edge) return []
    const isFailing = failure !== undefined && id === edges.at(-1)
    if (isFailing && failurePlace(failure, edge) === 'start') return []
    const fence = isFailing && failure.at === 'fence' ? edge.deniedAt : undefined
    const points = fence ? cutAt(edge.points, fence) : edge.points
    const color = isFailing ? palette.red : hueColors(palette, edge.hue).strong
    const radius = edge.crowded ? CROWDED_RADIUS : RADIUS
    return { points, length: lengthOf(points), radius, color }
  })
}

/** Shortens a polyline to a point near its end. */
function cutAt(points: readonly Point[], cut: Point): readonly Point[] {
  const end = points.at(-1)!
  return [...points.filter((point) => distance(point, end) > distance(cut, end)), cut]
}

/** Returns the dot at `progress` (0 to 1). Undefined before its start, and once it has arrived. */
function dotAt(stretches: readonly Stretch[], progress: number): Dot | undefined {
  if (progress < 0) return undefined
  const total = stretches.reduce((sum, { length }) => sum + length, 0)
  let rest = progress * Math.max(PACED_LENGTH_MIN, total)
  for (const { points, length, ...look } of stretches) {
    if (rest < length) return { ...pointAt(points, rest / length), ...look, shape: CIRCLE }
    rest -= length
  }
  return undefined
}
