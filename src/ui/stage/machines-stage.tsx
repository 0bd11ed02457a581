import './machines-stage.css'
import { type CSSProperties, Suspense, useEffect, useMemo, useRef } from 'react'
import { tinykeys } from 'tinykeys'
import { lazyWithRetry } from '../base/lazy-with-retry'
import { TYPE_SCALE_MIN, useTypeScale } from '../base/presenter-mode'
import { shortcutHandler } from '../base/shortcut-handler'
import { useCapability } from '../session/capabilities'
import { useCurtain } from '../session/curtain-state'
import { useValue } from '../session/hooks'
import { useSession } from '../session/session'
import { useView } from '../session/view-settings'
import { useXray } from '../session/xray-state'
import { Cards } from './cards/cards'
import { useCanFoldMasters } from './cards/folded-masters'
import { useMountedParts, useMountProgress } from './cards/mounted-parts'
import { Lanes } from './lanes'
import { SPACING } from './layout/sizes'
import { layOutStage, type StageLayout } from './layout/stage-layout'
import { SMALL_WORKERS_MAX } from './layout/stage-plan'
import { Messages } from './messages/messages'
import { LEGEND_HEIGHT, useSlowMode } from './messages/slow-mode'
import { Overview } from './overview/overview'
import { OverviewMinimap } from './overview/overview-minimap'
import { HeartbeatLines } from './planes/heartbeats'
import { Planes } from './planes/planes'
import { IconSpriteSheet } from './pods/icon-sprite-sheet'
import { PodLayer } from './pods/pod-layer'
import { orderBySide } from './split/split-layout'
import { SplitLine } from './split/split-line'
import { useSplit } from './split/use-split'
import { StackList } from './stacks/stack-list'
import { StageProvider, useStageContext } from './stage-context'
import { stageViews } from './stage-model'
import { stageRectOf, stageRects } from './stage-rects'
import type { PaintedStage } from './surface/painted-stage'
import { Surface, SurfaceFrame } from './surface/surface'
import type { FrameSize } from './surface/surface-geometry'
import { useZoomLevel } from './surface/zoom-level'
import { EntranceWires } from './wires/entrance-wire'
import { FaultWires } from './wires/fault-wires'
import { TrafficWires } from './wires/traffic-wires'
import { wiringOf } from './wires/wiring'
import { useLabObservation } from './xray/observation'
import { XrayNote } from './xray/xray-note'

/**
 * Screen pixels reserved below the stage at every scale, for the React Flow attribution and the
 * X-ray note.
 */
const FOOTER_HEIGHT = 14
/** A narrower stage folds its healthy masters, in screen pixels. */
const FOLD_WIDTH = 480

/**
 * The machines arrangement, which shows what runs where: the control plane, workloads and pending
 * pods, the workers, and the traffic.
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
  const needs = useValue(views.needs)
  const canFold = useCanFoldMasters(width < FOLD_WIDTH && needs.masterLines === 0)
  const hasCurtain = session.spec.hosted || canFold
  const isHidden = useCurtain(({ isOpen }) => hasCurtain && !isOpen)
  const isFolded = canFold && isHidden
  const model = useMemo(
    () => (isHidden ? { ...all, masters: [], hiddenMasters: all.masters } : all),
    [all, isHidden],
  )
  const split = useSplit()
  const layout = useMemo(() => {
    const ordered = orderBySide(model, split)
    const available = { width: width / typeScale, height: (height - FOOTER_HEIGHT) / typeScale }
    const computed = layOutStage({
      ...ordered,
      zones: new Map(ordered.zones),
      ...available,
      ...needs,
      presenterScaleMin: typeScale > 1 ? TYPE_SCALE_MIN / typeScale : undefined,
      hasProvider: session.spec.provider === 'cloud',
      hasCurtain,
      isFolded,
    })
    return { ...computed, scale: computed.scale * typeScale }
  }, [session, model, split, width, height, needs, typeScale, hasCurtain, isFolded])
  return useMemo(() => ({ views, model, layout }), [views, model, layout])
}

/**
 * The card layer and minimap elements are constants, so that their parent never re-renders them.
 * They subscribe to their own state.
 */
const CARDS = <CardLayer />
const MINIMAP = <OverviewMinimap />

const EntryCards = lazyWithRetry(() => import('./cards/entry-cards'))

function Machines({ frameSize }: { readonly frameSize: FrameSize }) {
  const stage = useStageContextValue(frameSize)
  const { model, layout } = stage
  const painted = useRef<PaintedStage>(null)
  const { width, height, scale } = layout
  const session = useSession()
  const hasWires = useZoomLevel() !== 'overview'
  const geometry = useMemo(
    () => ({
      width,
      height,
      scale,
      rects: () => stageRects(stage),
      rectOf: stageRectOf.bind(undefined, stage),
      ...(hasWires && wiringOf(session, stage).geometry),
    }),
    [width, height, scale, stage, session, hasWires],
  )
  useXrayKey()
  useLabObservation()
  return (
    <StageProvider value={stage}>
      <Surface
        arrangement="machines"
        frameSize={frameSize}
        geometry={geometry}
        home={`machine:${model.balancers[0] ?? model.masters[0] ?? model.workers[0]}`}
        painted={painted}
        style={spacingStyle(layout)}
        scrolls={model.workers.length <= SMALL_WORKERS_MAX && height * scale > frameSize.height}
        minimap={MINIMAP}
        backdrop={
          <>
            <OverviewLayer painted={painted} />
            <IconSpriteSheet />
          </>
        }
        overlay={
          <>
            <Suspense>
              {(model.hasVisitors || !!model.cloudBalancers?.length) && <EntryCards />}
            </Suspense>
            <Messages />
            <StackList />
            <XrayNote />
          </>
        }
      >
        <SplitLine />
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
      <Planes />
      <Lanes />
      <HeartbeatLines />
      {mounted.has('wires') && <EntranceWires />}
      {mounted.has('wires') && <TrafficWires mounted={mounted} />}
      <Cards mounted={mounted} />
      {mounted.has('wires') && <FaultWires />}
      {mounted.has('waiting') && <PodLayer mounted={mounted} />}
    </>
  )
}

function spacingStyle({ density }: StageLayout): CSSProperties {
  const { head, diskCable } = SPACING[density]
  return { '--head': `${head}px`, '--disk-cable': `${diskCable}px` } as CSSProperties
}

function useXrayKey(): void {
  const hasXray = useCapability('xray')
  useEffect(() => {
    if (hasXray) return tinykeys(window, { x: shortcutHandler(useXray.getState().toggle) })
  }, [hasXray])
}
