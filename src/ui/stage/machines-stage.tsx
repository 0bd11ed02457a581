import './machines-stage.css'
import { type CSSProperties, useEffect, useMemo, useRef, useState } from 'react'
import { tinykeys } from 'tinykeys'
import { useTypeScale } from '../base/presenter-mode'
import { shortcutHandler } from '../base/shortcut-handler'
import { useMastersHidden } from '../session/curtain-state'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import { useSession } from '../session/session'
import { useView } from '../session/view-settings'
import { useXray } from '../session/xray-state'
import { Cards } from './cards/cards'
import { useMountedParts, useMountProgress } from './cards/mounted-parts'
import { Lanes } from './lanes'
import { layOutStage, type StageLayout } from './layout/stage-layout'
import { Messages } from './messages/messages'
import { LEGEND_HEIGHT, useSlowMode } from './messages/slow-mode'
import { Overview } from './overview/overview'
import { OverviewMinimap } from './overview/overview-minimap'
import { IconSpriteSheet } from './pods/icon-sprite-sheet'
import { PodLayer } from './pods/pod-layer'
import { StackList } from './stacks/stack-list'
import { StageProvider, useStageContext } from './stage-context'
import { type StageViews, stageViews } from './stage-model'
import { stageRectOf, stageRects } from './stage-rects'
import type { PaintedStage } from './surface/painted-stage'
import { Surface, SurfaceFrame } from './surface/surface'
import type { FrameSize } from './surface/surface-geometry'
import { useZoomLevel } from './surface/zoom-level'
import { EndpointWires } from './wires/endpoint-wires'
import { EntranceWires } from './wires/entrance-wire'
import { FaultWires } from './wires/fault-wires'
import { useLabObservation } from './xray/observation'
import { XrayNote } from './xray/xray-note'

/**
 * Screen pixels reserved below the stage at every scale, for the React Flow attribution and the
 * X-ray note.
 */
const FOOTER_HEIGHT = 16

/**
 * The machines arrangement, which shows what runs where: client → load balancer → masters → waiting
 * area → workers → Services.
 */
export default function MachinesStage() {
  const typeScale = useTypeScale()
  const legend = useSlowMode((state) => state.on) ? LEGEND_HEIGHT * typeScale : 0
  return (
    <SurfaceFrame label="Stage: machines" footerHeight={legend}>
      {(frameSize) => <Machines frameSize={frameSize} />}
    </SurfaceFrame>
  )
}

function useStageContextValue({ width, height, typeScale }: FrameSize) {
  const session = useSession()
  const showSystem = useView(({ showSystem }) => showSystem)
  const views = useMemo(() => stageViews(session, showSystem), [session, showSystem])
  const all = useValue(views.model)
  const isHidden = useMastersHidden(session)
  const model = useMemo(() => (isHidden ? { ...all, masters: [] } : all), [all, isHidden])
  const masterLines = useValue(views.masterLines)
  const isWaitingFolded = useIsIdle(views) && typeScale > 1
  const layout = useMemo(() => {
    const available = { width: width / typeScale, height: (height - FOOTER_HEIGHT) / typeScale }
    const computed = layOutStage({
      ...model,
      zones: new Map(model.zones),
      ...available,
      masterLines,
      isWaitingFolded,
      isPresented: typeScale > 1,
      hasProvider: session.spec.provider === 'cloud',
      hasCurtain: session.spec.hosted,
    })
    const scale = computed.scale * typeScale
    return { ...computed, scale, minTextSize: minTextSize(typeScale, scale) }
  }, [session, model, width, height, masterLines, isWaitingFolded, typeScale])
  return useMemo(() => ({ views, model, layout }), [views, model, layout])
}

/**
 * Delays before the waiting area expands or collapses, so that the layout doesn't shift for a
 * briefly pending pod or right after the last one is scheduled.
 */
const EXPAND_DELAY_MS = 700
const COLLAPSE_DELAY_MS = 4000

