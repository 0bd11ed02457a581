import fs from 'node:fs'
import path from 'node:path'

/**
 * Matches test code with state that would leak into the next test file: jsdom, Vitest's mocks and
 * zustand stores.
 */
const globalState = /@vitest-environment|\bvi\.|\b[gs]etState\(/

/** Returns the UI test files that must run in isolation, with their own modules and globals. */
export function isolatedPageTests(): string[] {
  const ui = path.join(import.meta.dirname, '../ui')
  return fs
    .readdirSync(ui, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.test\.tsx?$/.test(file))
    .filter((file) => globalState.test(fs.readFileSync(path.join(ui, file), 'utf8')))
    .map((file) => `src/ui/${file.replaceAll('\\', '/')}`)
}
