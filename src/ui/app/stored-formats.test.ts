// @vitest-environment jsdom
import fs from 'node:fs'
import path from 'node:path'
import { createStore, delMany, setMany } from 'idb-keyval'
import { beforeEach, expect, it } from 'vitest'
import 'fake-indexeddb/auto'
import { serializeRun } from '#engine/lab/runs/run-file'
import { parseRoom } from '#teaching/live-class/room'
import { readMemberships } from '../base/modes/class-members'
import { readSetting } from '../base/saved-data'
import { shellHistoryStore } from '../commands/shell/shell-history'
import { closedTabs } from '../editor/tabs/closed-tabs'
import { activeTab, exampleHintOf, isEdited, tabsStore } from '../editor/tabs/tabs'
import { restoreSnapshot } from '../editor/tabs/tabs-snapshot'
import { loadRunFile } from '../lessons/stored-run-file'
import { readTabLesson } from '../lessons/tab-lesson'
import { recentIds } from '../palette/find'
import { allowedSites } from '../session/downloads/allowed-sites'
import { pageFixture } from '../session/owners/session-fixture'
import { allRuns, captionsOf, outcomeOf, pastOf } from '../session/runs/storage'
import { arrangementStore } from '../session/view/arrangement-state'
import { themeChoiceStore } from '../session/view/theme-choice'
import { viewStore } from '../session/view/view-settings'
import { stageOptionsStore } from '../stage/surface/stage-options'
import { tablesStore } from '../tables/tables-state'
import { welcomeStore } from '../welcome/welcome-state'
import { parseDestination } from './class/destination'
import { teachingStore } from './class/teaching'
import { wantedWidth } from './window-layout/sizes'
import { ownSizesStore } from './window-layout/use-window-layout'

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
  sessionStorage.clear()
})

it('loads the settings saved by 9fb8431', () => {
  loadLocalStorageOf('9fb8431')
  expect(viewStore(pageFixture()).getState()).toMatchObject({
    showSystem: true,
    editorOpen: false,
    feedOpen: true,
    timelineOpen: false,
    tablesOpen: true,
    announces: false,
    isAuto: true,
    vimKeys: false,
    singleKeys: true,
  })
  expect(tablesStore(pageFixture()).getState().tablesTab).toBe('pods')
  expect(themeChoiceStore(pageFixture()).getState().theme).toBe('dark')
  expect(arrangementStore(pageFixture()).getState().arrangement).toBe('app')
  expect(stageOptionsStore(pageFixture()).getState()).toMatchObject({
    minimap: false,
    follow: true,
  })
  expect(welcomeStore(pageFixture()).getState()).toMatchObject({ seen: true, done: undefined })
})

it('remembers that Vim keys are on', () => {
  loadLocalStorageOf('036a8bfb')
  expect(viewStore(pageFixture()).getState().vimKeys).toBe(true)
})

it('remembers that the notes in the manifest are off', () => {
  loadLocalStorageOf('notes')
  expect(viewStore(pageFixture()).getState().lineNotes).toBe(false)
})

it('remembers that Auto is off', () => {
  loadLocalStorageOf('auto')
  expect(viewStore(pageFixture()).getState().isAuto).toBe(false)
})

it('remembers that notices are kept', () => {
  loadLocalStorageOf('notices')
  expect(viewStore(pageFixture()).getState().keepsNotices).toBe(true)
})

it('remembers that single-key shortcuts are off', () => {
  loadLocalStorageOf('a2a8771b')
  expect(viewStore(pageFixture()).getState().singleKeys).toBe(false)
})

it("loads a shared browser's current student, with their lesson", () => {
  loadLocalStorageOf('seats')
  expect(readMemberships()).toMatchObject([{ name: 'Ada', scope: readSetting('student') }])
  expect(readSetting('browser')).toBe('swmm9jnd')
  expect(parseDestination(readSetting('classLesson'))).toMatchObject({
    lesson: { id: 'own:3f407239' },
  })
})

