// @vitest-environment jsdom
import { beforeEach, expect, it, vi } from 'vitest'
import { lab } from '../../kinds/machine/lab-fixture'
import { derive } from '../sources/derive'
import { pageFixture, sessionFixture } from './session-fixture'
import { pageStore, runStore, savedStore, sessionStore } from './stores'

const counter = () => ({ count: 0 })
const [ofPage, ofRun, ofSession] = [pageStore(counter), runStore(counter), sessionStore(counter)]
const engine = { close() {} }

beforeEach(() => localStorage.clear())

it('keeps each store for as long as its owner is shown', () => {
  const page = pageFixture()
  const stores = () => [ofPage(page), ofRun(page.run), ofSession(page.shown)]
  const counts = () => stores().map((store) => store.getState().count)
  for (const store of stores()) store.setState({ count: 1 })
  const { run } = page

  const earlier = sessionFixture(lab([]), { engine }).session
  run.shown = earlier
  expect(counts()).toEqual([1, 1, 0])
  run.shown = run.present
  expect(counts()).toEqual([1, 1, 1])
  expect(earlier.ended.aborted).toBe(true)

  page.run = pageFixture().run
  expect(counts()).toEqual([1, 0, 0])
  page.run = run
  expect(counts()).toEqual([1, 1, 1])
})

it('starts an effect once for each owner, and ends it with that owner', () => {
  const [start, end] = [vi.fn(), vi.fn()]
  const store = sessionStore(counter, (_store, session) => {
    start()
    session.onClose(end)
  })
  const page = pageFixture()
  expect(start).not.toHaveBeenCalled()
  expect(store(page.shown)).toBe(store(page.shown))
  page.close()
  expect([start.mock.calls.length, end.mock.calls.length]).toEqual([1, 1])
})

it('saves only the settings that change, and gives them to the next page', () => {
  const options = savedStore<{ minimap: boolean; tablesOpen: boolean }>(
    ['minimap', 'tablesOpen'],
    () => ({}),
  )
  options(pageFixture()).setState({ tablesOpen: true })
  expect({ ...localStorage }).toEqual({ 'kubarium.twinOpen': 'true' })
  expect(options(pageFixture()).getState()).toEqual({ minimap: true, tablesOpen: true })
})

it('derives values from a store', () => {
  const store = ofPage(pageFixture())
  const double = derive([store], () => store.getState().count * 2)
  const seen: number[] = []
  double.subscribe(() => seen.push(double.get()))
  store.setState({ count: 2 })
  expect(seen).toEqual([4])
})
