// The cone-shaped beam that joins a close-up to the card on the stage that it enlarges.
import { type RefObject, useEffect, useRef } from 'react'
import { centre, contains } from '../../base/rect'

/**
 * No event reports that a card has moved, so the cone measures it at this interval, and on every
 * frame while it moves.
 */
const MEASURE_INTERVAL_MS = 120
/** How far the cone widens on each side of the card, as a share of the frame's width. */
const SPREAD = 0.12
const CORNER_RADIUS = 10

/** Returns the element of the first selector that matches a card on the stage. */
export function findCard(stage: Element, selectors: readonly string[]): HTMLElement | undefined {
  for (const selector of selectors) {
    const card = stage.querySelector<HTMLElement>(selector)
    if (card) return card
  }
  return undefined
}

/** Returns the rectangle around elements. Undefined if there are none. */
export function boundsOf(elements: readonly Element[]): DOMRect | undefined {
  if (elements.length === 0) return undefined
  const boxes = elements.map((element) => element.getBoundingClientRect())
  const sides = (side: 'left' | 'right' | 'top' | 'bottom') => boxes.map((box) => box[side])
  const [x, y] = [Math.min(...sides('left')), Math.min(...sides('top'))]
  return new DOMRect(x, y, Math.max(...sides('right')) - x, Math.max(...sides('bottom')) - y)
}

/** Returns the cone's SVG path. */
export function conePath(card: DOMRect, frame: DOMRect): string {
  const [from, to] = card.top < frame.top ? [card.bottom, frame.top] : [card.top, frame.bottom]
  const [left, right] = [card.left + CORNER_RADIUS, card.right - CORNER_RADIUS]
  const wideLeft = Math.max(frame.left + CORNER_RADIUS, left - SPREAD * frame.width)
  const wideRight = Math.min(frame.right - CORNER_RADIUS, right + SPREAD * frame.width)
  const bend = from + 0.85 * (to - from)
  return `M${left} ${from}Q${left} ${bend} ${wideLeft} ${to}H${wideRight}Q${right} ${bend} ${right} ${from}Z`
}

function isCenterInside({ x, y, width, height }: DOMRect, view: DOMRect): boolean {
  return width > 0 && contains(view, x + width / 2, y + height / 2)
}

interface Props {
  readonly frame: RefObject<HTMLElement | null>
  /** The selectors of the cards that the cone may start at, the best one first. */
  readonly selectors: readonly string[]
  /** The selector of further cards that the cone spans. Undefined if it has one card. */
  readonly peers?: string | undefined
}

/** Outlines the card, sets the close-up's CSS `order` from the card's x, and draws the cone if the card is in view. */
export function Cone({ frame, selectors, peers }: Props) {
  const ref = useRef<SVGPathElement>(null)
  useEffect(() => {
    const path = ref.current!
    const stage = path.closest('.arranged-stage')!
    let cards: readonly Element[] = []
    const outline = (next: readonly Element[]) => {
      for (const card of [...cards, ...next])
        card.toggleAttribute('data-opened', next.includes(card))
      cards = next
    }
    let request = 0
    const measure = () => {
      const card = findCard(stage, selectors)
      outline(card ? [card, ...(peers ? stage.querySelectorAll(peers) : [])] : [])
      // For several etcd chips, span their whole machine cards. Otherwise the cone would show between the cards.
      const box = boundsOf(cards.map((each) => (peers && each.closest('[data-power]')) || each))
      // Two close-ups appear in the same left-to-right order as their cards, so that their cones don't cross.
      if (box && frame.current) frame.current.style.order = `${Math.round(centre(box).x)}`
      const view = card?.closest('.surface')?.getBoundingClientRect()
      const frameBox = frame.current?.getBoundingClientRect()
      const d = box && view && frameBox && isCenterInside(box, view) ? conePath(box, frameBox) : ''
      if (d === path.getAttribute('d')) return
      const { x, y } = stage.getBoundingClientRect()
      path.setAttribute('d', d)
      path.setAttribute('transform', `translate(${-x} ${-y})`)
      cancelAnimationFrame(request)
      request = requestAnimationFrame(measure)
    }
    measure()
    const timer = setInterval(measure, MEASURE_INTERVAL_MS)
    return () => {
      clearInterval(timer)
      cancelAnimationFrame(request)
      outline([])
    }
  }, [frame, selectors, peers])
  return (
    <svg className="close-up-cone" aria-hidden>
      <path ref={ref} />
    </svg>
  )
}
