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

export interface Hands {
  readonly milliseconds: number
  /** Whether to pan, to zoom, or to alternate between the two every second. */
  readonly how: 'pan' | 'zoom' | 'both'
  /** How many steps to zoom in from the whole stage before the measurement starts. */
  readonly zoomSteps?: number
}

/**
 * Moves the view on every frame with synthetic mouse events, and measures the frame times. Panning
 * and zooming both oscillate, so the view ends about where it started.
 */
export async function moveView(page: Page, hands: Hands): Promise<FrameTimes> {
  await page.keyboard.press('0')
  for (let step = 0; step < (hands.zoomSteps ?? 0); step += 1) await page.keyboard.press('+')
  await page.waitForTimeout(600)
  return page.evaluate(inPage, hands)
}

/** The part of `moveView` that runs in the browser. */
async function inPage({ milliseconds, how }: Hands): Promise<FrameTimes> {
  const pane = document.querySelector('.react-flow__pane')!
  const box = pane.getBoundingClientRect()
  const centre = { x: box.left + box.width / 2, y: box.top + box.height / 2 }
  const began = performance.now()
  const mouse = (type: string, x: number, y: number, target: EventTarget) =>
    target.dispatchEvent(
      new MouseEvent(type, {
        clientX: x,
        clientY: y,
        bubbles: true,
        cancelable: true,
        view: window,
      }),
    )
  const times: number[] = []
  let before = began
  let dragging = false
  await new Promise<void>((resolve) => {
    const frame = (now: number) => {
      const since = now - began
      if (since > 100) times.push(now - before)
      before = now
      const turn = how === 'both' ? Math.floor(since / 1000) % 2 : how === 'pan' ? 0 : 1
      if (turn === 0) {
        const x = centre.x + Math.sin(since / 300) * 180
        const y = centre.y + Math.cos(since / 430) * 90
        if (!dragging) mouse('mousedown', x, y, pane)
        else mouse('mousemove', x, y, window)
        dragging = true
      } else {
        if (dragging) mouse('mouseup', centre.x, centre.y, window)
        dragging = false
        const deltaY = Math.sin((since / 1000) * Math.PI * 2) * 30
        pane.dispatchEvent(
          new WheelEvent('wheel', {
            deltaY,
            clientX: centre.x,
            clientY: centre.y,
            bubbles: true,
            cancelable: true,
          }),
        )
      }
      if (since < milliseconds) requestAnimationFrame(frame)
      else resolve()
    }
    requestAnimationFrame(frame)
  })
  if (dragging) mouse('mouseup', centre.x, centre.y, window)
  const sorted = [...times].sort((a, b) => a - b)
  const at = (part: number) => sorted[Math.floor((sorted.length - 1) * part)] ?? 0
  const tasks = window.benchLongTasks.filter(({ start }) => start >= began)
  return {
    median: at(0.5),
    p95: at(0.95),
    longestTask: Math.max(0, ...tasks.map(({ duration }) => duration)),
    frames: times.length,
  }
}
