import type { Page } from '@playwright/test'
import axe from 'axe-core'

declare global {
  interface Window {
    readonly axe: typeof axe
  }
}

/**
 * Runs axe on a part of the page and returns one string per violated rule. The light theme is
 * checked against all rules; the dark theme differs only in color, so only its contrast is checked.
 */
export async function axeViolations(page: Page, selector: string): Promise<readonly string[]> {
  // Playwright's wrapper for axe isn't used, because it loads axe again for every run.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source)
  const light = await runAxe(page, selector, {})
  await switchTheme(page, 'dark')
  const dark = await runAxe(page, selector, { runOnly: ['color-contrast'] })
  await switchTheme(page, 'light')
  return [...light, ...dark]
}

async function switchTheme(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme })
  await page.locator(`html[data-theme="${colorScheme}"]`).waitFor()
}

function runAxe(page: Page, include: string, options: axe.RunOptions): Promise<readonly string[]> {
  return page.evaluate(
    async ({ include, options }) => {
      const { violations } = await window.axe.run(
        { include, exclude: '.monaco-editor' },
        { ...options, resultTypes: ['violations'], selectors: false },
      )
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)
    },
    { include, options },
  )
}