it("loads a student's membership and a teacher's room", () => {
  loadLocalStorageOf('class')
  const { seat, finished } = readMemberships().find(({ name }) => name === 'Ada') ?? {}
  expect(finished).toMatchObject([{ id: 'healthy-pods-no-site' }])
  const room = parseRoom(JSON.parse(localStorage[`kubarium.room.${seat?.classId}`]))
  expect(room?.students.map(({ id }) => id)).toContain(seat?.id)
})

it('loads the example that a student has opened, beside the lesson', () => {
  loadLocalStorageOf('example')
  expect(readMemberships()).toMatchObject([
    { visited: '0ttdp85mse2b', visitedExample: 'ed8vk3s1j6h6' },
  ])
})

it("loads a teacher's example for the class, and a lesson's way back", () => {
  const saved: Record<string, string> = JSON.parse(readFixture('session-storage.json'))
  for (const [key, text] of Object.entries(saved)) sessionStorage.setItem(key, text)
  expect(teachingStore(pageFixture()).getState()).toMatchObject({
    brought: { destination: { title: expect.stringContaining('Quorum') } },
    broughtExample: { destination: { title: 'Liveness or readiness' } },
  })
  expect(readTabLesson()?.wayBack?.runId).toBe('715cfa51-f25e-4f8f-a510-551c150c2bac')
})

it("loads the user's tabs of a lesson's way back", () => {
  const saved: Record<string, string> = JSON.parse(readFixture('way-back.json'))
  for (const [key, text] of Object.entries(saved)) sessionStorage.setItem(key, text)
  const page = pageFixture()
  restoreSnapshot(page, readTabLesson()!.wayBack!.editor!)
  expect(tabsStore(page).getState().tabs).toMatchObject([
    { name: 'web.yaml', text: expect.stringContaining('replicas: 2') },
  ])
})

it("keeps the user's own sizes, each for its kind of work", () => {
  loadLocalStorageOf('sizes')
  const own = ownSizesStore(pageFixture()).getState()
  expect(own.terminalHeight).toBe(300)
  expect(wantedWidth('lesson', 1366, own)).toBe(500)
  expect(wantedWidth('workshop', 1366, own)).toBe(500)
  expect(wantedWidth('typing', 1920, own)).toBeGreaterThan(500)
  expect(wantedWidth('review', 1366, own)).toBe(683)
  loadLocalStorageOf('dragged')
  expect(ownSizesStore(pageFixture()).getState().draggedFor).toBe('1366 manifest')
  loadLocalStorageOf('height')
  expect(ownSizesStore(pageFixture()).getState().heightDraggedFor).toBe('1366x657 tabs')
})

it("loads the tab of a chart's file", () => {
  loadLocalStorageOf('0e9e49b9')
  expect(activeTab(tabsStore(pageFixture()).getState())).toMatchObject({
    chart: 'web',
    name: 'web/values.yaml',
  })
})

it("loads the tab of an app's file", () => {
  loadLocalStorageOf('app-tab')
  expect(activeTab(tabsStore(pageFixture()).getState())).toMatchObject({
    app: 'folder',
    name: 'folder/service.yaml',
  })
})

it("loads the tab of a workshop's file", () => {
  loadLocalStorageOf('workshop-tab')
  const { workshop } = activeTab(tabsStore(pageFixture()).getState())
  expect(workshop).toBe('0b9f6c1e-4a7d-4e52-9c38-7d1e5a2f6b40')
})

it('loads a closed tab', () => {
  loadLocalStorageOf('e32b0337d')
  expect(closedTabs(pageFixture())).toMatchObject([
    { closedAtMs: 1_799_141_400_000, tab: { name: 'tea.yaml', text: 'leaf: grün\n' } },
  ])
})

it('opens App for the recent commands that opened Ownership and Traffic', () => {
  loadLocalStorageOf('9fb8431')
  localStorage.setItem('kubarium.palette.recent', '["arrange traffic","arrange ownership"]')
  expect(recentIds()).toEqual(['arrange app'])
})

it('opens Explain for the recent commands that opened Why and Follow', () => {
  localStorage.setItem('kubarium.palette.recent', '["do pod a/b follow","do pod a/b why"]')
  expect(recentIds()).toEqual(['do pod a/b why'])
})

