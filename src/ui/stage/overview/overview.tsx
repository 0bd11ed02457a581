import './overview.css'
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
import { announce } from '../../base/announce'
import { usePalette } from '../../base/theme/palette'
import { type Subject, useUi } from '../../session/ui-state'
import { podSubject } from '../pods/pod-cell'
import { opensMenu } from '../stage-item'
import type { PaintedStage } from '../surface/painted-stage'
import { subjectId } from '../surface/places'
import { focusPlace, useRoving } from '../surface/roving-focus'
import { type Marks, OverviewRenderer, type OverviewRole } from './overview-renderer'
import {
  type OverviewScene,
  overviewIdAt,
  overviewName,
  overviewRect,
  overviewRects,
} from './overview-scene'
import { useOverviewScene } from './overview-scene-hook'

interface Tip {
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
export function Overview({ ref, role }: Props) {
  const scene = useOverviewScene()
  const frame = useRef<HTMLDivElement>(null)
  const [hovered, setHovered] = useState<string>()
  const has = (id: string) => overviewRect(scene, id) !== undefined
  const current = useRoving((state) => focusPlace(state, has))
  const { moveTo } = useRoving.getState()
  const [focused, setFocused] = useState(false)
  const [tip, setTip] = useState<Tip>()
  const selection = useUi((state) => state.selection)
  const selected = selection && subjectId(selection)
  const at = has(current) ? current : homeOf(scene)
  const isStage = role === 'stage'
  const marks = isStage ? { hovered, selected, focused: focused ? at : undefined } : {}
  const leave = useCallback(() => {
    setHovered(undefined)
    setTip(undefined)
  }, [])
  const getView = useRendering(frame, scene, { ...marks, role }, leave)
  const pointed = (event: MouseEvent) => {
    const box = frame.current?.getBoundingClientRect()
    const { x, y, zoom } = getView()
    if (!box) return undefined
    return overviewIdAt(
      scene,
      (event.clientX - box.left - x) / zoom,
      (event.clientY - box.top - y) / zoom,
    )
  }
  const openMenu = (id: string, x: number, y: number) => {
    useUi.getState().openMenu({ subject: subjectOf(id), x, y, opener: frame.current })
  }
  useImperativeHandle(ref, () => ({
    isShown: isStage,
    rects: () => overviewRects(scene),
    focus(id) {
      moveTo(id)
      frame.current?.focus({ preventScroll: true })
      announce(overviewName(scene, id))
    },
    click(event) {
      const id = pointed(event)
      useUi.getState().select(id === undefined ? undefined : subjectOf(id))
      if (id !== undefined) moveTo(id)
      frame.current?.focus({ preventScroll: true })
    },
    menu(event) {
      if (!isStage) return
      event.preventDefault()
      const id = pointed(event)
      if (id === undefined) return
      moveTo(id)
      openMenu(id, event.clientX, event.clientY)
    },
    move(event) {
      if (!isStage) return
      const id = pointed(event)
      setHovered(id)
      const box = frame.current?.getBoundingClientRect()
      const text = id === undefined ? '' : overviewName(scene, id)
      setTip(
        box && text ? { x: event.clientX - box.left, y: event.clientY - box.top, text } : undefined,
      )
    },
    leave,
  }))
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (!opensMenu(event)) return
    event.preventDefault()
    event.stopPropagation()
    const rect = overviewRect(scene, at)
    const box = frame.current?.getBoundingClientRect()
    const { x, y, zoom } = getView()
    if (rect && box) {
      openMenu(at, box.left + x + rect.x * zoom + 6, box.top + y + (rect.y + rect.height) * zoom)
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
            'aria-label': overviewName(scene, at),
            tabIndex: 0,
            'data-testid': 'overview',
          }
        : { 'aria-hidden': true })}
      className="overview"
      data-role={role}
      data-machines={scene.signs.size}
      data-pods={scene.cells.board.count}
      data-current={at}
      onKeyDown={onKeyDown}
      onFocus={() => setFocused(true)}
      onBlur={() => setFocused(false)}
    >
      {isStage && tip && (
        <div className="overview-tip" style={{ left: tip.x, top: tip.y }} aria-hidden>
          {tip.text}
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
function useRendering(
  frame: RefObject<HTMLElement | null>,
  scene: OverviewScene,
  marks: Marks & { readonly role: OverviewRole },
  leave: () => void,
) {
  const store = useStoreApi()
  const palette = usePalette()
  const renderer = useRef<OverviewRenderer>(undefined)
  useEffect(() => {
    if (!frame.current) return
    const own = new OverviewRenderer(frame.current)
    renderer.current = own
    const follow = () => {
      const { transform, width, height } = store.getState()
      own.view = { x: transform[0], y: transform[1], zoom: transform[2], width, height }
    }
    follow()
    const unsubscribe = store.subscribe(({ transform }, before) => {
      follow()
      if (transform !== before.transform) leave()
    })
    return () => {
      unsubscribe()
      own.close()
    }
  }, [frame, store, leave])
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
