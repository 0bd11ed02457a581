import { beforeEach, expect, it } from 'vitest'
import type { Page } from '../../session/owners/page'
import { pageFixture } from '../../session/owners/session-fixture'
import { noticeStore } from '../../session/view/ui-state'
import { closeStarter, provideFile, restoreStarter, withdrawFile } from './lesson-files'
import { tabsStore } from './tabs'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const texts = () =>
  Object.fromEntries(
    tabsStore(page)
      .getState()
      .tabs.map((tab) => [tab.name, tab.text]),
  )
const editActiveTab = (text: string) =>
  tabsStore(page).getState().edit(tabsStore(page).getState().active, { text })

beforeEach(() => tabsStore(page).setState(tabsStore(page).getInitialState(), true))

it('replaces an unedited example, and an earlier version of the file', () => {
  provideFile(page, 'web.yaml', 'first')
  provideFile(page, 'web.yaml', 'second')
  expect(texts()).toEqual({ 'web.yaml': 'second' })
})

it("renames the user's own tab, with a notice", () => {
  editActiveTab('mine')
  provideFile(page, 'web.yaml', 'provided')
  expect(texts()).toEqual({ 'my-web.yaml': 'mine', 'web.yaml': 'provided' })
  expect(noticeStore(page).getState().notice?.text).toContain('my-web.yaml')
})

it('provides a file in a directory, also if its tab belonged to a chart', () => {
  provideFile(page, 'hello/values.yaml', 'first')
  provideFile(page, 'hello/values.yaml', 'second')
  tabsStore(page).getState().link(tabsStore(page).getState().active, { chart: 'hello' }, '')
  provideFile(page, 'hello/values.yaml', 'second')
  expect(tabsStore(page).getState().tabs.slice(1)).toMatchObject([
    { name: 'hello/values.yaml', text: 'second', chart: undefined },
  ])
})

it('withdraws a file only if the user has not edited it', () => {
  provideFile(page, 'a.yaml', 'a')
  provideFile(page, 'b.yaml', 'b')
  editActiveTab('edited')
  withdrawFile(page, 'a.yaml', 'a')
  withdrawFile(page, 'b.yaml', 'b')
  expect(Object.keys(texts())).toEqual(['web.yaml', 'b.yaml'])
})

it('closes the unedited first example for a lesson, and restores it afterwards', () => {
  const before = texts()
  closeStarter(page)
  provideFile(page, 'a.yaml', 'a')
  expect(texts()).toEqual({ 'a.yaml': 'a' })
  withdrawFile(page, 'a.yaml', 'a')
  restoreStarter(page)
  expect(texts()).toEqual(before)
  editActiveTab('mine')
  closeStarter(page)
  expect(texts()).toEqual({ 'web.yaml': 'mine' })
})
