import { beforeEach, expect, it, vi } from 'vitest'
import { syncedTabContents } from '../commands/shell/synced-tab-contents'
import { lab } from '../kinds/machine/lab-fixture'
import type { Editor } from '../session/owners/features'
import { pageFixture, sessionFixture } from '../session/owners/session-fixture'
import { SharedFiles } from './shared-files'

let files: { name: string; text: string }[]
let written: string[]
const session = () =>
  sessionFixture(lab([]), {
    page: pageFixture({ createFeatures: () => ({ editor: editor as Editor }) }),
    engine: { lab: { inspect: async () => ({ kind: 'files', files: [...files] }) } },
  }).session

const editor: Partial<Editor> = {
  saveChartTabs: () => undefined,
  files: () => [],
  writeFile: (name, text) => written.push(`${name}: ${text}`),
}

beforeEach(() => {
  written = []
})

/**
 * Simulates a command's output, waits for the file sync, and returns the files that were written to
 * editor tabs.
 */
async function afterOutput(shared: SharedFiles): Promise<readonly string[]> {
  vi.useFakeTimers()
  shared.noteOutput()
  await vi.advanceTimersByTimeAsync(1000)
  vi.useRealTimers()
  return written
}

it('copies files that commands write into tabs, but not files from before the first shell', async () => {
  files = [{ name: 'web.yaml', text: 'before a reload' }]
  const testSession = session()
  const shared = new SharedFiles(testSession)
  await Promise.resolve()
  expect(await afterOutput(shared)).toEqual([])
  files = [...files, { name: 'tea.yaml', text: 'by a command' }]
  // Opening a second shell must not mark the new file as already synced.
  new SharedFiles(testSession)
  expect(await afterOutput(shared)).toEqual(['tea.yaml: by a command'])
})

it("doesn't overwrite a tab that was edited after its text was applied", async () => {
  files = []
  const testSession = session()
  const shared = new SharedFiles(testSession)
  syncedTabContents(testSession).set('web.yaml', 'applied')
  files = [{ name: 'web.yaml', text: 'applied' }]
  expect(await afterOutput(shared)).toEqual([])
})
