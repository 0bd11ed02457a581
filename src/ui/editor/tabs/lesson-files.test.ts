import { beforeEach, expect, it } from 'vitest'
import { useUi } from '../../session/ui-state'
import { closeStarter, provideFile, restoreStarter, withdrawFile } from './lesson-files'
import { useTabs } from './tabs'

const texts = () => Object.fromEntries(useTabs.getState().tabs.map((tab) => [tab.name, tab.text]))
const editActiveTab = (text: string) => useTabs.getState().edit(useTabs.getState().active, { text })

beforeEach(() => useTabs.setState(useTabs.getInitialState(), true))

it('replaces an unedited example, and an earlier version of the file', () => {
  provideFile('web.yaml', 'first')
  provideFile('web.yaml', 'second')
  expect(texts()).toEqual({ 'web.yaml': 'second' })
})

it("renames the user's own tab, with a notice", () => {
  editActiveTab('mine')
  provideFile('web.yaml', 'provided')
  expect(texts()).toEqual({ 'my-web.yaml': 'mine', 'web.yaml': 'provided' })
  expect(useUi.getState().notice?.text).toContain('my-web.yaml')
})

it('provides a file in a directory, also if its tab belonged to a chart', () => {
  provideFile('hello/values.yaml', 'first')
  provideFile('hello/values.yaml', 'second')
  useTabs.getState().link(useTabs.getState().active, { chart: 'hello' }, '')
  provideFile('hello/values.yaml', 'second')
  expect(useTabs.getState().tabs.slice(1)).toMatchObject([
    { name: 'hello/values.yaml', text: 'second', chart: undefined },
  ])
})

it('withdraws a file only if the user has not edited it', () => {
  provideFile('a.yaml', 'a')
  provideFile('b.yaml', 'b')
  editActiveTab('edited')
  withdrawFile('a.yaml', 'a')
  withdrawFile('b.yaml', 'b')
  expect(Object.keys(texts())).toEqual(['web.yaml', 'b.yaml'])
})

it('closes the unedited first example for a lesson, and restores it afterwards', () => {
  const before = texts()
  closeStarter()
  provideFile('a.yaml', 'a')
  expect(texts()).toEqual({ 'a.yaml': 'a' })
  withdrawFile('a.yaml', 'a')
  restoreStarter()
  expect(texts()).toEqual(before)
  editActiveTab('mine')
  closeStarter()
  expect(texts()).toEqual({ 'web.yaml': 'mine' })
})