/** Returns whether the cluster has pods and none of them has been pending recently. */
function useIsIdle({ podIndex, waiting }: StageViews): boolean {
  const source = useMemo(
    () => derive([podIndex, waiting], () => podIndex.get().count > 0 && waiting.get().length === 0),
    [podIndex, waiting],
  )
  const isIdleNow = useValue(source)
  const [isIdle, setIdle] = useState(isIdleNow)
  useEffect(() => {
    const timer = setTimeout(
      () => setIdle(isIdleNow),
      isIdleNow ? COLLAPSE_DELAY_MS : EXPAND_DELAY_MS,
    )
    return () => clearTimeout(timer)
  }, [isIdleNow])
  return isIdle
}

/**
 * The card layer and minimap elements are constants, so that their parent never re-renders them.
 * They subscribe to their own state.
 */
const CARDS = <CardLayer />
const MINIMAP = <OverviewMinimap />

function Machines({ frameSize }: { readonly frameSize: FrameSize }) {
  const stage = useStageContextValue(frameSize)
  const { model, layout } = stage
  const painted = useRef<PaintedStage>(null)
  const { width, height, scale } = layout
  const geometry = useMemo(
    () => ({
      width,
      height,
      scale,
      rects: () => stageRects(stage),
      rectOf: stageRectOf.bind(undefined, stage),
    }),
    [width, height, scale, stage],
  )
  useXrayKey()
  useLabObservation()
  return (
    <StageProvider value={stage}>
      <Surface
        arrangement="machines"
        frameSize={frameSize}
        geometry={geometry}
        home={`machine:${model.balancers[0] ?? model.masters[0]}`}
        painted={painted}
        style={minTextStyle(layout)}
        minimap={MINIMAP}
        backdrop={
          <>
            <OverviewLayer painted={painted} />
            <IconSpriteSheet />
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
    </StageProvider>
  )
}

/**
 * The overview canvas. At the other zoom levels it is a placeholder under the cards, until all
 * visible cards are mounted.
 */
function OverviewLayer({ painted }: { readonly painted: React.Ref<PaintedStage> }) {
  const isOverview = useZoomLevel() === 'overview'
  const { hasBaseParts, complete } = useMountProgress()
  const role = isOverview || !hasBaseParts ? 'stage' : complete ? 'nothing' : 'ground'
  return <Overview ref={painted} role={role} />
}

/**
 * Renders cards, pods and wires. At the overview zoom level, renders nothing once the last card is
 * unmounted.
 */
function CardLayer() {
  const isOverview = useZoomLevel() === 'overview'
  const gone = useMountProgress((state) => state.canUnmount)
  return isOverview && gone ? null : <CardsAndWires />
}

function CardsAndWires() {
  const mounted = useMountedParts()
  const { width, height } = useStageContext().layout
  return (
    <>
      <div className="stage-extent" style={{ width, height }} />
      <Lanes />
      {mounted.has('wires') && <EntranceWires />}
      {mounted.has('wires') && <EndpointWires shown={mounted} />}
      <Cards mounted={mounted} />
      {mounted.has('wires') && <FaultWires />}
      {mounted.has('waiting') && <PodLayer mounted={mounted} />}
    </>
  )
}

/** The largest minimum text size that cards can hold, in stage pixels. */
const MIN_TEXT_SIZE_LIMIT = 17

/**
 * Returns the minimum text size in presenter mode, in stage pixels: 18 screen pixels if the cards
 * allow it. Undefined outside presenter mode.
 */
function minTextSize(typeScale: number, scale: number): number | undefined {
  return typeScale === 1
    ? undefined
    : Math.min(MIN_TEXT_SIZE_LIMIT, Math.max(12, (12 * typeScale) / scale))
}

function minTextStyle({ minTextSize }: StageLayout): CSSProperties | undefined {
  return minTextSize === undefined
    ? undefined
    : ({ '--least': `${minTextSize}px` } as CSSProperties)
}

function useXrayKey(): void {
  useEffect(() => tinykeys(window, { x: shortcutHandler(useXray.getState().toggle) }), [])
}
