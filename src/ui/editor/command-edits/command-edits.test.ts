// @vitest-environment jsdom
import { beforeEach, expect, it, vi } from 'vitest'
import type { Page } from '../../session/owners/page'
import { pageFixture } from '../../session/owners/session-fixture'
import { tabsStore } from '../tabs/tabs'
import {
  discardCommandEdit,
  fileTabs,
  saveCommandEdit,
  showCommandEdit,
  userFileTabs,
} from './command-edits'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const onEnd = vi.fn()
const names = () =>
  tabsStore(page)
    .getState()
    .tabs.map(({ name }) => name)
const currentTab = () => {
  const { tabs, active } = tabsStore(page).getState()
  return tabs.find(({ id }) => id === active)!
}
const type = (text: string) => tabsStore(page).getState().edit(currentTab().id, { text })
const open = (name: string, text: string, isFile: boolean) =>
  showCommandEdit(page, { name, text, isFile, command: `vi ${name}`, onEnd })

beforeEach(() => {
  onEnd.mockClear()
  for (const { id, name } of tabsStore(page).getState().tabs) {
    if (name !== 'web.yaml') tabsStore(page).getState().close(id)
  }
})

it('returns the saved text to the command and closes its temporary tab', () => {
  open('kubectl-edit-1.yaml', 'a: 1', false)
  expect(currentTab().name).toBe('kubectl-edit-1.yaml')
  type('a: 2')
  saveCommandEdit(page, currentTab().id)
  expect(onEnd.mock.calls).toEqual([['a: 2']])
  expect(names()).toEqual(['web.yaml'])
})

it('keeps the tab of a file open and restores its text on discard', () => {
  tabsStore(page).getState().open('tea.yaml', 'a: 1')
  open('tea.yaml', 'a: 1', true)
  type('a: 2')
  // A tab with unsaved edits is left out of the workstation's files.
  expect(fileTabs(page).map(({ name }) => name)).toEqual(['web.yaml'])
  discardCommandEdit(page, currentTab().id)
  expect(onEnd.mock.calls).toEqual([[undefined]])
  expect(fileTabs(page).at(-1)).toMatchObject({ name: 'tea.yaml', text: 'a: 1' })
})

it("keeps a lesson's solutions out of the workstation and of links", () => {
  tabsStore(page).getState().open('mine.md', '# Mine\n\n### Start: single\n')
  tabsStore(page).getState().open('notes.md', '# Notes\n')
  expect(fileTabs(page).map(({ name }) => name)).toEqual(['web.yaml', 'notes.md'])
  expect(userFileTabs(page).map(({ name }) => name)).not.toContain('mine.md')
})

it('treats closing the tab as a discard', () => {
  open('new.yaml', '', true)
  tabsStore(page).getState().close(currentTab().id)
  expect(onEnd.mock.calls).toEqual([[undefined]])
})

it('closes the tab without calling onEnd when the command has exited', () => {
  const cancel = open('kubectl-edit-2.yaml', 'a: 1', false)
  cancel()
  cancel()
  expect(onEnd).not.toHaveBeenCalled()
  expect(names()).toEqual(['web.yaml'])
})
