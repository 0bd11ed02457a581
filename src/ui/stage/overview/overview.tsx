import { useReactFlow, useReactFlowStoreApi, useViewport } from '@xyflow/react'
import {
  type KeyboardEvent,
  type MouseEvent,
  type Ref,
  type RefObject,
  useCallback,
  useEffect,
  useImperativeHandle,
  useRef,
  useState,
} from 'react'
import { inflate, type Point, type Rect } from '../../base/rect'
import { usePage } from '../../session/owners/contexts'
import type { Subject } from '../../session/subject'
import { announce } from '../../session/view/announce'
import { usePalette } from '../../session/view/palette'
import { usePointedAt } from '../../session/view/pointed-at'
import { openMenu, uiStore } from '../../session/view/ui-state'
import { selectByClick } from '../close-ups/double-click'
import { podSubject } from '../pods/pod-cell'
import { opensMenu } from '../stage-item'
import type { PaintedStage } from '../surface/painted-stage'
import { placedAt } from '../surface/placement'
import { focusTarget, rovingStore } from '../surface/roving-focus'
import { subjectId } from '../surface/surface-geometry'
import { type OverviewInput, OverviewRenderer, type OverviewRole } from './overview-renderer'
import {
  describeOverviewItem,
  type OverviewScene,
  overviewIdAt,
  overviewRect,
  overviewRects,
} from './overview-scene'
import { toScreen } from './paint-target'
import { useOverviewScene } from './use-overview-scene'

/** An item under the pointer, and the pointer's position on the overview. */
interface Hovered extends Point {
  readonly id: string
}

interface Props {
  readonly ref: Ref<PaintedStage>
  readonly role: OverviewRole
}

/**
 * The overview: the whole stage painted on a canvas. Its items can be hovered, selected and focused
 * like those on the cards.
 */
export default function Overview({ ref, role }: Props) {
  const page = usePage()
  const scene = useOverviewScene()
  const frame = useRef<HTMLDivElement>(null)
  const [hovered, setHovered] = useState<Hovered>()
  const has = (id: string) => overviewRect(scene, id) !== undefined
  const current = rovingStore.use((state) => focusTarget(state, has))
  const { moveTo } = rovingStore(page.run).getState()
  const [focused, setFocused] = useState(false)
  const selection = uiStore.use((state) => state.selection)
  const selected = selection && subjectId(selection)
  const focusId = has(current) ? current : homeOf(scene)
  const isStage = role === 'stage'
  const leave = useCallback(() => setHovered(undefined), [])
  useOverviewRenderer(frame, { scene, role, palette: usePalette() }, leave)
  const { screenToFlowPosition, flowToScreenPosition } = useReactFlow()
  const idAtPointer = ({ clientX, clientY }: MouseEvent) => {
    const { x, y } = screenToFlowPosition({ x: clientX, y: clientY })
    return overviewIdAt(scene, x, y)
  }
  const openMenuOf = (id: string, x: number, y: number) => {
    openMenu(page, { subject: subjectOf(id), x, y, opener: frame.current })
  }
  useImperativeHandle(ref, () => ({
    isShown: isStage,
    rects: () => overviewRects(scene),
    focus(id) {
      moveTo(id)
      frame.current?.focus({ preventScroll: true })
      announce(page, describeOverviewItem(scene, id))
    },
    click(event) {
      const id = idAtPointer(event)
      selectByClick(page, id === undefined ? undefined : subjectOf(id))
      if (id !== undefined) moveTo(id)
      frame.current?.focus({ preventScroll: true })
    },
    menu(event) {
      if (!isStage) return
      event.preventDefault()
      const id = idAtPointer(event)
      if (id === undefined) return
      moveTo(id)
      openMenuOf(id, event.clientX, event.clientY)
    },
    move(event) {
      if (!isStage) return
      const id = idAtPointer(event)
      const { left, top } = frame.current!.getBoundingClientRect()
      setHovered(id === undefined ? id : { id, x: event.clientX - left, y: event.clientY - top })
    },
    leave,
  }))
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (!opensMenu(event)) return
    event.preventDefault()
    event.stopPropagation()
    const rect = overviewRect(scene, focusId)
    if (!rect) return
    const { x, y } = flowToScreenPosition({ x: rect.x, y: rect.y + rect.height })
    openMenuOf(focusId, x + 6, y)
  }
  const outline = (name: keyof typeof MARK_GAPS, id: string | undefined) => {
    const rect = isStage && id !== undefined && overviewRect(scene, id)
    return rect && <Outline name={name} rect={rect} />
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: has role="application" while it is the stage
    <div
      ref={frame}
      {...(isStage
        ? {
            role: 'application',
            'aria-roledescription': 'cluster overview',
            'aria-label': describeOverviewItem(scene, focusId),
            tabIndex: 0,
            'data-testid': 'overview',
          }
        : { 'aria-hidden': true })}
      className="stage-layer overview"
      data-role={role}
      data-machines={scene.summaries.size}
      data-pods={scene.cells.podIndex.count}
      data-current={focusId}
      onKeyDown={onKeyDown}
      onFocus={() => setFocused(true)}
      onBlur={() => setFocused(false)}
    >
      {isStage && <ListedOutlines scene={scene} />}
      {outline('hovered', hovered?.id)}
      {outline('selected', selected)}
      {focused && outline('focused', focusId)}
      {isStage && hovered && (
        <div
          className="floating overview-tip"
          style={{ left: hovered.x, top: hovered.y }}
          aria-hidden
        >
          {describeOverviewItem(scene, hovered.id)}
        </div>
      )}
    </div>
  )
}

