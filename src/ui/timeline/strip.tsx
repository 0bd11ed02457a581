import { SkipForward, ZoomIn, ZoomOut } from 'lucide-react'
import { type KeyboardEvent, memo, useEffect, useMemo, useRef, useState } from 'react'
import { clockText } from '../base/time'
import type { ActivityItem } from '../kinds/activity/item'
import { timersOf } from '../kinds/cluster/timers'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'
import { MARK_STYLES } from './mark-styles'
import {
  marksOf,
  positionInRange,
  type TimelineMark,
  type TimeRange,
  windowOf,
  zoomRange,
} from './marks'
import { useTimeline } from './timeline-state'

/**
 * The minimum distance between marks, in pixels: the width of an icon with a count, plus a margin.
 */
const MARK_PX = 36
const TIMERS_MAX = 24

/** The timeline's strip: virtual time from left to right, with a mark for each notable event. */
export function Strip({ session, lines }: { session: Session; lines: readonly ActivityItem[] }) {
  const range = useRange(session)
  const box = useRef<HTMLDivElement>(null)
  const width = useWidth(box)
  useWheel(box, range)
  const drag = useDrag(range, width)
  const { from, to } = range
  const marks = useMemo(
    () => marksOf(lines, { from, to }, MARK_PX / Math.max(200, width)),
    [lines, from, to, width],
  )
  return (
    <div className="flex min-w-0 flex-1 items-center gap-2">
      <EdgeLabel time={from} />
      <div
        ref={box}
        className="relative h-7 min-w-0 flex-1 touch-none overflow-hidden rounded-lg border border-line bg-stage"
        data-testid="strip"
        {...drag}
      >
        <UpcomingTimers session={session} range={range} />
        <NowMarker session={session} range={range} />
        <SelectedTimeMarker session={session} range={range} />
        <Marks marks={marks} />
      </div>
      <EdgeLabel time={to} />
      <RangeButtons range={range} />
    </div>
  )
}

function useRange(session: Session): TimeRange {
  const span = useTimeline((state) => state.span)
  const end = useTimeline((state) => state.end)
  const source = useMemo(
    () => derive([session.lab], () => windowOf(session.lab.get()?.time ?? 0, { span, end })),
    [session, span, end],
  )
  return useValue(source)
}

function useWidth(box: React.RefObject<HTMLDivElement | null>): number {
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
function useWheel(box: React.RefObject<HTMLDivElement | null>, range: TimeRange): void {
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
        showRange(panRange(latest.current, (sideways / width) * (to - from)))
      } else {
        showRange(zoomRange(latest.current, 1.0015 ** event.deltaY, (event.clientX - left) / width))
      }
    }
    element?.addEventListener('wheel', onWheel, { passive: false })
    return () => element?.removeEventListener('wheel', onWheel)
  }, [box])
}

function showRange({ from, to }: TimeRange): void {
  useTimeline.getState().setRange({ span: to - from, end: to })
}

function panRange({ from, to }: TimeRange, by: number): TimeRange {
  const shift = Math.max(-from, by)
  return { from: from + shift, to: to + shift }
}

/** Returns the pointer handlers that pan the timeline on a drag, and select a moment on a click. */
function useDrag(range: TimeRange, width: number) {
  const start = useRef<{ readonly x: number; readonly range: TimeRange }>(undefined)
  return {
    onPointerDown: (event: React.PointerEvent<HTMLDivElement>) => {
      if (event.target instanceof Element && event.target.closest('button')) return
      start.current = { x: event.clientX, range }
      event.currentTarget.setPointerCapture(event.pointerId)
    },
    onPointerMove: (event: React.PointerEvent<HTMLDivElement>) => {
      const drag = start.current
      if (!drag || Math.abs(event.clientX - drag.x) < 3) return
      const span = drag.range.to - drag.range.from
      showRange(panRange(drag.range, ((drag.x - event.clientX) / Math.max(1, width)) * span))
    },
    onPointerUp: (event: React.PointerEvent<HTMLDivElement>) => {
      const drag = start.current
      start.current = undefined
      if (!drag || Math.abs(event.clientX - drag.x) >= 3) return
      const { left, width } = event.currentTarget.getBoundingClientRect()
      const time = range.from + ((event.clientX - left) / width) * (range.to - range.from)
      useTimeline.getState().selectTime(Math.round(time))
    },
  }
}

function EdgeLabel({ time }: { readonly time: number }) {
  return (
    <span className="w-16 text-center font-mono text-xs text-muted tabular-nums" aria-hidden>
      {clockText(time, 0)}
    </span>
  )
}

function RangeButtons({ range }: { readonly range: TimeRange }) {
  const show = useTimeline((state) => state.setRange)
  const follows = useTimeline((state) => state.span === undefined && state.end === undefined)
  return (
    <fieldset className="flex shrink-0 gap-0.5" aria-label="Timeline range">
      <RangeButton
        label="Zoom in"
        icon={ZoomIn}
        onPress={() => showRange(zoomRange(range, 0.5, 1))}
      />
      <RangeButton
        label="Zoom out"
        icon={ZoomOut}
        onPress={() => showRange(zoomRange(range, 2, 1))}
      />
      <RangeButton
        label="Show all and follow the clock"
        icon={SkipForward}
        disabled={follows}
        onPress={() => show({})}
      />
    </fieldset>
  )
}

interface RangeButtonProps {
  readonly label: string
  readonly icon: typeof ZoomIn
  readonly disabled?: boolean
  onPress(): void
}

