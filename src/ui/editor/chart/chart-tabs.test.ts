// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type ChartFilesRequest, digestOf } from '../../../lab/charts'
import { lab } from '../../kinds/machine/lab-fixture'
import { sessionFixture } from '../../session/session-fixture'
import { findTab, hasUserContent, useTabs } from '../tabs/tabs'
import { openChartFile, syncChartTabs } from './chart-tabs'
import { saveChartTabs, useCharts } from './charts'

const path = 'web/values.yaml'
let fileText: string | undefined
const command = vi.fn(async () => [{ ok: true }])
const inspect = async ({ kind }: ChartFilesRequest) => ({ kind, text: fileText })
const { session } = sessionFixture(lab([]), { engine: { lab: { inspect, command } } })
const type = (text: string) => useTabs.getState().edit(findTab(path)!.id, { text })

function changeFile(text: string | undefined, before = useCharts.getState().charts) {
  fileText = text
  const charts = [
    { path: 'web', files: text === undefined ? [] : [{ path, digest: digestOf(text) }] },
  ]
  useCharts.setState({ charts })
  return syncChartTabs(session, charts, before ?? [])
}

beforeEach(async () => {
  await changeFile('a: 1')
  await openChartFile(session, useCharts.getState().charts!, path)
})
afterEach(() => useTabs.getState().close(findTab(path)?.id ?? ''))

it('follows a file that a command changes and deletes', async () => {
  await changeFile('a: 2')
  expect(findTab(path)).toMatchObject({ text: 'a: 2', chart: 'web' })
  expect(saveChartTabs(session)).toBeUndefined()
  await changeFile(undefined)
  expect(findTab(path)).toBeUndefined()
})

it('keeps an edit until it is saved, even an empty text', async () => {
  type('')
  await changeFile('a: 2')
  expect(hasUserContent(findTab(path)!)).toBe(true)
  await saveChartTabs(session)
  expect(command).toHaveBeenLastCalledWith([{ type: 'writeFile', path, text: '' }])
  expect(hasUserContent(findTab(path)!)).toBe(false)
})

it("keeps a tab in a run without its file, and doesn't create the file", async () => {
  await changeFile(undefined, [])
  type('a: 3')
  expect(saveChartTabs(session)).toBeUndefined()
})
