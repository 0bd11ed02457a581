import { ZoomIn } from 'lucide-react'
import { type KeyboardEvent, memo, useEffect, useMemo, useRef, useState } from 'react'
import { MenuButton, type MenuEntry } from '../base/controls/menu-button'
import { clockText } from '../base/time'

import type { ActivityItem } from '../kinds/activity/item'
import { timersOf } from '../kinds/cluster/timers'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useLab, useValue } from '../session/sources/hooks'
import { select } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { Band } from './band'
import {
  marksOf,
  positionInRange,
  type TimelineMark,
  type TimeRange,
  windowOf,
  zoomRange,
} from './marks'
import { timelineStore } from './timeline-state'

/** The minimum distance between marks, in pixels, so that each can be pressed. */
const MARK_PX = 18
const TIMERS_MAX = 24

/**
 * The timeline: virtual time from left to right, with a band for the app's health, and a
 * tick for each notable caption. It is a single slider, whose value is the moment that Go back shows.
 */
export function Strip({ session, lines }: { session: Session; lines: readonly ActivityItem[] }) {
  const range = useRange()
  const box = useRef<HTMLDivElement>(null)
  const width = useWidth(box)
  useWheel(box, range)
  const { from, to } = range
  const marks = useMemo(
    () => marksOf(lines, { from, to }, MARK_PX / Math.max(100, width)),
    [lines, from, to, width],
  )
  const drag = useDrag(range, width, marks)
  const [pointedTime, setPointedTime] = useState<number>()
  const selectedTime = timelineStore.use((state) => state.selectedTime)
  const selected = marks.find((mark) => timeOfMark(mark) === selectedTime)
  const moment = selectedTime === undefined ? 'Now' : clockText(selectedTime, 0)
  return (
    <div
      ref={box}
      role="slider"
      tabIndex={0}
      aria-label="Timeline"
      aria-valuemin={from}
      aria-valuemax={to}
      aria-valuenow={Math.min(to, Math.max(from, selectedTime ?? to))}
      aria-valuetext={selected?.title ?? moment}
      title={`${clockText(from, 0)} to ${clockText(to, 0)}. Scroll or press + and - to zoom, and 0 to show all.`}
      className="relative flex h-9 min-w-0 flex-1 flex-col cursor-pointer touch-none overflow-hidden rounded max-[720px]:hidden"
      data-testid="strip"
      onKeyDown={(event) => handleKey(session, event, marks, range)}
      onDoubleClick={() => timelineStore(session).getState().setRange({})}
      {...drag}
      onPointerMove={(event) => {
        drag.onPointerMove(event)
        setPointedTime(timeAt(event, range))
      }}
      onPointerLeave={() => setPointedTime(undefined)}
    >
      <Band range={range} width={width} pointedTime={pointedTime ?? selectedTime} />
      <UpcomingTimers session={session} range={range} />
      {marks.map((mark) => (
        <StripMark key={mark.id} mark={mark} />
      ))}
      <SelectedTimeMarker session={session} range={range} />
    </div>
  )
}

/** The time under the pointer. */
export function timeAt({ clientX, currentTarget }: React.PointerEvent, range: TimeRange): number {
  const { left, width } = currentTarget.getBoundingClientRect()
  return Math.round(range.from + ((clientX - left) / width) * (range.to - range.from))
}

/** On a touch screen, the menu that takes the place of the timeline's wheel, keys and double click. */
export function ZoomMenu({ session }: { readonly session: Session }) {
  const range = useRange()
  const entries = (): MenuEntry[] => {
    const { selectedTime = session.lab.get()?.time ?? 0, setRange } =
      timelineStore(session).getState()
    const zoom = (factor: number) => () => zoomAround(session, selectedTime, range, factor)
    return [
      { id: 'zoom-in', label: 'Zoom in', run: zoom(1 / 4) },
      { id: 'zoom-out', label: 'Zoom out', run: zoom(4) },
      { id: 'show-all', label: 'Show all', run: () => setRange({}) },
    ]
  }
  return (
    <MenuButton
      label="Zoom the timeline"
      groups={() => [entries()]}
      className="btn btn-quiet shrink-0 px-2 not-any-pointer-coarse:hidden"
      testId="timeline-zoom"
    >
      <ZoomIn size={14} aria-hidden />
    </MenuButton>
  )
}

