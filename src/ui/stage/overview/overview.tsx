import { useStoreApi } from '@xyflow/react'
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
import { usePage } from '../../session/owners/contexts'
import type { Subject } from '../../session/subject'
import { openMenu, useUi } from '../../session/ui-state'
import { announce } from '../../session/view/announce'
import { usePalette } from '../../session/view/palette'
import { selectByClick } from '../close-ups/double-click'
import { podSubject } from '../pods/pod-cell'
import { opensMenu } from '../stage-item'
import type { PaintedStage } from '../surface/painted-stage'
import { focusTarget, rovingStore, useRoving } from '../surface/roving-focus'
import { subjectId } from '../surface/surface-geometry'
import { type Marks, OverviewRenderer, type OverviewRole } from './overview-renderer'
import {
  describeOverviewItem,
  type OverviewScene,
  overviewIdAt,
  overviewRect,
  overviewRects,
} from './overview-scene'
import { useOverviewScene } from './use-overview-scene'

interface Tooltip {
  readonly x: number
  readonly y: number
  readonly text: string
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
  const [hovered, setHovered] = useState<string>()
  const has = (id: string) => overviewRect(scene, id) !== undefined
  const current = useRoving((state) => focusTarget(state, has))
  const { moveTo } = rovingStore(page.run).getState()
  const [focused, setFocused] = useState(false)
  const [tooltip, setTooltip] = useState<Tooltip>()
  const selection = useUi((state) => state.selection)
  const selected = selection && subjectId(selection)
  const focusId = has(current) ? current : homeOf(scene)
  const isStage = role === 'stage'
  const marks = isStage ? { hovered, selected, focused: focused ? focusId : undefined } : {}
  const leave = useCallback(() => {
    setHovered(undefined)
    setTooltip(undefined)
  }, [])
  const getView = useOverviewRenderer(frame, scene, { ...marks, role }, leave)
  const idAtPointer = (event: MouseEvent) => {
    const box = frame.current?.getBoundingClientRect()
    const { x, y, zoom } = getView()
    if (!box) return undefined
    return overviewIdAt(
      scene,
      (event.clientX - box.left - x) / zoom,
      (event.clientY - box.top - y) / zoom,
    )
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
      setHovered(id)
      const box = frame.current?.getBoundingClientRect()
      const text = id === undefined ? '' : describeOverviewItem(scene, id)
      setTooltip(
        box && text ? { x: event.clientX - box.left, y: event.clientY - box.top, text } : undefined,
      )
    },
    leave,
  }))
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (!opensMenu(event)) return
    event.preventDefault()
    event.stopPropagation()
    const rect = overviewRect(scene, focusId)
    const box = frame.current?.getBoundingClientRect()
    const { x, y, zoom } = getView()
    if (rect && box) {
      openMenuOf(
        focusId,
        box.left + x + rect.x * zoom + 6,
        box.top + y + (rect.y + rect.height) * zoom,
      )
    }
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
      className="overview"
      data-role={role}
      data-machines={scene.summaries.size}
      data-pods={scene.cells.podIndex.count}
      data-current={focusId}
      onKeyDown={onKeyDown}
      onFocus={() => setFocused(true)}
      onBlur={() => setFocused(false)}
    >
      {isStage && tooltip && (
        <div className="overview-tip" style={{ left: tooltip.x, top: tooltip.y }} aria-hidden>
          {tooltip.text}
        </div>
      )}
    </div>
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
 * Keeps the overview canvas up to date without re-rendering React while the viewport moves, and
 * returns a getter for the current view. Calls `clearHover` on each move, since the hovered item is
 * then no longer under the pointer.
 */
function useOverviewRenderer(
  frame: RefObject<HTMLElement | null>,
  scene: OverviewScene,
  marks: Marks & { readonly role: OverviewRole },
  clearHover: () => void,
) {
  const store = useStoreApi()
  const palette = usePalette()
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
    if (renderer.current) renderer.current.palette = palette
  }, [palette])
  useEffect(() => {
    if (renderer.current) renderer.current.scene = scene
  }, [scene])
  const { hovered, selected, focused, role } = marks
  useEffect(() => {
    if (renderer.current) renderer.current.role = role
  }, [role])
  useEffect(() => {
    if (renderer.current) renderer.current.marks = { hovered, selected, focused }
  }, [hovered, selected, focused])
  return () => {
    const [x, y, zoom] = store.getState().transform
    return { x, y, zoom }
  }
}
