// The waits for the menu Add, and from choosing an addition until its lines are drawn.
import type { Browser, Page } from '@playwright/test'
import { stringify } from 'yaml'
import { withField } from '#engine/std/plain-object'
import type { Measurement } from '../bench/measurement'
import { deployment, openPage } from './open-page'

const LINE_COUNTS = process.env.KUBARIUM_BENCH_SMALLEST ? [800] : [800, 8000]
const RUN_COUNT = process.env.KUBARIUM_BENCH_SMALLEST ? 1 : 5
/** How long the user looks at the menu. */
const READING_MS = 500

/** Deployments with a port, so that each can be called by all others, and their Services. */
function manifestOf(lineCount: number): string {
  const textOf = (index: number) => {
    const name = `app-${index}`
    const container = { name: 'app', image: 'acme/app:1.0', ports: [{ containerPort: 8080 }] }
    const spec = { selector: { app: name }, ports: [{ port: 8080 }] }
    return [
      withField(deployment(name, 1), ['spec', 'template', 'spec', 'containers'], [container]),
      { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec },
    ]
      .map((object) => stringify(object, { aliasDuplicateObjects: false }))
      .join('---\n')
  }
  const count = Math.ceil(lineCount / textOf(0).split('\n').length)
  return Array.from({ length: count }, (_, index) => textOf(index)).join('---\n')
}

/** Runs in the page. Resolves to the milliseconds from a click until the frame after the one with its result. */
const timeClick = (button: HTMLElement, result: string) =>
  new Promise<number>((resolve) => {
    const start = performance.now()
    const poll = () => {
      if (document.querySelector(result)) setTimeout(() => resolve(performance.now() - start))
      else requestAnimationFrame(poll)
    }
    button.click()
    poll()
  })

async function addAndUndo(page: Page): Promise<{ menu: number; addition: number }> {
  const menu = await page.getByTestId('add').evaluate(timeClick, '[data-add="disk"]')
  const entry = page.locator('[data-add="disk"]')
  await entry.hover()
  await page.waitForTimeout(READING_MS)
  const addition = await entry.evaluate(timeClick, '.added-line')
  await page.keyboard.press('ControlOrMeta+Z')
  await page.locator('.added-line').first().waitFor({ state: 'detached' })
  // The editor reads the restored text again.
  await page.waitForTimeout(2000)
  return { menu, addition }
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
    const runs = []
    for (let run = 0; run < RUN_COUNT; run++) runs.push(await addAndUndo(page))
    for (const wait of ['menu', 'addition'] as const) {
      const durations = runs.map((run) => Math.round(run[wait]))
      const median = durations.toSorted((a, b) => a - b)[RUN_COUNT >> 1]!
      const name = `${wait === 'menu' ? 'add-menu' : wait}-${lineCount}-lines`
      measurements.push(
        { name: `${name}-first`, value: durations[0]!, unit: 'ms' },
        { name: `${name}-median`, value: median, unit: 'ms' },
      )
    }
    await page.close()
  }
  return measurements
}
