// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type ChartFilesRequest, digestOf } from '#engine/lab/inspections/charts'
import { lab } from '../../kinds/machine/lab-fixture'
import { sessionFixture } from '../../session/owners/session-fixture'
import { findTab, hasUserContent, tabsStore } from '../tabs/tabs'
import { openChartFile, syncChartTabs } from './chart-tabs'
import { chartsStore, saveChartTabs } from './charts'

const path = 'web/values.yaml'
let fileText: string | undefined
const command = vi.fn(async () => [{ ok: true }])
const inspect = async ({ kind }: ChartFilesRequest) => ({ kind, text: fileText })
const { page, session } = sessionFixture(lab([]), { engine: { lab: { inspect, command } } })
const type = (text: string) => tabsStore(page).getState().edit(findTab(page, path)!.id, { text })

function changeFile(text: string | undefined, before = chartsStore(page.run).getState().charts) {
  fileText = text
  const charts = [
    { path: 'web', files: text === undefined ? [] : [{ path, digest: digestOf(text) }] },
  ]
  chartsStore(page.run).setState({ charts })
  return syncChartTabs(session, charts, before ?? [])
}

beforeEach(async () => {
  await changeFile('a: 1')
  await openChartFile(session, chartsStore(page.run).getState().charts!, path)
})
afterEach(() =>
  tabsStore(page)
    .getState()
    .close(findTab(page, path)?.id ?? ''),
)

it('follows a file that a command changes and deletes', async () => {
  await changeFile('a: 2')
  expect(findTab(page, path)).toMatchObject({ text: 'a: 2', chart: 'web' })
  expect(saveChartTabs(session)).toBeUndefined()
  await changeFile(undefined)
  expect(findTab(page, path)).toBeUndefined()
})

it('keeps an edit until it is saved, even an empty text', async () => {
  type('')
  await changeFile('a: 2')
  expect(hasUserContent(findTab(page, path)!)).toBe(true)
  await saveChartTabs(session)
  expect(command).toHaveBeenLastCalledWith([{ type: 'writeFile', path, text: '' }])
  expect(hasUserContent(findTab(page, path)!)).toBe(false)
})

it("keeps a tab in a run without its file, and doesn't create the file", async () => {
  await changeFile(undefined, [])
  type('a: 3')
  expect(saveChartTabs(session)).toBeUndefined()
})
