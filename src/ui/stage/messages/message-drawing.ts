import type { ReactFlowState } from '@xyflow/react'
import type { MessageKind, WireMessage } from '../../../lab/inspection'
import type { Palette } from '../../base/theme/palette'
import type { Places } from '../stage-context'
import { MessageBook } from './message-book'
import { messagePath, pointAt } from './message-path'
import { type Placed, paintMessages } from './paint-messages'

/** The distance in pixels within which the pointer counts as hovering over a message. */
const REACH = 14
/**
 * The longest time step of one frame, in milliseconds, so that messages don't jump after a stall.
 */
const STEP_MAX_MS = 100

interface Point {
  readonly x: number
  readonly y: number
}

/** The inputs for drawing messages. Each may change during an animation. */
interface DrawingLook {
  readonly palette: Palette
  readonly places: Pick<Places, 'model' | 'layout'>
  readonly hidden: ReadonlySet<MessageKind>
}

interface DrawingParts {
  readonly canvas: HTMLCanvasElement
  /** Returns the stage's current pan, zoom and size. */
  view(): Pick<ReactFlowState, 'transform' | 'width' | 'height'>
  /** Returns the current virtual time, in microseconds. */
  now(): number
  onDrawn(count: number): void
}

/**
 * Draws messages on a canvas above the stage. The animation loop runs only while a message is in
 * flight.
 */
export class MessageDrawing {
  readonly #parts: DrawingParts
  readonly #book = new MessageBook()
  readonly #still = matchMedia('(prefers-reduced-motion: reduce)')
  #look: DrawingLook | undefined
  #placed: readonly Placed[] = []
  #drawnAt = 0
  #frame = 0

  constructor(parts: DrawingParts) {
    this.#parts = parts
  }

  set look(look: DrawingLook) {
    this.#look = look
    this.#wake()
  }

  add(messages: readonly WireMessage[]): void {
    this.#book.add(messages, this.#parts.now())
    this.#wake()
  }

  /** Redraws the messages after the stage was panned, zoomed or resized. */
  move(): void {
    if (this.#book.messages.length > 0) this.#wake()
  }

  /**
   * Returns the message at a point, given in screen pixels from the canvas's top left corner.
   * Undefined if none is there.
   */
  messageAt({ x, y }: Point): WireMessage | undefined {
    const [left, top, zoom] = this.#parts.view().transform
    return this.#placed.find(({ drawn, path }) => {
      const point = pointAt(path, drawn.part)
      return Math.hypot(point.x * zoom + left - x, point.y * zoom + top - y) <= REACH
    })?.drawn.message
  }

  stop(): void {
    cancelAnimationFrame(this.#frame)
  }

  #wake(): void {
    if (this.#frame !== 0) return
    this.#drawnAt = performance.now()
    this.#frame = requestAnimationFrame(this.#draw)
  }

  readonly #draw = (at: number): void => {
    this.#frame = 0
    const look = this.#look
    const { canvas, now, onDrawn } = this.#parts
    const ctx = canvas.getContext('2d')
    if (!look || !ctx) return
    const elapsed = Math.min(STEP_MAX_MS, Math.max(0, at - this.#drawnAt))
    this.#book.advance(now(), elapsed, this.#still.matches)
    this.#drawnAt = at
    const { transform, width, height } = this.#parts.view()
    const [x, y, zoom] = transform
    const ratio = resize(canvas, width, height)
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
    const { model, layout } = look.places
    this.#placed = this.#book.messages
      .filter(({ message }) => !look.hidden.has(message.kind))
      .map((drawn) => {
        const { from, to } = drawn.message
        return { drawn, path: messagePath(model, layout, [from, to]) }
      })
    const view = { x, y, zoom, width, height }
    paintMessages(ctx, look.palette, { view, placed: this.#placed })
    onDrawn(this.#placed.length)
    if (this.#book.messages.length > 0) this.#frame = requestAnimationFrame(this.#draw)
  }
}

/**
 * Resizes the canvas to match the stage, and returns the number of canvas pixels per screen pixel.
 */
function resize(canvas: HTMLCanvasElement, width: number, height: number): number {
  const ratio = Math.min(2, devicePixelRatio || 1)
  const wide = Math.max(1, Math.round(width * ratio))
  const high = Math.max(1, Math.round(height * ratio))
  if (canvas.width !== wide || canvas.height !== high) {
    canvas.width = wide
    canvas.height = high
  }
  return wide / width
}
