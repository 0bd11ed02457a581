import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'

/**
 * Runs axe on a part of the page and returns one string per violated rule. The light theme is
 * checked against all rules; the dark theme differs only in color, so only its contrast is checked.
 */
export async function axeViolations(page: Page, selector: string): Promise<readonly string[]> {
  const axe = () =>
    new AxeBuilder({ page })
      .include(selector)
      .exclude('.monaco-editor')
      // axe's legacy mode avoids opening a second page to merge the results from iframes, and this
      // page has none.
      .setLegacyMode(true)
  const light = await axe().analyze()
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.locator('html[data-theme="dark"]').waitFor()
  const dark = await axe().withRules(['color-contrast']).analyze()
  await page.emulateMedia({ colorScheme: 'light' })
  await page.locator('html[data-theme="light"]').waitFor()
  return [...light.violations, ...dark.violations].map(
    ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`,
  )
}
