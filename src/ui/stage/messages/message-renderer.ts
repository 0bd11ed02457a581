import type { ReactFlowState } from '@xyflow/react'
import type { LinkMessage, MessageKind } from '../../../lab/inspection'
import type { Palette } from '../../base/theme/palette'
import type { StageContextValue } from '../stage-context'
import { machineRect } from '../stage-context'
import { resizeCanvas, STEP_MAX_MS } from './animation-canvas'
import { InFlightMessages } from './in-flight-messages'
import { isMessageDrawn, messagePath, pointAt } from './message-path'
import { paintMessages, type RoutedMessage } from './paint-messages'

/** The distance in pixels within which the pointer counts as hovering over a message. */
const HIT_RADIUS = 14

interface Point {
  readonly x: number
  readonly y: number
}

/** The inputs for drawing messages. Each may change during an animation. */
interface MessageRenderOptions {
  readonly palette: Palette
  readonly stage: Pick<StageContextValue, 'model' | 'layout'>
  readonly hidden: ReadonlySet<MessageKind>
}

interface MessageRendererDeps {
  readonly canvas: HTMLCanvasElement
  /** Returns the stage's current pan, zoom and size. */
  view(): Pick<ReactFlowState, 'transform' | 'width' | 'height'>
  /** Returns the current virtual time, in microseconds. */
  now(): number
  onDrawn(count: number): void
  isPaused(): boolean
}

/**
 * Draws messages on a canvas above the stage. The animation loop runs only while a message moves.
 */
export class MessageRenderer {
  readonly #deps: MessageRendererDeps
  readonly #inFlight = new InFlightMessages()
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
  #options: MessageRenderOptions | undefined
  #routed: readonly RoutedMessage[] = []
  #drawnAt = 0
  #frame = 0

  constructor(deps: MessageRendererDeps) {
    this.#deps = deps
  }

  set options(options: MessageRenderOptions) {
    this.#options = options
    this.#scheduleFrame()
  }

  add(messages: readonly LinkMessage[]): void {
    const model = this.#options?.stage.model
    const drawn = messages.filter((message) => model && isMessageDrawn(model, message))
    this.#inFlight.add(drawn, this.#deps.now())
    this.#scheduleFrame()
  }

  /** Redraws the messages after the stage was panned, zoomed or resized, or the clock changed. */
  redraw(): void {
    if (this.#inFlight.messages.length > 0) this.#scheduleFrame()
  }

  /**
   * Returns the message at a point, given in screen pixels from the canvas's top left corner.
   * Undefined if none is there.
   */
  messageAt({ x, y }: Point): LinkMessage | undefined {
    const [left, top, zoom] = this.#deps.view().transform
    return this.#routed.find(({ drawn, path }) => {
      const point = pointAt(path, drawn.progress)
      return Math.hypot(point.x * zoom + left - x, point.y * zoom + top - y) <= HIT_RADIUS
    })?.drawn.message
  }

  stop(): void {
    cancelAnimationFrame(this.#frame)
  }

  #scheduleFrame(): void {
    if (this.#frame !== 0) return
    this.#drawnAt = performance.now()
    this.#frame = requestAnimationFrame(this.#draw)
  }

  readonly #draw = (at: number): void => {
    this.#frame = 0
    const options = this.#options
    const { canvas, now, onDrawn } = this.#deps
    const ctx = canvas.getContext('2d')
    if (!options || !ctx) return
    const elapsed = Math.min(STEP_MAX_MS, Math.max(0, at - this.#drawnAt))
    this.#inFlight.advance(now(), elapsed, this.#reducedMotion.matches)
    this.#drawnAt = at
    const { transform, width, height } = this.#deps.view()
    const [x, y, zoom] = transform
    const ratio = resizeCanvas(canvas, width, height)
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0)
    const { model, layout } = options.stage
    const isLeftOut = (id: string) => model.hidden?.includes(id) && !machineRect(options.stage, id)
    this.#routed = this.#inFlight.messages
      .filter(({ message }) => !isLeftOut(message.from) && !isLeftOut(message.to))
      .filter(({ message }) => !options.hidden.has(message.kind))
      .map((drawn) => {
        const { from, to } = drawn.message
        return { drawn, path: messagePath(model, layout, [from, to]) }
      })
    const view = { x, y, zoom, width, height }
    paintMessages(ctx, options.palette, { view, routed: this.#routed })
    onDrawn(this.#routed.length)
    if (this.#deps.isPaused() && this.#inFlight.isAtRest(now())) return
    if (this.#inFlight.messages.length > 0) this.#frame = requestAnimationFrame(this.#draw)
  }
}