it('loads the editor tabs and recent commands saved by 9fb8431', () => {
  loadLocalStorageOf('9fb8431')
  const { tabs } = tabsStore(pageFixture()).getState()
  expect(tabs.map(({ name }) => name)).toEqual(['web.yaml', 'tea.yaml'])
  expect(exampleHintOf(tabs[0]!)).toContain('Three pods')
  const tea = activeTab(tabsStore(pageFixture()).getState())
  expect(tea.text).toContain('leaf: black')
  expect(tea.cursor).toEqual({ line: 6, column: 14, scrollTop: 40 })
  expect(tabs.map(isEdited)).toEqual([false, true])
  expect(recentIds()).toEqual(['tables', 'do machine worker-2 power-off', 'speed 60'])
})

it('loads the single manifest saved by 4d66985', () => {
  loadLocalStorageOf('4d66985')
  expect(tabsStore(pageFixture()).getState().tabs).toMatchObject([
    { name: 'web.yaml', text: expect.stringContaining('name: tea') },
  ])
})

it('loads the shell history saved by e404144', () => {
  loadLocalStorageOf('e404144')
  expect(shellHistoryStore(pageFixture()).getState().typedLines).toEqual([
    'kubectl get pods',
    'kubectl logs -f web',
  ])
})

it('loads the allowed download sites saved by 4f468bf1', () => {
  loadLocalStorageOf('4f468bf1')
  expect(allowedSites()).toEqual(['k8s.io', 'github.com'])
})

it('loads the editor tabs and the shell history saved by 50d60180', () => {
  const saved: Record<string, string> = JSON.parse(
    readFixture('50d60180/browser.json'),
  ).localStorage
  for (const [key, text] of Object.entries(saved)) localStorage.setItem(key, text)
  const expected = JSON.parse(readFixture('50d60180/expect.json'))
  const { tabs } = tabsStore(pageFixture()).getState()
  expect(tabs.map(({ name }) => name)).toEqual(['web.yaml', ...expected.tabs, 'web/values.yaml'])
  for (const text of expected.tabTexts) expect(JSON.stringify(tabs)).toContain(text)
  expect(shellHistoryStore(pageFixture()).getState().typedLines).toContain(
    'kubectl apply -f shout-controller.yaml',
  )
})

it.each(['719c7fdf', 'fb58020e', '2caa2b19', '6043a78a', 'ddbf0ade0', '0d59c50be', 'a66e92f17'])(
  'loads the tabs saved by %s',
  (commit) => {
    const read = (file: string) =>
      JSON.parse(readFixture(`../../../../testing/stored/testdata/${commit}/${file}`))
    const saved: Record<string, string> = read('browser.json').localStorage
    for (const [key, text] of Object.entries(saved)) localStorage.setItem(key, text)
    const expected = read('expect.json')
    const { tabs } = tabsStore(pageFixture()).getState()
    expect(tabs.map(({ name }) => name)).toEqual(expect.arrayContaining(expected.tabs))
    for (const text of expected.tabTexts) expect(JSON.stringify(tabs)).toContain(text)
  },
)

it('blanks the unread texts of a stored run, without replaying it', async () => {
  const saved = JSON.parse(readFixture('runs-unread.json'))
  const store = createStore('kubarium', 'runs')
  await setMany(Object.entries(saved), store)
  const run = await loadRunFile(Object.keys(saved)[0])
  await delMany(Object.keys(saved), store)
  expect(JSON.stringify(run)).toContain('hunter2')
  expect(serializeRun(run!)).not.toContain('hunter2')
})

it('loads the run saved by 16cc9c2', async () => {
  const saved = Object.entries(JSON.parse(readFixture('runs-16cc9c2.json')))
  await setMany(saved, createStore('kubarium', 'runs'))
  const [run] = await allRuns()
  expect(run).toMatchObject({ id: 'tab', selection: { kind: 'machine', key: 'worker-2' } })
  expect(await pastOf(run!)).toMatchObject({ time: 20_172_400, inputs: { length: 3 } })
  expect((await outcomeOf('tab')).objects.map(({ kind }) => kind)).toEqual([
    'Deployment',
    'Service',
  ])
  expect(JSON.stringify(await captionsOf('tab'))).toContain('3 masters, 3 workers')
})
