import type { Page } from '@playwright/test'

/**
 * Statistics of the intervals between animation frames, in wall-clock milliseconds. `frames` is the
 * number of intervals.
 */
export interface FrameTimes {
  readonly median: number
  readonly p95: number
  readonly longestTask: number
  readonly frames: number
}

export interface Gesture {
  readonly milliseconds: number
  /** `rest` leaves the view alone, to measure what the stage animates by itself. */
  readonly how: 'pan' | 'zoom' | 'rest'
  /** How many steps to zoom in from the whole stage before the measurement starts. */
  readonly zoomSteps?: number
}

/**
 * Moves the view on every frame with synthetic mouse events, and measures the frame times. Panning
 * and zooming both oscillate, so the view ends about where it started.
 */
export async function moveView(page: Page, gesture: Gesture): Promise<FrameTimes> {
  await page.keyboard.press('0')
  for (let step = 0; step < (gesture.zoomSteps ?? 0); step += 1) await page.keyboard.press('+')
  await page.waitForTimeout(600)
  return page.evaluate(moveViewInPage, gesture)
}

/** The part of `moveView` that runs in the browser. */
async function moveViewInPage({ milliseconds, how }: Gesture): Promise<FrameTimes> {
  const pane = document.querySelector('.react-flow__pane')!
  const box = pane.getBoundingClientRect()
  const center = { x: box.left + box.width / 2, y: box.top + box.height / 2 }
  const startTime = performance.now()
  const dispatchMouse = (type: string, x: number, y: number, target: EventTarget) =>
    target.dispatchEvent(
      new MouseEvent(type, {
        clientX: x,
        clientY: y,
        bubbles: true,
        cancelable: true,
        view: window,
      }),
    )
  const warmUpMs = 100
  const times: number[] = []
  let previousFrame = startTime
  let dragging = false
  await new Promise<void>((resolve) => {
    const frame = (now: number) => {
      const elapsed = now - startTime
      if (elapsed > warmUpMs) times.push(now - previousFrame)
      previousFrame = now
      if (how === 'pan') {
        const x = center.x + Math.sin(elapsed / 300) * 180
        const y = center.y + Math.cos(elapsed / 430) * 90
        if (!dragging) dispatchMouse('mousedown', x, y, pane)
        else dispatchMouse('mousemove', x, y, window)
        dragging = true
      } else if (how === 'zoom') {
        const deltaY = Math.sin((elapsed / 1000) * Math.PI * 2) * 30
        pane.dispatchEvent(
          new WheelEvent('wheel', {
            deltaY,
            clientX: center.x,
            clientY: center.y,
            bubbles: true,
            cancelable: true,
          }),
        )
      }
      if (elapsed < milliseconds + warmUpMs) requestAnimationFrame(frame)
      else resolve()
    }
    requestAnimationFrame(frame)
  })
  if (dragging) dispatchMouse('mouseup', center.x, center.y, window)
  const sorted = [...times].sort((a, b) => a - b)
  const percentile = (fraction: number) => sorted[Math.floor((sorted.length - 1) * fraction)] ?? 0
  const tasks = window.benchLongTasks.filter(({ start }) => start >= startTime)
  return {
    median: percentile(0.5),
    p95: percentile(0.95),
    longestTask: Math.max(0, ...tasks.map(({ duration }) => duration)),
    frames: times.length,
  }
}
