// Assigns tests to the quick tier (`npm test`) and the slow tier (`npm run test:slow`).
import fs from 'node:fs'

/** The tests that render the whole page with `renderPage`. All are in the slow tier. */
export const componentTests = 'src/**/*.page.test.ts'

/**
 * The other unit test files of the slow tier. The rest are in the quick tier. The list is
 * no module, because Vitest drops its cache when a module of its configuration changes.
 */
export const slowTestFiles = fs
  .readFileSync(new URL('slow-tests.txt', import.meta.url), 'utf8')
  .trim()
  .split(/\s+/)

export type TestTier = 'quick' | 'slow'

/** Each tier's projects in vitest.config.ts and in e2e/playwright.config.ts. */
export const tierProjects = {
  quick: { vitest: ['quick', 'quick-isolated'], playwright: ['smoke'] },
  slow: { vitest: ['slow', 'slow-isolated', 'component'], playwright: ['slow'] },
}
