// Page time replaces the wall clock, for the page's timers and for the engine's pacer. It passes only
// in `passPageTime`, so the computer's speed never affects a test.
import { setImmediate } from 'node:timers/promises'
import { vi } from 'vitest'

export const frameMs = 16
/** Timers that are due within one step fire together, before React renders. */
const stepMs = 3 * frameMs

/** Must run before React loads, because React keeps references to the timer functions. */
export function installPageTime(): void {
  vi.useFakeTimers({
    now: Date.UTC(2026, 0, 1),
    toFake: [
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
      'requestAnimationFrame',
      'cancelAnimationFrame',
      'performance',
      'Date',
    ],
  })
}

/** Fires the timers of the next `durationMs`, and waits for all the work that they start. */
export async function passPageTime(durationMs: number): Promise<void> {
  await finishTasks()
  for (let leftMs = durationMs; leftMs > 0; leftMs -= stepMs) {
    vi.advanceTimersByTime(Math.min(leftMs, stepMs))
    await finishTasks()
  }
}

/** React, the engine and IndexedDB all schedule their tasks with `setImmediate`. */
const hasTasks = () => process.getActiveResourcesInfo().includes('Immediate')

let hasLazyImport = false
globalThis.onLazyImport = () => {
  hasLazyImport = true
}

/** Waits until no task is scheduled and no lazy module is loading. */
async function finishTasks(): Promise<void> {
  do {
    await setImmediate()
    if (!hasLazyImport) continue
    hasLazyImport = false
    // This sleeps for a real millisecond. After every step, that would be a fifth of a test's time.
    await vi.dynamicImportSettled()
  } while (hasTasks() || hasLazyImport)
}
