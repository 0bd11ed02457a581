import './machines-stage.css'
import './overview/overview.css'
import { type CSSProperties, Suspense, useEffect, useMemo, useRef } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { bindKeys, shortcutHandler } from '../commands/keys'
import { useCapability } from '../session/capabilities'
import { useAreLayersDue } from '../session/engine/engine-loaded'
import { usePage, useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { usePointedAt } from '../session/view/pointed-at'
import { useTypeScale } from '../session/view/presenter-mode'
import { xrayStore } from '../session/view/xray-state'
import { Cards } from './cards/cards'
import { EntryCards } from './cards/lazy-entry-cards'
import { mountProgressStore, useMountedParts } from './cards/mounted-parts'
import { FOOTER_HEIGHT } from './choose-layout'
import { ClusterEdge } from './edge/cluster-edge'
import { Lanes } from './lanes'
import { SPACING } from './layout/sizes'
import type { StageLayout } from './layout/stage-layout'
import { SMALL_WORKERS_MAX } from './layout/stage-plan'
import { LEGEND_HEIGHT, Messages, useShowsMessages } from './messages/messages'
import { HeartbeatLines } from './planes/heartbeats'
import { Planes } from './planes/planes'
import { PodLayer } from './pods/pod-layer'
import { scrollToSubject } from './rows/row-scroll'
import { SplitLine } from './split/split-line'
import { StackList } from './stacks/stack-list'
import { type StageContextValue, StageProvider, useStageContext } from './stage-context'
import { stageRectOf, stageRects } from './stage-rects'
import type { PaintedStage } from './surface/painted-stage'
import { Surface, SurfaceFrame } from './surface/surface'
import type { FrameSize } from './surface/surface-geometry'
import { useZoomLevel } from './surface/zoom-level'
import { useStage } from './use-stage'
import { EntranceWires } from './wires/entrance-wire'
import { FaultWires } from './wires/fault-wires'
import { TrafficWires } from './wires/traffic-wires'
import { wiringOf } from './wires/wiring'
import { useLabObservation } from './xray/observation'
import { XrayNote } from './xray/xray-note'

/**
 * The machines arrangement, which shows what runs where: the control plane, workloads and pending
 * pods, the workers, and the traffic.
 */
export default function MachinesStage() {
  const typeScale = useTypeScale()
  const legend = useShowsMessages() ? LEGEND_HEIGHT * typeScale : 0
  return (
    <SurfaceFrame label="Stage: machines" footerHeight={legend}>
      {(frameSize) => <Machines frameSize={frameSize} />}
    </SurfaceFrame>
  )
}

const ForwardWires = lazyComponent(() => import('./wires/forward-wires'))
const Overview = lazyComponent(() => import('./overview/overview'))
const OverviewMinimap = lazyComponent(() => import('./overview/overview-minimap'))

/**
 * The card layer and minimap elements are constants, so that their parent never re-renders them.
 * They subscribe to their own state.
 */
const CARDS = <CardLayer />
const MINIMAP = (
  <Suspense>
    <OverviewMinimap />
  </Suspense>
)

function Machines({ frameSize }: { readonly frameSize: FrameSize }) {
  const stage = useStage(frameSize)
  const { model, layout } = stage
  const painted = useRef<PaintedStage>(null)
  const { width, scale } = layout
  const height = layout.height + FOOTER_HEIGHT / scale
  const session = useSession()
  const hasWires = useZoomLevel() !== 'overview'
  const geometry = useMemo(
    () => ({
      width,
      height,
      scale,
      zoomMin: stage.layout.rows && scale,
      laneY: stage.layout.laneY,
      cards: [...stage.layout.machines.values(), ...stage.layout.trafficCards.values()],
      rects: () => stageRects(stage),
      rectOf: stageRectOf.bind(undefined, stage),
      ...(hasWires && wiringOf(session, stage).geometry),
    }),
    [width, height, scale, stage, session, hasWires],
  )
  const expandTo = useMemo(
    () => scrollToSubject.bind(undefined, session.page, stage),
    [session, stage],
  )
  useXrayKey()
  useLabObservation()
  return (
    <StageProvider value={stage}>
      <Surface
        arrangement="machines"
        frameSize={frameSize}
        geometry={geometry}
        home={homeOf(stage)}
        painted={painted}
        style={spacingStyle(layout)}
        scrolls={model.workers.length <= SMALL_WORKERS_MAX && height * scale > frameSize.height + 1}
        expandTo={expandTo}
        minimap={MINIMAP}
        backdrop={<OverviewLayer painted={painted} />}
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
 * visible cards are mounted. A small cluster's first picture doesn't need it, so it loads after the engine.
 */
function OverviewLayer({ painted }: { readonly painted: React.Ref<PaintedStage> }) {
  const isOverview = useZoomLevel() === 'overview'
  const { complete } = mountProgressStore.use()
  const role = isOverview ? 'stage' : complete ? 'nothing' : 'ground'
  const isNeeded = useAreLayersDue() || role !== 'nothing'
  return <Suspense>{isNeeded && <Overview ref={painted} role={role} />}</Suspense>
}

/** Renders cards, pods and wires, except at the overview zoom level. */
function CardLayer() {
  return useZoomLevel() === 'overview' ? null : <CardsAndWires />
}

function CardsAndWires() {
  const mounted = useMountedParts()
  const hasForwards = useLab((state) => !!state?.portForwards, [])
  const hasStreams = usePointedAt(({ streams }) => Object.values(streams).flat().length > 0)
  const { width, height, rows } = useStageContext().layout
  return (
    <div className={rows ? 'rows contents' : 'contents'}>
      <div className="placed stage-extent" style={{ width, height }} />
      <Planes />
      <ClusterEdge />
      <Lanes />
      <HeartbeatLines />
      <EntranceWires />
      <TrafficWires mounted={mounted} />
      <Suspense>{(hasForwards || hasStreams) && <ForwardWires />}</Suspense>
      <Cards mounted={mounted} />
      <FaultWires />
      <PodLayer mounted={mounted} />
    </div>
  )
}

function homeOf(stage: StageContextValue): string {
  const { balancers, masters, workers } = stage.model
  const machine = balancers[0] ?? masters[0] ?? workers[0]
  return machine ? `machine:${machine}` : ([...stageRects(stage).keys()][0] ?? '')
}

function spacingStyle({ density }: StageLayout): CSSProperties {
  const { head, componentRow, diskCable } = SPACING[density]
  return {
    '--head': `${head}px`,
    '--component-row': `${componentRow}px`,
    '--disk-cable': `${diskCable}px`,
  } as CSSProperties
}

function useXrayKey(): void {
  const page = usePage()
  const session = useSession()
  const hasXray = useCapability('xray')
  useEffect(() => {
    if (hasXray)
      return bindKeys(page, { x: shortcutHandler(page, xrayStore(session).getState().toggle) })
  }, [session, hasXray])
}