/** Zooms around a moment, or around the end of the range that is nearest to it. */
function zoomAround(session: Session, time: number, range: TimeRange, factor: number): void {
  showRange(
    session,
    zoomRange(range, factor, Math.min(1, Math.max(0, positionInRange(time, range)))),
  )
}

/** The moment that selecting a mark chooses: that of its last caption. */
function timeOfMark({ lines }: TimelineMark): number {
  return lines.at(-1)!.time
}

/** The arrow keys, Home and End select a mark, and Enter opens it. `+`, `-` and `0` zoom. */
function handleKey(
  session: Session,
  event: KeyboardEvent,
  marks: readonly TimelineMark[],
  range: TimeRange,
): void {
  const {
    selectedTime = Number.POSITIVE_INFINITY,
    selectTime,
    setRange,
  } = timelineStore(session).getState()
  const select = (mark: TimelineMark | undefined) => selectTime(mark && timeOfMark(mark))
  const current = marks.findLast((mark) => timeOfMark(mark) <= selectedTime)
  const actions = new Map<string, () => void>([
    [
      'ArrowLeft',
      () => select(marks.findLast((mark) => timeOfMark(mark) < selectedTime) ?? marks[0]),
    ],
    ['ArrowRight', () => select(marks.find((mark) => timeOfMark(mark) > selectedTime))],
    ['Home', () => select(marks[0])],
    ['End', () => select(marks.at(-1))],
    ['Enter', () => current && openMark(session, current)],
    ['+', () => zoomAround(session, selectedTime, range, 0.5)],
    ['-', () => zoomAround(session, selectedTime, range, 2)],
    ['0', () => setRange({})],
  ])
  const action = actions.get(event.key)
  if (!action || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  event.stopPropagation()
  action()
}

export function useRange(): TimeRange {
  const span = timelineStore.use((state) => state.span)
  const end = timelineStore.use((state) => state.end)
  return useLab(
    (state) => {
      const { time = 0, startTime } = state ?? {}
      return windowOf(time, { span, end }, startTime)
    },
    [span, end],
  )
}

export function useWidth(box: React.RefObject<HTMLDivElement | null>): number {
  const [width, setWidth] = useState(900)
  useEffect(() => {
    const element = box.current
    if (!element) return
    const observer = new ResizeObserver(() => setWidth(element.clientWidth))
    observer.observe(element)
    return () => observer.disconnect()
  }, [box])
  return width
}

/**
 * Makes the mouse wheel zoom the timeline around the pointer. Horizontal scrolling, or Shift, pans
 * it.
 */
export function useWheel(box: React.RefObject<HTMLDivElement | null>, range: TimeRange): void {
  const session = useSession()
  const latest = useRef(range)
  latest.current = range
  useEffect(() => {
    const element = box.current
    const onWheel = (event: WheelEvent) => {
      event.preventDefault()
      const { left, width } = element!.getBoundingClientRect()
      const { from, to } = latest.current
      const sideways = event.shiftKey ? event.deltaY : event.deltaX
      if (Math.abs(sideways) > Math.abs(event.shiftKey ? 0 : event.deltaY)) {
        showRange(session, panRange(latest.current, (sideways / width) * (to - from)))
      } else {
        showRange(
          session,
          zoomRange(latest.current, 1.0015 ** event.deltaY, (event.clientX - left) / width),
        )
      }
    }
    element?.addEventListener('wheel', onWheel, { passive: false })
    return () => element?.removeEventListener('wheel', onWheel)
  }, [session, box])
}

function showRange(session: Session, { from, to }: TimeRange): void {
  timelineStore(session)
    .getState()
    .setRange({ span: to - from, end: to })
}

function panRange({ from, to }: TimeRange, by: number): TimeRange {
  const shift = Math.max(-from, by)
  return { from: from + shift, to: to + shift }
}

/** Returns the pointer handlers: a drag pans, and a click selects a moment or opens a mark. */
function useDrag(range: TimeRange, width: number, marks: readonly TimelineMark[]) {
  const session = useSession()
  const start = useRef<{ x: number; range: TimeRange; mark: TimelineMark | undefined }>(undefined)
  return {
    onPointerDown: (event: React.PointerEvent<HTMLDivElement>) => {
      const id = (event.target as Element).closest('[data-mark]')?.getAttribute('data-mark')
      start.current = { x: event.clientX, range, mark: marks.find((mark) => mark.id === id) }
      event.currentTarget.setPointerCapture(event.pointerId)
    },
    onPointerMove: (event: React.PointerEvent<HTMLDivElement>) => {
      const drag = start.current
      if (!drag || Math.abs(event.clientX - drag.x) < 3) return
      const span = drag.range.to - drag.range.from
      showRange(
        session,
        panRange(drag.range, ((drag.x - event.clientX) / Math.max(1, width)) * span),
      )
    },
    onPointerCancel: () => {
      start.current = undefined
    },
    onPointerUp: (event: React.PointerEvent<HTMLDivElement>) => {
      const drag = start.current
      start.current = undefined
      if (!drag || Math.abs(event.clientX - drag.x) >= 3) return

      timelineStore(session)
        .getState()
        .selectTime(drag.mark ? timeOfMark(drag.mark) : timeAt(event, range))
      if (drag.mark) openMark(session, drag.mark)
    },
  }
}

/** The dashed line at the past moment that the user has clicked. */
function SelectedTimeMarker({
  session,
  range,
}: {
  readonly session: Session
  readonly range: TimeRange
}) {
  const selectedTime = timelineStore.use((state) => state.selectedTime)
  const now = session.lab.get()?.time ?? 0
  if (selectedTime === undefined || selectedTime >= now || selectedTime < range.from) return null
  return (
    <span
      className="pointer-events-none absolute top-3.5 bottom-0 border-l-2 border-dashed border-accent"
      style={{ left: `${positionInRange(selectedTime, range) * 100}%` }}
      aria-hidden
    />
  )
}

/**
 * A tick for each upcoming timer. Hidden from screen readers, since the narrator describes the
 * next one.
 */
function UpcomingTimers({
  session,
  range,
}: {
  readonly session: Session
  readonly range: TimeRange
}) {
  const source = useMemo(() => {
    const timers = timersOf(session)
    return derive([timers], () => timers.get().slice(0, TIMERS_MAX))
  }, [session])
  const timers = useValue(source)
  return (
    <span aria-hidden data-testid="ahead" data-count={timers.length}>
      {timers
        .filter(({ endMicros }) => endMicros >= range.from && endMicros <= range.to)
        .map((timer) => (
          <span
            key={timer.id}
            className="absolute bottom-1 h-1.5 w-0.5 rounded-full bg-line-strong"
            style={{ left: `${positionInRange(timer.endMicros, range) * 100}%` }}
            title={`${clockText(timer.endMicros, 0)} ${timer.description}`}
          />
        ))}
    </span>
  )
}

/**
 * Highlights the mark's lines in the feed, and selects the subject of the latest line that has one.
 */
function openMark(session: Session, { lines }: TimelineMark): void {
  const subject = lines.findLast((line) => line.subjects.length > 0)?.subjects[0]
  timelineStore(session).getState().filter({ text: '', kind: 'caption' })
  timelineStore(session)
    .getState()
    .setHighlight(lines.map(({ id }) => id))
  viewStore(session.page).getState().set({ feedOpen: true })
  if (subject) select(session.page, subject)
}

const StripMark = memo(function StripMark({ mark }: { readonly mark: TimelineMark }) {
  return (
    <span
      className="absolute bottom-0 flex h-5 w-4 -translate-x-1/2 items-end justify-center pb-0.5 text-muted hover:text-accent"
      style={{ left: `clamp(1px, ${mark.at * 100}%, 100% - 1px)` }}
      title={mark.title}
      data-testid="mark"
      data-kind={mark.kind}
      data-mark={mark.id}
    >
      <span className="h-1.5 w-0.5 rounded-full bg-current" />
    </span>
  )
})
