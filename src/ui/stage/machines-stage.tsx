import './machines-stage.css'
import { type CSSProperties, useEffect, useMemo, useRef, useState } from 'react'
import { tinykeys } from 'tinykeys'
import { free } from '../base/free-keys'
import { useTypeScale } from '../base/presenter-mode'
import { useMastersHidden } from '../session/curtain-state'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import { useSession } from '../session/session'
import { useView } from '../session/view-settings'
import { useXray } from '../session/xray-state'
import { Cards } from './cards/cards'
import { useMountedParts, useMountProgress } from './cards/shown'
import { Lanes } from './lanes'
import { layOut, type StageLayout } from './layout/stage-layout'
import { Messages } from './messages/messages'
import { LEGEND_HEIGHT, useSlowMode } from './messages/slow-mode'
import { Overview } from './overview/overview'
import { OverviewMinimap } from './overview/overview-minimap'
import { PodLayer } from './pods/pod-layer'
import { SignSheet } from './pods/sign-sheet'
import { StackList } from './stacks/stack-list'
import { PlacesProvider, usePlaces } from './stage-context'
import { type StageViews, stageViews } from './stage-model'
import { stageRectOf, stageRects } from './stage-rects'
import type { PaintedStage } from './surface/painted-stage'
import type { Room } from './surface/places'
import { Surface, SurfaceFrame } from './surface/surface'
import { useLevel } from './surface/zoom-level'
import { EndpointWires } from './wires/endpoint-wires'
import { EntranceWires } from './wires/entrance-wire'
import { FaultWires } from './wires/fault-wires'
import { useObservation } from './xray/observation'
import { XrayNote } from './xray/xray-note'

/**
 * Screen pixels reserved below the stage at every scale, for the React Flow attribution and the
 * X-ray note.
 */
const FOOT = 16

/**
 * The machines arrangement, which shows what runs where: client → load balancer → masters → waiting
 * area → workers → Services.
 */
export default function MachinesStage() {
  const type = useTypeScale()
  const legend = useSlowMode((state) => state.on) ? LEGEND_HEIGHT * type : 0
  return (
    <SurfaceFrame label="Stage: machines" foot={legend}>
      {(room) => <Machines room={room} />}
    </SurfaceFrame>
  )
}

function usePlacesIn({ width, height, type }: Room) {
  const session = useSession()
  const showSystem = useView(({ showSystem }) => showSystem)
  const views = useMemo(() => stageViews(session, showSystem), [session, showSystem])
  const all = useValue(views.model)
  const isHidden = useMastersHidden(session)
  const model = useMemo(() => (isHidden ? { ...all, masters: [] } : all), [all, isHidden])
  const masterLines = useValue(views.masterLines)
  const isWaitingFolded = useIsIdle(views) && type > 1
  const layout = useMemo(() => {
    const room = { width: width / type, height: (height - FOOT) / type }
    const placed = layOut({
      ...model,
      zones: new Map(model.zones),
      ...room,
      masterLines,
      isWaitingFolded,
      isPresented: type > 1,
      hasProvider: session.spec.provider === 'cloud',
      hasCurtain: session.spec.hosted,
    })
    const scale = placed.scale * type
    return { ...placed, scale, leastText: leastText(type, scale) }
  }, [session, model, width, height, masterLines, isWaitingFolded, type])
  return useMemo(() => ({ views, model, layout }), [views, model, layout])
}

/**
 * Delays before the waiting area expands or collapses, so that the layout doesn't shift for a
 * briefly pending pod or right after the last one is scheduled.
 */
const UNFOLD_MS = 700
const FOLD_MS = 4000

/** Returns whether the cluster has pods and none of them has been pending recently. */
function useIsIdle({ board, waiting }: StageViews): boolean {
  const source = useMemo(
    () => derive([board, waiting], () => board.get().count > 0 && waiting.get().length === 0),
    [board, waiting],
  )
  const now = useValue(source)
  const [isIdle, setIdle] = useState(now)
  useEffect(() => {
    const timer = setTimeout(() => setIdle(now), now ? FOLD_MS : UNFOLD_MS)
    return () => clearTimeout(timer)
  }, [now])
  return isIdle
}

/**
 * These elements are created once, so that their parent never re-renders them. They subscribe to
 * their own state.
 */
const CARDS = <CardLayer />
const MINIMAP = <OverviewMinimap />

function Machines({ room }: { readonly room: Room }) {
  const places = usePlacesIn(room)
  const { model, layout } = places
  const painted = useRef<PaintedStage>(null)
  const { width, height, scale } = layout
  const surface = useMemo(
    () => ({
      width,
      height,
      scale,
      rects: () => stageRects(places),
      rectOf: stageRectOf.bind(undefined, places),
    }),
    [width, height, scale, places],
  )
  useXrayKey()
  useObservation()
  return (
    <PlacesProvider value={places}>
      <Surface
        arrangement="machines"
        room={room}
        places={surface}
        home={`machine:${model.balancers[0] ?? model.masters[0]}`}
        painted={painted}
        style={leastType(layout)}
        minimap={MINIMAP}
        backdrop={
          <>
            <Picture painted={painted} />
            <SignSheet />
          </>
        }
        overlay={
          <>
            <Messages />
            <StackList />
            <XrayNote />
          </>
        }
      >
        {CARDS}
      </Surface>
    </PlacesProvider>
  )
}

/**
 * The overview canvas. At the other zoom levels it is a placeholder under the cards, until all
 * visible cards are mounted.
 */
function Picture({ painted }: { readonly painted: React.Ref<PaintedStage> }) {
  const isOverview = useLevel() === 'overview'
  const { hasBaseParts, complete } = useMountProgress()
  const role = isOverview || !hasBaseParts ? 'stage' : complete ? 'nothing' : 'ground'
  return <Overview ref={painted} role={role} />
}

/**
 * Renders cards, pods and wires. At the overview zoom level, renders nothing once the last card is
 * unmounted.
 */
function CardLayer() {
  const isOverview = useLevel() === 'overview'
  const gone = useMountProgress((state) => state.canUnmount)
  return isOverview && gone ? null : <CardsAndWires />
}

function CardsAndWires() {
  const shown = useMountedParts()
  const { width, height } = usePlaces().layout
  return (
    <>
      <div className="stage-extent" style={{ width, height }} />
      <Lanes />
      {shown.has('wires') && <EntranceWires />}
      {shown.has('wires') && <EndpointWires shown={shown} />}
      <Cards mounted={shown} />
      {shown.has('wires') && <FaultWires />}
      {shown.has('waiting') && <PodLayer shown={shown} />}
    </>
  )
}

/** The largest minimum text size that cards can hold, in stage pixels. */
const LEAST_TEXT_MAX = 17

/**
 * Returns the minimum text size in presenter mode, in stage pixels: 18 screen pixels if the cards
 * allow it. Undefined outside presenter mode.
 */
function leastText(type: number, scale: number): number | undefined {
  return type === 1 ? undefined : Math.min(LEAST_TEXT_MAX, Math.max(12, (12 * type) / scale))
}

function leastType({ leastText }: StageLayout): CSSProperties | undefined {
  return leastText === undefined ? undefined : ({ '--least': `${leastText}px` } as CSSProperties)
}

function useXrayKey(): void {
  useEffect(() => tinykeys(window, { x: free(useXray.getState().toggle) }), [])
}