function RangeButton({ label, icon: Icon, disabled = false, onPress }: RangeButtonProps) {
  return (
    <button
      type="button"
      className="grid size-6 place-items-center rounded-md text-muted hover:bg-hover disabled:opacity-40"
      aria-label={label}
      title={label}
      aria-disabled={disabled}
      disabled={disabled}
      onClick={onPress}
    >
      <Icon size={14} aria-hidden />
    </button>
  )
}

/** The vertical line at the current virtual time. */
function NowMarker({ session, range }: { readonly session: Session; readonly range: TimeRange }) {
  const now = useValue(session.lab)?.time ?? 0
  const at = positionInRange(now, range)
  if (at < 0 || at > 1) return null
  return (
    <span
      className="pointer-events-none absolute inset-y-0 w-0.5 bg-accent"
      style={{ left: `${at * 100}%` }}
      aria-hidden
    />
  )
}

/** The dashed line at the past moment that the user has clicked. */
function SelectedTimeMarker({
  session,
  range,
}: {
  readonly session: Session
  readonly range: TimeRange
}) {
  const selectedTime = useTimeline((state) => state.selectedTime)
  const now = session.lab.get()?.time ?? 0
  if (selectedTime === undefined || selectedTime >= now || selectedTime < range.from) return null
  return (
    <span
      className="pointer-events-none absolute inset-y-0 border-l-2 border-dashed border-accent"
      style={{ left: `${positionInRange(selectedTime, range) * 100}%` }}
      aria-hidden
    />
  )
}

/**
 * A tick for each upcoming timer. Hidden from screen readers, since `NextTimer` describes the next
 * one.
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
            className="absolute inset-y-1.5 w-0.5 rounded-full bg-line-strong"
            style={{ left: `${positionInRange(timer.endMicros, range) * 100}%` }}
            title={`${clockText(timer.endMicros, 0)} ${timer.description}`}
          />
        ))}
    </span>
  )
}

/**
 * The timeline's marks, with a roving tab index: Tab reaches one mark, and the arrow keys reach the
 * others.
 */
function Marks({ marks }: { readonly marks: readonly TimelineMark[] }) {
  const [focusedId, setFocusedId] = useState('')
  const group = useRef<HTMLDivElement>(null)
  const tabStopId = marks.some(({ id }) => id === focusedId) ? focusedId : marks.at(-1)?.id
  const onKeyDown = (event: KeyboardEvent) => {
    const index = marks.findIndex(({ id }) => id === tabStopId)
    const steps: { readonly [key: string]: number } = {
      ArrowLeft: index - 1,
      ArrowRight: index + 1,
      Home: 0,
      End: marks.length - 1,
    }
    const next = marks[Math.min(marks.length - 1, Math.max(0, steps[event.key] ?? -1))]
    if (!(event.key in steps) || !next) return
    event.preventDefault()
    event.stopPropagation()
    setFocusedId(next.id)
    group.current?.querySelector<HTMLElement>(`[data-mark="${CSS.escape(next.id)}"]`)?.focus()
  }
  return (
    <div
      ref={group}
      role="toolbar"
      aria-label="What happened"
      className="contents"
      onKeyDown={onKeyDown}
    >
      {marks.map((mark) => (
        <StripMark
          key={mark.id}
          mark={mark}
          isTabStop={mark.id === tabStopId}
          onFocusMark={setFocusedId}
        />
      ))}
    </div>
  )
}

/**
 * Highlights the mark's lines in the feed, and selects the subject of the latest line that has one.
 */
function openMark({ lines }: TimelineMark): void {
  const subject = lines.findLast((line) => line.subjects.length > 0)?.subjects[0]
  useTimeline.getState().filter({ text: '', kind: undefined })
  useTimeline.getState().setHighlight(lines.map(({ id }) => id))
  useView.getState().set({ feedOpen: true })
  if (subject) useUi.getState().select(subject)
}

interface StripMarkProps {
  readonly mark: TimelineMark
  readonly isTabStop: boolean
  onFocusMark(id: string): void
}

const StripMark = memo(function StripMark({ mark, isTabStop, onFocusMark }: StripMarkProps) {
  const { icon: Icon, tone, label } = MARK_STYLES[mark.kind]
  const count = mark.lines.length
  // A merged timeline mark shows `+N` rather than the total. Its icon is that of one item, so a
  // total would suggest that all items are of that kind.
  const others = count > 1 ? `+${count - 1}` : ''
  const halfWidth = 12 + 4 * others.length
  return (
    <button
      type="button"
      tabIndex={isTabStop ? 0 : -1}
      className={`absolute top-1/2 flex h-5 min-w-5 -translate-x-1/2 -translate-y-1/2 items-center justify-center gap-px rounded-full px-1 text-xs font-bold tabular-nums hover:ring-1 hover:ring-current ${tone}`}
      style={{ left: `clamp(${halfWidth}px, ${mark.at * 100}%, 100% - ${halfWidth}px)` }}
      title={mark.title}
      aria-label={`${count === 1 ? label : `${count} events`}: ${mark.title.replaceAll('\n', ' ')}`}
      data-testid="mark"
      data-kind={mark.kind}
      data-count={count}
      data-mark={mark.id}
      onFocus={() => onFocusMark(mark.id)}
      onClick={() => openMark(mark)}
    >
      <Icon size={12} strokeWidth={2.5} aria-hidden />
      {others}
    </button>
  )
})
