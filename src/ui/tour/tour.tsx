import { ArrowLeft, ArrowRight, Check, X } from 'lucide-react'
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react'
import { announce } from '../base/announce'
import { usePresenter } from '../base/presenter-mode'
import { type Box, placeCard } from './place-card'
import { type TourStep, tourSteps } from './steps'
import { useTour } from './tour-state'

/** How often the anchor's position is polled, because panels move and machines appear. */
const POLL_INTERVAL_MS = 200

/**
 * Shows the tour's card next to the current step's anchor. The card is not modal, so the page stays
 * usable.
 */
export function Tour() {
  const open = useTour((state) => state.open)
  const isPresenting = usePresenter((state) => state.on)
  return open && !isPresenting ? <Card /> : null
}

function Card() {
  const { step, isOpenedByUser, goTo, close } = useTour()
  const index = Math.min(step, tourSteps.length - 1)
  const current = tourSteps[index]!
  const last = index === tourSteps.length - 1
  const card = useRef<HTMLElement>(null)
  const heading = useRef<HTMLHeadingElement>(null)
  const [takesFocus, setTakesFocus] = useState(isOpenedByUser)
  const id = useId()
  const opener = useRef(document.activeElement)
  useEffect(() => current.prepare?.(), [current])
  useEffect(() => {
    if (takesFocus) heading.current?.focus()
    else announce(`A tour in ${tourSteps.length} steps is at the end of this page.`)
  }, [takesFocus])
  const { anchor, isDone } = useStepStatus(current)
  const position = useCardPosition(card, anchor, `${index} ${isDone}`)
  const go = (next: number) => {
    setTakesFocus(true)
    goTo(next)
    heading.current?.focus()
  }
  const end = (finished: boolean) => {
    close(finished)
    if (opener.current instanceof HTMLElement) opener.current.focus()
  }
  return (
    <>
      {anchor && <div className="tour-ring" style={ringStyle(anchor)} aria-hidden />}
      <section
        ref={card}
        role="dialog"
        aria-modal="false"
        aria-labelledby={id}
        className="tour-card"
        style={position}
        data-testid="tour"
        data-step={index + 1}
        onKeyDown={(event) => {
          if (event.key === 'Escape') end(false)
        }}
      >
        <h2 ref={heading} id={id} tabIndex={-1} className="text-base font-semibold outline-none">
          {current.title}
        </h2>
        <p className="mt-1.5 text-sm text-muted">{isDone ? current.done?.text : current.text}</p>
        <div className="mt-3.5 flex items-center gap-2">
          <span className="mr-auto text-[13px] text-muted tabular-nums">
            {index + 1} of {tourSteps.length}
          </span>
          {index > 0 && (
            <button type="button" className="btn" onClick={() => go(index - 1)}>
              <ArrowLeft size={14} aria-hidden /> Back
            </button>
          )}
          {!last && (
            <button type="button" className="btn" onClick={() => end(false)}>
              <X size={14} aria-hidden /> Skip
            </button>
          )}
          <button
            type="button"
            className="btn btn-primary"
            onClick={() => (last ? end(true) : go(index + 1))}
          >
            {last ? 'Done' : 'Next'}
            {last ? <Check size={14} aria-hidden /> : <ArrowRight size={14} aria-hidden />}
          </button>
        </div>
      </section>
    </>
  )
}

interface StepStatus {
  /**
   * The bounding box of the step's first matching anchor. Undefined if no anchor is on the page.
   */
  readonly anchor?: Box
  readonly isDone: boolean
}

function useStepStatus({ anchors, done }: TourStep): StepStatus {
  const [status, setStatus] = useState<StepStatus>({ isDone: false })
  useLayoutEffect(() => {
    const poll = () => {
      const element = anchors
        .map((selector) => document.querySelector(selector))
        .find((found) => found !== null)
      const anchor = element?.getBoundingClientRect()
      const isDone = done !== undefined && document.querySelector(done.when) !== null
      setStatus((old) =>
        isDone === old.isDone && sameBox(anchor, old.anchor) ? old : { anchor, isDone },
      )
    }
    poll()
    const timer = setInterval(poll, POLL_INTERVAL_MS)
    addEventListener('resize', poll)
    return () => {
      clearInterval(timer)
      removeEventListener('resize', poll)
    }
  }, [anchors, done])
  return status
}

function sameBox(a: Box | undefined, b: Box | undefined): boolean {
  if (!a || !b) return a === b
  return a.left === b.left && a.top === b.top && a.width === b.width && a.height === b.height
}

function useCardPosition(
  card: React.RefObject<HTMLElement | null>,
  anchor: Box | undefined,
  contentKey: string,
): { readonly left: number; readonly top: number } {
  const [position, setPosition] = useState({ left: 12, top: 56 })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the card's size depends on its text
  useLayoutEffect(() => {
    const box = card.current?.getBoundingClientRect()
    if (!box || !anchor) return
    setPosition(placeCard(anchor, box, { width: innerWidth, height: innerHeight }))
  }, [card, anchor, contentKey])
  return position
}

const RING_MARGIN = 3

/** Returns the box of the highlight ring around the anchor, clipped to the window. */
function ringStyle({ left, top, width, height }: Box) {
  const x = Math.max(0, left - RING_MARGIN)
  const y = Math.max(0, top - RING_MARGIN)
  const right = Math.min(innerWidth, left + width + RING_MARGIN)
  const bottom = Math.min(innerHeight, top + height + RING_MARGIN)
  return { left: x, top: y, width: right - x, height: bottom - y }
}
