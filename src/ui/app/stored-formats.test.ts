// @vitest-environment jsdom
import fs from 'node:fs'
import path from 'node:path'
import { createStore, setMany } from 'idb-keyval'
import { beforeEach, expect, it, vi } from 'vitest'
import 'fake-indexeddb/auto'

function readFixture(file: string): string {
  return fs.readFileSync(path.join(import.meta.dirname, 'testdata/stored', file), 'utf8')
}

/** Fills `localStorage` with the data that the page saved at the given commit. */
function loadLocalStorageOf(commit: string): void {
  const saved = JSON.parse(readFixture(`${commit}.json`)) as { readonly [key: string]: unknown }
  for (const [key, value] of Object.entries(saved)) localStorage.setItem(key, JSON.stringify(value))
}

beforeEach(() => {
  localStorage.clear()
  vi.resetModules()
})

it('loads the settings saved by 9fb8431', async () => {
  loadLocalStorageOf('9fb8431')
  const { useView } = await import('../session/view-settings')
  expect(useView.getState()).toMatchObject({
    showSystem: true,
    editorOpen: false,
    feedOpen: true,
    timelineOpen: false,
    tablesOpen: true,
    announces: false,
    vimKeys: false,
    singleKeys: true,
  })
  const { useTables } = await import('../tables/tables-state')
  expect(useTables.getState().tab).toBe('pods')
  const { useThemeChoice } = await import('../base/theme/theme-choice')
  expect(useThemeChoice.getState().theme).toBe('dark')
  const { useArrangement } = await import('../session/arrangement-state')
  expect(useArrangement.getState().arrangement).toBe('app')
  const { useStageOptions } = await import('../stage/surface/stage-options')
  expect(useStageOptions.getState()).toMatchObject({ minimap: false, follow: true })
  const { useWelcome } = await import('../welcome/welcome-state')
  expect(useWelcome.getState()).toMatchObject({ open: false, seen: true })
})

it('remembers that Vim keys are on', async () => {
  loadLocalStorageOf('036a8bfb')
  const { useView } = await import('../session/view-settings')
  expect(useView.getState().vimKeys).toBe(true)
})

it('remembers that single-key shortcuts are off', async () => {
  loadLocalStorageOf('a2a8771b')
  const { useView } = await import('../session/view-settings')
  expect(useView.getState().singleKeys).toBe(false)
})

it("loads the tab of a chart's file", async () => {
  loadLocalStorageOf('0e9e49b9')
  const { activeTab, useTabs } = await import('../editor/tabs/tabs')
  expect(activeTab(useTabs.getState())).toMatchObject({ chart: 'web', name: 'web/values.yaml' })
})

it("loads the tab of an app's file", async () => {
  loadLocalStorageOf('app-tab')
  const { activeTab, useTabs } = await import('../editor/tabs/tabs')
  expect(activeTab(useTabs.getState())).toMatchObject({
    app: 'folder',
    name: 'folder/service.yaml',
  })
})

it('opens App for the recent commands that opened Ownership and Traffic', async () => {
  loadLocalStorageOf('9fb8431')
  localStorage.setItem('kubarium.palette.recent', '["arrange traffic","arrange ownership"]')
  const { recentIds } = await import('../palette/find')
  expect(recentIds()).toEqual(['arrange app'])
})

it('loads the editor tabs and recent commands saved by 9fb8431', async () => {
  loadLocalStorageOf('9fb8431')
  const { activeTab, isEdited, useTabs, exampleHintOf } = await import('../editor/tabs/tabs')
  const { tabs } = useTabs.getState()
  expect(tabs.map(({ name }) => name)).toEqual(['web.yaml', 'tea.yaml'])
  expect(exampleHintOf(tabs[0]!)).toContain('Three pods')
  const tea = activeTab(useTabs.getState())
  expect(tea.text).toContain('leaf: black')
  expect(tea.cursor).toEqual({ line: 6, column: 14, scrollTop: 40 })
  expect(tabs.map(isEdited)).toEqual([false, true])
  const { recentIds } = await import('../palette/find')
  expect(recentIds()).toEqual(['tables', 'do machine worker-2 power-off', 'speed 60'])
})

it('loads the single manifest saved by 4d66985', async () => {
  loadLocalStorageOf('4d66985')
  const { useTabs } = await import('../editor/tabs/tabs')
  expect(useTabs.getState().tabs).toMatchObject([
    { name: 'web.yaml', text: expect.stringContaining('name: tea') },
  ])
})

it('loads the shell history saved by e404144', async () => {
  loadLocalStorageOf('e404144')
  const { useShellHistory } = await import('../commands/shell/shell-history')
  expect(useShellHistory.getState().lines).toEqual(['kubectl get pods', 'kubectl logs -f web'])
})

it('loads the allowed download sites saved by 4f468bf1', async () => {
  loadLocalStorageOf('4f468bf1')
  const { allowedSites } = await import('../session/downloads/allowed-sites')
  expect(allowedSites()).toEqual(['k8s.io', 'github.com'])
})

it('loads the editor tabs and the shell history saved by 50d60180', async () => {
  const saved: Record<string, string> = JSON.parse(
    readFixture('50d60180/browser.json'),
  ).localStorage
  for (const [key, text] of Object.entries(saved)) localStorage.setItem(key, text)
  const expected = JSON.parse(readFixture('50d60180/expect.json'))
  const { tabs } = (await import('../editor/tabs/tabs')).useTabs.getState()
  expect(tabs.map(({ name }) => name)).toEqual(['web.yaml', ...expected.tabs, 'web/values.yaml'])
  for (const text of expected.tabTexts) expect(JSON.stringify(tabs)).toContain(text)
  const { useShellHistory } = await import('../commands/shell/shell-history')
  expect(useShellHistory.getState().lines).toContain('kubectl apply -f shout-controller.yaml')
})

it('loads the run saved by 16cc9c2', async () => {
  const saved = Object.entries(JSON.parse(readFixture('runs-16cc9c2.json')))
  await setMany(saved, createStore('kubarium', 'runs'))
  const { allRuns, outcomeOf, pastOf, captionsOf } = await import('../session/runs/storage')
  const [run] = await allRuns()
  expect(run).toMatchObject({ id: 'tab', selection: { kind: 'machine', key: 'worker-2' } })
  expect(await pastOf(run!)).toMatchObject({ time: 20_172_400, inputs: { length: 3 } })
  expect((await outcomeOf('tab')).objects.map(({ kind }) => kind)).toEqual([
    'Deployment',
    'Service',
  ])
  expect(JSON.stringify(await captionsOf('tab'))).toContain('3 masters, 3 workers')
})
