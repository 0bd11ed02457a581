/** The pause between a painted frame and the request for the next one. A dot moves two or three pixels in this time. */
const PAUSE_MS = 25
/** After `afterMs` without user input, the longer pause paints only every third frame of the display. */
const IDLE = { pauseMs: 49, afterMs: 15_000 }
const PAUSE_MAX_MS = 250
/** A frame that runs this long after it was due counts as late, which lengthens the pause between frames. */
const LATE_MS = 50

/** Schedules an animation's painting: on every second frame of the display, and less often while frames run late. */
export class FrameClock {
  #pauseMs = PAUSE_MS
  #timer: ReturnType<typeof setTimeout> | undefined
  #request = 0
  #touchedAt = performance.now()
  readonly #paint: (at: number) => boolean

  /** `paint` returns whether another frame must follow. */
  constructor(paint: (at: number) => boolean) {
    this.#paint = paint
  }

  /** Paints the display's next frame. */
  readonly paintNow = (): void => this.#requestFrame(performance.now())

  /** Paints a frame, unless one is scheduled. */
  readonly wake = (): void => {
    if (this.#timer === undefined) this.paintNow()
  }

  readonly noteInput = (): void => {
    this.#touchedAt = performance.now()
  }

  stop(): void {
    clearTimeout(this.#timer)
    cancelAnimationFrame(this.#request)
    this.#timer = undefined
    this.#request = 0
  }

  #requestFrame(dueAt: number): void {
    this.#request ||= requestAnimationFrame((at) => this.#runFrame(at, dueAt))
  }

  #runFrame(at: number, dueAt: number): void {
    this.stop()
    const now = performance.now()
    const isIdle = now - this.#touchedAt > IDLE.afterMs
    const pauseMs = this.#pauseMs * (now - dueAt > LATE_MS ? 1.5 : 0.8)
    this.#pauseMs = Math.min(PAUSE_MAX_MS, Math.max(isIdle ? IDLE.pauseMs : PAUSE_MS, pauseMs))
    if (!this.#paint(at)) return
    const nextAt = now + this.#pauseMs
    this.#timer = setTimeout(() => {
      // When idle, skip `requestAnimationFrame`: it updates the whole page, which an `OffscreenCanvas` doesn't need.
      if (isIdle && !document.hidden) this.#runFrame(performance.now(), nextAt)
      else this.#requestFrame(nextAt)
    }, this.#pauseMs)
  }
}
