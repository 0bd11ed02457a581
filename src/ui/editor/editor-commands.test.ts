import { beforeEach, expect, it } from 'vitest'
import type { Page } from '../session/owners/page'
import { pageFixture } from '../session/owners/session-fixture'
import { noticeStore } from '../session/view/ui-state'
import { openNewTab } from './editor-commands'
import { TABS_MAX, tabsStore } from './tabs/tabs'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

it('explains why New tab opens nothing at the limit of tabs', () => {
  for (let index = 1; index < TABS_MAX; index += 1)
    tabsStore(page).getState().open(`${index}.yaml`, 'a: 1')
  openNewTab(page)
  expect(tabsStore(page).getState().tabs).toHaveLength(TABS_MAX)
  expect(noticeStore(page).getState().notice).toMatchObject({
    tone: 'bad',
    text: '40 tabs are open. Close one of them, then open a new one.',
  })
})
