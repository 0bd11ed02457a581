import { beforeEach, expect, it } from 'vitest'
import type { Page } from '../session/owners/page'
import { pageFixture, sessionWith } from '../session/owners/session-fixture'
import { tablesStore, treeStore } from './tables-state'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

it("a reset keeps the selected table and restores the tree's default expansion", () => {
  const { expanded } = treeStore(page.shown).getState()
  tablesStore(page).getState().show('pods')
  treeStore(page.shown).getState().expand(['workers', 'machine:worker-1'])
  sessionWith({ page })
  expect(tablesStore(page).getState().tablesTab).toBe('pods')
  expect(treeStore(page.shown).getState().expanded).toEqual(expanded)
})
