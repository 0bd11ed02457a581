import './lesson-sheet.css'
import { ChevronDown, ChevronUp, SquareTerminal, TriangleAlert } from 'lucide-react'
import {
  type MouseEvent,
  type PointerEvent,
  type ReactNode,
  useEffect,
  useRef,
  useState,
} from 'react'
import { Button } from '../../base/controls/button'
import { shellStore } from '../../commands/shell/shell-state'
import { usePage } from '../../session/owners/contexts'
import { lessonStore, type OpenLesson, phaseOf, stepOf } from '../../session/teaching/open-lesson'
import LessonPanel from '../lesson-panel'
import { InlineText } from '../lesson-text'
import { useVerdict } from '../verdict'
import { keepOnePanel, setSheetUp, useIsSheetUp } from './sheet-state'

/** A shorter movement of the pointer, in pixels, is a tap. */
const DRAG_DISTANCE_MIN = 8

/** The lesson in a small window: a bar with the current goal, which pulls up to half the screen. */
export default function LessonSheet() {
  const page = usePage()
  const isUp = useIsSheetUp()
  const open = lessonStore.use((state) => state.open)
  const needsReading = lessonStore.use(({ open, opening, failure }) => {
    if (opening || failure) return opening ? 'opening' : 'failure'
    return open && `${open.status.step} ${phaseOf(open)}`
  })
  useEffect(() => {
    if (needsReading) setSheetUp(page, true)
  }, [needsReading])
  useEffect(() => keepOnePanel(page), [])
  const { height, handlers } = useDrag(isUp)
  const Chevron = isUp ? ChevronDown : ChevronUp
  return (
    <aside
      className="lesson-sheet"
      style={{ height }}
      aria-label="Lesson sheet"
      data-testid="lesson-sheet"
      data-up={isUp}
    >
      <div className="flex items-center gap-1.5 pr-2">
        <button
          type="button"
          className="lesson-sheet-handle"
          aria-expanded={isUp}
          aria-controls="lesson-sheet-content"
          data-testid="lesson-sheet-handle"
          {...handlers}
        >
          <Chevron size={18} aria-hidden className="shrink-0 text-muted" />
          <span className="line-clamp-3">
            {isUp || !open || open.lesson.exam ? (
              <b className="text-sm leading-[17px]">{open?.lesson.title ?? 'Lesson'}</b>
            ) : (
              <Summary open={open} />
            )}
          </span>
        </button>
        {isUp && <TerminalButton />}
      </div>
      <div id="lesson-sheet-content" className="lesson-sheet-content" hidden={!isUp && !height}>
        <LessonPanel showsGoalsOnly={false} />
      </div>
    </aside>
  )
}

/** What the user should attend to: the question, a mistake, the first unmet goal or the result. */
function Summary({ open }: { readonly open: OpenLesson }): ReactNode {
  const { goals, mistakes } = stepOf(open)
  const { status } = open
  const phase = phaseOf(open)
  if (useVerdict(open)?.type === 'differed') return <b>Your experiment differed</b>
  if (phase === 'question') return <b>Make your prediction</b>
  if (phase === 'done') return <b className="text-green">The step is done. See why</b>
  const mistake = mistakes.find((_, index) => status.mistakes[index]?.holds)
  if (mistake) {
    return (
      <span className="text-amber">
        <TriangleAlert size={14} role="img" aria-label="Mistake" className="inline" />{' '}
        <InlineText inlines={mistake.message.sentence} />
      </span>
    )
  }
  const index = goals.findIndex((_, index) => !status.goals[index]?.holds)
  const goal = goals[index]
  if (!goal) return 'Checking that this lasts…'
  return (
    <>
      <b>{goals.length > 1 ? `Goal ${index + 1} of ${goals.length}:` : 'Goal:'}</b>{' '}
      <InlineText inlines={goal.sentence} />
    </>
  )
}

/** Stands in for the footer's button, which is hidden while the sheet is up. */
function TerminalButton() {
  const toggle = shellStore.use((state) => state.toggle)
  return (
    <Button
      icon={SquareTerminal}
      className="shrink-0"
      data-testid="lesson-sheet-terminal"
      onClick={toggle}
    >
      Terminal
    </Button>
  )
}

/**
 * The handle's events. The sheet follows a drag, and then snaps in its direction. `height` is in
 * pixels, and undefined unless the user is dragging.
 */
function useDrag(isUp: boolean) {
  const page = usePage()
  const start = useRef<{ readonly y: number; readonly height: number }>(undefined)
  const [height, setHeight] = useState<number>()
  const hasDragged = useRef(false)
  const end = () => {
    start.current = undefined
    setHeight(undefined)
  }
  const handlers = {
    onPointerDown({ currentTarget, pointerId, clientY }: PointerEvent<HTMLElement>) {
      currentTarget.setPointerCapture(pointerId)
      hasDragged.current = false
      start.current = { y: clientY, height: currentTarget.closest('aside')?.offsetHeight ?? 0 }
    },
    onPointerMove({ clientY }: PointerEvent) {
      const from = start.current
      if (!from) return
      hasDragged.current ||= Math.abs(from.y - clientY) >= DRAG_DISTANCE_MIN
      if (hasDragged.current) setHeight(from.height + from.y - clientY)
    },
    onPointerUp({ clientY }: PointerEvent) {
      if (start.current && hasDragged.current) setSheetUp(page, clientY < start.current.y)
      end()
    },
    onPointerCancel: end,
    onClick({ detail: clickCount }: MouseEvent) {
      // A mouse's drag ends in a click, too. The keyboard's click has no count.
      if (clickCount === 0 || !hasDragged.current) setSheetUp(page, !isUp)
    },
  }
  return { height, handlers }
}