/** The gap between an item and each kind of outline, in screen pixels. */
const MARK_GAPS = { hovered: 1, selected: 2, focused: 4 }

function Outline({ name, rect }: { readonly name: keyof typeof MARK_GAPS; readonly rect: Rect }) {
  const style = placedAt(inflate(toScreen(useViewport(), rect), MARK_GAPS[name]))
  return <div className="placed stage-mark overview-mark" data-mark={name} style={style} />
}

/** Outlines the objects that kubectl has listed. It uses one SVG path, because there may be thousands of pods. */
function ListedOutlines({ scene }: { readonly scene: OverviewScene }) {
  const listed = usePointedAt((state) => state.listed)
  const { x, y, zoom } = useViewport()
  if (listed.size === 0) return null
  const path = [...listed.keys()]
    .flatMap((id) => overviewRect(scene, id) ?? [])
    .map((rect) => `M${rect.x},${rect.y}h${rect.width}v${rect.height}h${-rect.width}z`)
  return (
    <svg className="absolute size-full fill-none stroke-accent" aria-hidden>
      <path
        d={path.join('')}
        transform={`translate(${x} ${y}) scale(${zoom})`}
        strokeWidth={1.5 / zoom}
      />
    </svg>
  )
}

function homeOf({ model }: OverviewScene): string {
  return `machine:${model.balancers[0] ?? model.masters[0] ?? model.workers[0]}`
}

function subjectOf(id: string): Subject {
  const kind = id.slice(0, id.indexOf(':'))
  const key = id.slice(kind.length + 1)
  return kind === 'pod' ? podSubject(key) : { kind: kind as Subject['kind'], key }
}

/**
 * Keeps the overview canvas up to date without re-rendering React while the viewport moves. Calls
 * `clearHover` on each move, since the hovered item is then no longer under the pointer.
 */
function useOverviewRenderer(
  frame: RefObject<HTMLElement | null>,
  { scene, palette, role }: OverviewInput,
  clearHover: () => void,
): void {
  const store = useReactFlowStoreApi().viewportStore
  const renderer = useRef<OverviewRenderer>(undefined)
  useEffect(() => {
    if (!frame.current) return
    const instance = new OverviewRenderer(frame.current)
    renderer.current = instance
    const syncView = () => {
      const { transform, width, height } = store.getState()
      instance.view = { x: transform[0], y: transform[1], zoom: transform[2], width, height }
    }
    syncView()
    const unsubscribe = store.subscribe(({ transform }, before) => {
      syncView()
      if (transform !== before.transform) clearHover()
    })
    return () => {
      unsubscribe()
      instance.close()
    }
  }, [frame, store, clearHover])
  useEffect(() => {
    if (renderer.current) renderer.current.input = { scene, palette, role }
  }, [scene, palette, role])
}
