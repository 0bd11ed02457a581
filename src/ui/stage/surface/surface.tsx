import './shared.css'
import './surface.css'
import { useAutoPause } from '../../session/engine/auto-state'
import './presenter.css'
import {
  type CoordinateExtent,
  ReactFlow,
  type ReactFlowProps,
  ReactFlowProvider,
  ViewportPortal,
} from '@xyflow/react'
import {
  type CSSProperties,
  memo,
  type ReactNode,
  type RefObject,
  Suspense,
  useEffect,
  useMemo,
  useRef,
} from 'react'
import { useElementSize } from '../../base/controls/element-size'
import { lazyComponent } from '../../base/loading/lazy-component'
import { bindKeys, shortcutHandler } from '../../commands/keys'
import { useIsEngineLoaded } from '../../session/engine/engine-loaded'
import { usePage, useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import type { Arrangement } from '../../session/view/arrangement-state'
import { useTypeScale } from '../../session/view/presenter-mode'
import { select, uiStore } from '../../session/view/ui-state'
import { usePictureSubject } from '../picture/picture-state'
import { FlowProvider } from '../requests/flow-context'
import { RequestLayer } from '../requests/request-layer'
import { StoryLayer } from '../story/story-layer'
import { useArrowKeys } from './arrow-keys'
import { useBringIntoView } from './bring-into-view'
import { useMovingAttribute } from './moving-attribute'
import type { PaintedStage } from './painted-stage'
import { useReveal } from './reveal'
import { setFocusHome } from './roving-focus'
import { ScrollBar } from './scroll-bar'
import { stageOptionsStore } from './stage-options'
import { StageTools } from './stage-tools'
import type { FrameSize, SurfaceGeometry } from './surface-geometry'
import { TraceMarks } from './trace-marks'
import { extentOf, type SurfaceView, useSurfaceView, ZOOM_MAX, ZOOM_STEP } from './viewport'
import { useZoomLevel } from './zoom-level'

const ItemControls = lazyComponent(() => import('./item-controls'))

interface FrameProps {
  readonly label: string
  /**
   * The height reserved below the stage for other content, such as the message legend, in pixels.
   */
  readonly footerHeight?: number
  children(frameSize: FrameSize): ReactNode
}

/** The stage's container on the page. Measures itself and passes its size to `children`. */
export function SurfaceFrame({ label, footerHeight = 0, children }: FrameProps) {
  const frame = useRef<HTMLElement>(null)
  const size = useElementSize(frame)
  const typeScale = useTypeScale()
  const frameSize = useMemo(
    () =>
      size && { width: size.width, height: size.height - footerHeight, footerHeight, typeScale },
    [size, footerHeight, typeScale],
  )
  return (
    <section
      ref={frame}
      className="stage relative min-h-0 flex-1"
      aria-label={label}
      data-foot={footerHeight > 0 || undefined}
    >
      {frameSize && <ReactFlowProvider>{children(frameSize)}</ReactFlowProvider>}
    </section>
  )
}

/** React Flow's nodes and edges, and the components that draw them. */
export type Flow = Pick<
  ReactFlowProps,
  'nodes' | 'edges' | 'nodeTypes' | 'edgeTypes' | 'onlyRenderVisibleElements'
>

interface SurfaceProps {
  readonly arrangement: Arrangement
  readonly frameSize: FrameSize
  /** The arrangement's size and item positions. Must keep its identity until the layout changes. */
  readonly geometry: SurfaceGeometry
  /** The subject id of the initial tab stop. */
  readonly home: string
  /** True if the stage may be taller than the viewport, and then scrolls like a page. */
  readonly scrolls?: boolean
  readonly painted?: RefObject<PaintedStage | null>
  /** Undefined if the arrangement draws everything as `children`. */
  readonly flow?: Flow
  readonly style?: CSSProperties
  /** The minimap, which is offered once the user has panned or zoomed. Undefined if there is none. */
  readonly minimap?: ReactNode
  /** Content drawn below everything on the stage, in screen pixels. */
  readonly backdrop?: ReactNode
  /** Content drawn above everything on the stage, in screen pixels. */
  readonly overlay?: ReactNode
  /** The content of the stage, in stage pixels. It pans and zooms with the viewport. */
  readonly children: ReactNode
  expandTo?(subject: Subject): boolean
}

/**
 * The base of every arrangement. Provides panning, zooming, keyboard navigation and revealing a
 * subject.
 */
export function Surface(props: SurfaceProps) {
  const page = usePage()
  const { arrangement, frameSize, geometry, home, painted, scrolls = false, expandTo } = props
  const { api } = useSession()
  const health = useValue(api)
  const frame = useRef<HTMLDivElement>(null)
  const view = useSurfaceView(geometry, frameSize, scrolls)
  const { show } = view
  useEffect(() => setFocusHome(page, home), [home])
  useMovingAttribute(frame)
  usePictureSubject(frame, geometry)
  useBringIntoView(frame, show)
  useArrowKeys({ frame, painted, geometry, frameSize, show })
  useCommands(view, useReveal({ geometry, frameSize, show, expandTo }))
  const isTallerThanFrame = scrolls && geometry.height * geometry.scale > frameSize.height + 1
  const extent = extentOf(geometry, frameSize)
  const isLoaded = useIsEngineLoaded()
  return (
    <SurfaceBody
      ref={frame}
      style={props.style}
      arrangement={arrangement}
      stale={health.state === 'silent'}
    >
      {props.backdrop}
      <FlowProvider geometry={geometry}>
        <Pane
          flow={props.flow}
          painted={painted}
          onMoved={view.onMoved}
          scrolls={scrolls}
          minZoom={view.minZoom}
          width={extent.width}
          height={extent.height + (frameSize.footerHeight ?? 0) / geometry.scale}
        >
          {props.children}
          <TraceMarks geometry={geometry} />
          <Suspense>{isLoaded && <ItemControls frame={frame} geometry={geometry} />}</Suspense>
        </Pane>
        <RequestLayer geometry={geometry} />
      </FlowProvider>
      <StoryLayer geometry={geometry} />
      {props.overlay}
      {isTallerThanFrame && <ScrollBar length={geometry.height} />}
      {view.moved && <StageTools minimap={props.minimap} onFit={view.fitAll} />}
    </SurfaceBody>
  )
}

interface BodyProps {
  readonly ref: RefObject<HTMLDivElement | null>
  readonly style: CSSProperties | undefined
  readonly arrangement: Arrangement
  readonly stale: boolean
  readonly children: ReactNode
}

/**
 * Subscribes to the zoom level separately from `Surface`, so that a level change re-renders only
 * the components that depend on it.
 */
function SurfaceBody({ ref, style, arrangement, stale, children }: BodyProps) {
  return (
    <div
      ref={ref}
      className="surface absolute inset-0"
      style={style}
      data-testid="graph"
      data-arrangement={arrangement}
      data-level={useZoomLevel()}
      data-stale={stale}
      data-beat={useAutoPause()?.component}
    >
      {children}
    </div>
  )
}

interface PaneProps {
  readonly flow: Flow | undefined
  readonly painted?: RefObject<PaintedStage | null>
  readonly onMoved: SurfaceView['onMoved']
  readonly scrolls: boolean
  readonly minZoom: number
  /** The extent to which panning is limited, in stage pixels. */
  readonly width: number
  readonly height: number
  readonly children: ReactNode
}

/**
 * The React Flow pane, which handles dragging and zooming. A click on the background clears the
 * selection.
 */
const Pane = memo(function Pane(props: PaneProps) {
  const { flow, painted, onMoved, scrolls, width, height, children } = props
  const page = usePage()
  const extent = useMemo(
    (): CoordinateExtent => [
      [0, 0],
      [width, height],
    ],
    [width, height],
  )
  return (
    <ReactFlow
      {...flow}
      nodesDraggable={false}
      nodesConnectable={false}
      nodesFocusable={false}
      edgesFocusable={false}
      elementsSelectable={false}
      minZoom={props.minZoom}
      maxZoom={ZOOM_MAX}
      translateExtent={extent}
      panOnScroll={scrolls}
      panOnScrollSpeed={1}
      zoomOnDoubleClick={false}
      disableKeyboardA11y
      deleteKeyCode={null}
      selectionKeyCode={null}
      panActivationKeyCode={null}
      onPaneClick={(event) => {
        if (painted?.current) painted.current.click(event)
        else select(page, undefined)
      }}
      onPaneContextMenu={(event) => painted?.current?.menu(event as React.MouseEvent)}
      onPaneMouseMove={(event) => painted?.current?.move(event)}
      onPaneMouseLeave={() => painted?.current?.leave()}
      onMoveEnd={onMoved}
    >
      <ViewportPortal>{children}</ViewportPortal>
    </ReactFlow>
  )
})

/**
 * Connects keyboard shortcuts and page commands to the viewport, and reveals each new selection if
 * the follow option is on.
 */
function useCommands({ zoomBy, fitAll }: SurfaceView, reveal: (subject: Subject) => void): void {
  const page = usePage()
  const { follow, toggle } = stageOptionsStore.use()
  const selection = uiStore.use((state) => state.selection)
  useEffect(() => {
    const zoomIn = () => zoomBy(ZOOM_STEP)
    const zoomOut = () => zoomBy(1 / ZOOM_STEP)
    const toggleFollow = () => toggle('follow')
    const toggleMinimap = () => toggle('minimap')
    const commands = { fit: fitAll, zoomIn, zoomOut, reveal, toggleMinimap, toggleFollow }
    page.stage = commands
    const unbind = bindKeys(page, {
      '+': shortcutHandler(page, zoomIn),
      'Shift++': shortcutHandler(page, zoomIn),
      '=': shortcutHandler(page, zoomIn),
      '-': shortcutHandler(page, zoomOut),
      '0': shortcutHandler(page, fitAll),
      f: shortcutHandler(page, toggleFollow),
    })
    return () => {
      if (page.stage === commands) page.stage = undefined
      unbind()
    }
  }, [zoomBy, fitAll, reveal, toggle])
  useEffect(() => {
    if (follow && selection) reveal(selection)
  }, [follow, selection, reveal])
}
