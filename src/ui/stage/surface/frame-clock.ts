/** A dot moves two or three pixels in this time. A frame waits for the display after it. */
const PAUSE_MS = 25
const PAUSE_MAX_MS = 250
/** A frame that comes this long after its pause is late. */
const LATE_MS = 50

/** Schedules the frames of an animation: every other one of the display, and fewer while they are late. */
export class FrameClock {
  #pauseMs = PAUSE_MS
  #timer: ReturnType<typeof setTimeout> | undefined
  #request = 0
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

  stop(): void {
    clearTimeout(this.#timer)
    cancelAnimationFrame(this.#request)
    this.#timer = undefined
    this.#request = 0
  }

  #requestFrame(dueAt: number): void {
    this.#request ||= requestAnimationFrame((at) => {
      this.stop()
      const now = performance.now()
      const pauseMs = this.#pauseMs * (now - dueAt > LATE_MS ? 1.5 : 0.8)
      this.#pauseMs = Math.min(PAUSE_MAX_MS, Math.max(PAUSE_MS, pauseMs))
      if (!this.#paint(at)) return
      this.#timer = setTimeout(() => this.#requestFrame(now + this.#pauseMs), this.#pauseMs)
    })
  }
}
