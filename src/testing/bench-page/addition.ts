// The wait from choosing an addition until its lines are drawn.
import type { Browser, Page } from '@playwright/test'
import { stringify } from 'yaml'
import type { Measurement } from '../bench/measurement'
import { deployment, openPage } from './open-page'

const LINE_COUNTS = process.env.KUBARIUM_BENCH_SMALLEST ? [500] : [500, 5000]
const RUN_COUNT = process.env.KUBARIUM_BENCH_SMALLEST ? 1 : 5
/** How long the user looks at the menu. */
const READING_MS = 500

function manifestOf(lineCount: number): string {
  const textOf = (index: number) =>
    stringify(deployment(`app-${index}`, 1), { aliasDuplicateObjects: false })
  const count = Math.ceil(lineCount / textOf(0).split('\n').length)
  return Array.from({ length: count }, (_, index) => textOf(index)).join('---\n')
}

/** Runs in the page. Resolves to the milliseconds until the frame after the one with the new lines. */
const timeAddition = (entry: HTMLElement) =>
  new Promise<number>((resolve) => {
    const start = performance.now()
    const poll = () => {
      if (document.querySelector('.added-line'))
        setTimeout(() => resolve(performance.now() - start))
      else requestAnimationFrame(poll)
    }
    entry.click()
    poll()
  })

async function addAndUndo(page: Page): Promise<number> {
  await page.getByTestId('add').click()
  const entry = page.locator('[data-add="disk"]')
  await entry.hover()
  await page.waitForTimeout(READING_MS)
  const durationMs = await entry.evaluate(timeAddition)
  await page.keyboard.press('ControlOrMeta+Z')
  await page.locator('.added-line').first().waitFor({ state: 'detached' })
  // The editor reads the restored text again.
  await page.waitForTimeout(2000)
  return durationMs
}

export async function addition(context: {
  browser: Browser
  origin: string
}): Promise<Measurement[]> {
  const measurements: Measurement[] = []
  for (const lineCount of LINE_COUNTS) {
    const tab = { id: 'app', name: 'app.yaml', text: manifestOf(lineCount) }
    const page = await openPage({ ...context, settings: { 'editor.tab.app': tab } })
    await page.waitForSelector('[data-testid="editor"][data-state="ready"]')
    await page.getByTestId('line-note').first().waitFor()
    const durations: number[] = []
    for (let run = 0; run < RUN_COUNT; run++) durations.push(await addAndUndo(page))
    const median = durations.toSorted((a, b) => a - b)[RUN_COUNT >> 1]!
    measurements.push(
      { name: `addition-${lineCount}-lines-first`, value: Math.round(durations[0]!), unit: 'ms' },
      { name: `addition-${lineCount}-lines-median`, value: Math.round(median), unit: 'ms' },
    )
    await page.close()
  }
  return measurements
}
