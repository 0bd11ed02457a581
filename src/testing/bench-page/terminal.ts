import type { Browser, Page } from '@playwright/test'
import { sized } from '../bench/measurement'
import { type CpuTime, measureCpuTime } from './cpu-time'
import { openPage } from './open-page'

/**
 * The terminal's latencies, in wall-clock milliseconds. Arrays are reported as a median and a 95th
 * percentile.
 */
export interface TerminalTimes {
  /** The time from the key that opens the terminal until the prompt appears. */
  readonly open: number
  /** The time from each keystroke until the terminal echoes it. */
  readonly keys: readonly number[]
  /** The time from Enter until the output of the first command appears. */
  readonly first: number
  /** The time from Enter until the output appears, for each later command. */
  readonly later: readonly number[]
  /** The frame times while 10,000 lines are printed. */
  readonly printing: readonly number[]
  /** The frame times while scrolling through the 10,000 printed lines. */
  readonly scrolling: readonly number[]
  /**
   * The total CPU time for typing a line in the terminal. `commandWork` and `printingWork` are the
   * same for running the commands and printing the lines.
   */
  readonly keyWork: CpuTime
  readonly commandWork: CpuTime
  readonly printingWork: CpuTime
}

declare global {
  interface Window {
    /** The time of the last keystroke, from `performance.now()`. */
    benchPressed: number
    benchEchoes: number[]
    /** Waits until the terminal shows `text`, and resolves to the time since the last keystroke. */
    benchShown(text: string): Promise<number>
    benchFrames(until: Promise<unknown>): Promise<number[]>
  }
}

const typedLine = 'kubectl get pods --all-namespaces --output wide'
const laterCommands = sized(12, 1)
const lines = sized(10_000, 100)
const scrollMs = sized(3000, 100)

/**
 * Types in the page's terminal as a user would, with the simulation at 1x speed, and measures the
 * latencies.
 */
export async function typeAtTerminal(browser: Browser, origin: string): Promise<TerminalTimes> {
  const page = await openPage({ browser, origin })
  await page.waitForSelector('[data-testid="editor"][data-state="ready"]')
  await page.evaluate(installHooks)
  await page.keyboard.press('Backquote')
  const open = await page.evaluate(() => window.benchShown('$ '))
  const first = await timeCommand(page, 'kubectl get nodes', 1)
  const later: number[] = []
  for (let count = 0; count < laterCommands; count += 1) {
    later.push(await timeCommand(page, 'kubectl get pods -A', count + 2))
  }
  await page.evaluate(() => {
    window.benchEchoes = []
  })
  await page.keyboard.type(typedLine, { delay: 70 })
  const keys = await page.evaluate(() => window.benchEchoes)
  await page.keyboard.press('Control+U')
  await page.keyboard.type(`seq ${lines}; echo =$((${lines} * 3))`)
  const printed = page.evaluate(
    (last) => window.benchFrames(window.benchShown(last)),
    `=${lines * 3}`,
  )
  await page.keyboard.press('Enter')
  const printing = await printed
  const scrolling = await page.evaluate(scroll, scrollMs)
  // Measure CPU time last, because tracing slows the page down.
  const measure = (action: () => Promise<unknown>) =>
    measureCpuTime(browser, page, async () => {
      await action()
    })
  const keyWork = await measure(() => page.keyboard.type(typedLine, { delay: 20 }))
  await page.keyboard.press('Control+U')
  const commandWork = await measure(async () => {
    for (let count = 0; count < laterCommands; count += 1) {
      await timeCommand(page, 'kubectl get pods -A', count + 100)
    }
  })
  const printingWork = await measure(() => timeCommand(page, `seq ${lines}`, 99))
  await page.close()
  return { open, keys, first, later, printing, scrolling, keyWork, commandWork, printingWork }
}

/**
 * Runs a command and returns the time until it has finished. `mark` must be unique, because it
 * identifies the end of the output.
 */
async function timeCommand(page: Page, command: string, mark: number): Promise<number> {
  await page.keyboard.type(`${command}; echo =$((${mark} + 7000))`)
  const elapsed = page.evaluate((text) => window.benchShown(text), `=${mark + 7000}`)
  await page.keyboard.press('Enter')
  return elapsed
}

function installHooks(): void {
  const screenRows = () => document.querySelector('[data-testid="terminal-screen"] .xterm-rows')
  window.benchPressed = 0
  window.benchEchoes = []
  let isEchoed = true
  addEventListener(
    'keydown',
    () => {
      window.benchPressed = performance.now()
      isEchoed = false
    },
    { capture: true },
  )
  new MutationObserver((changes) => {
    if (isEchoed || !changes.some(({ target }) => screenRows()?.contains(target))) return
    isEchoed = true
    window.benchEchoes.push(performance.now() - window.benchPressed)
  }).observe(document.body, { childList: true, characterData: true, subtree: true })
  window.benchShown = (text) =>
    new Promise((resolve) => {
      const poll = () => {
        // xterm.js renders spaces as non-breaking spaces.
        if (screenRows()?.textContent?.replaceAll('\u00a0', ' ').includes(text)) {
          resolve(performance.now() - window.benchPressed)
        } else requestAnimationFrame(poll)
      }
      poll()
    })
  window.benchFrames = async (until) => {
    const times: number[] = []
    let isFinished = false
    let previousFrame = performance.now()
    const frame = (now: number) => {
      times.push(now - previousFrame)
      previousFrame = now
      if (!isFinished) requestAnimationFrame(frame)
    }
    requestAnimationFrame(frame)
    await until
    isFinished = true
    return times
  }
}

/** Scrolls up through the output and back down with wheel events, and returns the frame times. */
function scroll(milliseconds: number): Promise<number[]> {
  const target = document.querySelector('[data-testid="terminal-screen"] .xterm-rows')!
  const startTime = performance.now()
  const finished = new Promise<void>((resolve) => {
    const turnWheel = () => {
      const elapsed = performance.now() - startTime
      const deltaY = elapsed < milliseconds / 2 ? -400 : 400
      target.dispatchEvent(new WheelEvent('wheel', { deltaY, bubbles: true, cancelable: true }))
      if (elapsed < milliseconds) requestAnimationFrame(turnWheel)
      else resolve()
    }
    requestAnimationFrame(turnWheel)
  })
  return window.benchFrames(finished)
}
