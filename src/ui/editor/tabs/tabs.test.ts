import { beforeEach, expect, it, vi } from 'vitest'
import type { Page } from '../../session/owners/page'
import { pageFixture } from '../../session/owners/session-fixture'
import { openWorkOf } from '../../session/runs/open-work'
import { noticeStore } from '../../session/view/ui-state'
import { CLOSED_LENGTH_MAX, CLOSED_TABS_MAX, closedTabs, deleteAllClosed } from './closed-tabs'
import { exampleHintOf, isEdited, TABS_MAX, tabsStore } from './tabs'

/** A fake `localStorage` with a quota in characters. */
function storage(quota: number): Storage {
  const items = new Map<string, string>()
  const base = {
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, value: string) {
      const used = [...items].reduce((sum, [k, v]) => (k === key ? sum : sum + v.length), 0)
      if (used + value.length > quota) throw new Error('QuotaExceededError')
      items.set(key, value)
    },
  }
  return new Proxy(base, {
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
  }) as unknown as Storage
}

/** The tabs of a new page, as after a reload or in a second window. */
const freshTabs = () => tabsStore(pageFixture())

beforeEach(() => {
  vi.stubGlobal('localStorage', storage(10_000))
})

const names = (tabs: readonly { readonly name: string }[]) => tabs.map(({ name }) => name)

const closedNames = () => closedTabs(pageFixture()).map(({ tab }) => tab.name)

const noticeOf = (page: Page) => noticeStore(page).getState().notice?.text

function openAndClose(store: ReturnType<typeof freshTabs>, name: string, text: string): void {
  store.getState().open(name, text)
  store.getState().close(store.getState().active)
}

it('starts with the first example and persists text, order, cursor and the active tab', () => {
  const first = freshTabs()
  expect(names(first.getState().tabs)).toEqual(['web.yaml'])
  first.getState().open('a.yaml', 'a: 1')
  const { active, edit, persist } = first.getState()
  edit(active, { text: 'a: 2', cursor: { line: 3, column: 4, scrollTop: 5 } })
  persist(active)

  const second = freshTabs().getState()
  expect(names(second.tabs)).toEqual(['web.yaml', 'a.yaml'])
  expect(second.active).toBe(active)
  expect(second.tabs[1]).toMatchObject({ text: 'a: 2', cursor: { line: 3, column: 4 } })
})

it("flags a tab that doesn't fit in storage, without losing other tabs", () => {
  const store = freshTabs()
  store.getState().open('large.yaml', 'x'.repeat(20_000))
  const { active, unpersisted } = store.getState()
  expect(unpersisted).toEqual([active])
  store.getState().edit(active, { text: 'small' })
  store.getState().persist(active)
  expect(store.getState().unpersisted).toEqual([])
  expect(names(freshTabs().getState().tabs)).toEqual(['web.yaml', 'large.yaml'])
})

it('gives tabs unique names, reuses an identical tab, and enforces the tab limit', () => {
  const store = freshTabs()
  const { open } = store.getState()
  open('web.yaml', 'other')
  open('web.yaml', 'third')
  expect(names(store.getState().tabs)).toEqual(['web.yaml', 'web-2.yaml', 'web-3.yaml'])
  open('web-2.yaml', 'other')
  expect(store.getState().tabs).toHaveLength(3)
  for (let i = 0; i < TABS_MAX; i += 1) open(`${i}.yaml`, String(i))
  expect(store.getState().tabs).toHaveLength(TABS_MAX)
  expect(open('one-more.yaml', 'x')).toBe(false)
})

it("shows an example's hint only while the first object keeps its name", () => {
  const store = freshTabs()
  const text = 'kind: Pod\nmetadata:\n  name: web\nspec: {}\n'
  store.getState().open('web.yaml', text, 'Look.')
  const tab = store.getState().tabs.at(-1)!
  expect(exampleHintOf({ ...tab, text: `${text}# more\n` })).toBe('Look.')
  expect(exampleHintOf({ ...tab, text: text.replace('web', 'web-0') })).toBeUndefined()
})

it('detects edited tabs and reopens closed ones', () => {
  const store = freshTabs()
  const { open, edit, close, reopen } = store.getState()
  open('a.yaml', 'a: 1')
  const { active, tabs } = store.getState()
  expect(isEdited(tabs[1]!)).toBe(false)
  edit(active, { text: 'a: 2' })
  expect(isEdited(store.getState().tabs[1]!)).toBe(true)
  close(active)
  close(store.getState().active)
  expect(names(store.getState().tabs)).toEqual(['untitled.yaml'])
  for (const closed of closedTabs(pageFixture())) reopen(closed)
  expect(closedNames()).toEqual([])
  expect(
    store
      .getState()
      .tabs.map(({ text }) => text)
      .at(-1),
  ).toBe('a: 2')
})

it("keeps both versions when two windows edit a tab, but doesn't duplicate an unedited tab", () => {
  const firstWindow = freshTabs()
  const { active } = firstWindow.getState()
  const secondWindow = freshTabs()
  const write = (window: typeof firstWindow, text: string) => {
    window.getState().edit(active, { text })
    window.getState().persist(active)
  }
  write(firstWindow, 'here')
  secondWindow.getState().persist(active)
  expect(freshTabs().getState().tabs).toMatchObject([{ text: 'here' }])
  write(secondWindow, 'there')
  write(firstWindow, 'here too')
  write(secondWindow, 'there too')
  const kept = freshTabs().getState().tabs
  expect(kept.map(({ name, text }) => [name, text])).toEqual([
    ['web.yaml', 'here too'],
    ['web-2.yaml', 'there too'],
  ])
  secondWindow.getState().close(active)
  expect(names(freshTabs().getState().tabs)).toEqual(['web.yaml'])
})

it('keeps a long name unique and unchanged across a reload', () => {
  const store = freshTabs()
  for (const text of ['a', 'b']) store.getState().open(`${'x'.repeat(250)}.yaml`, text)
  const [, first, second] = names(store.getState().tabs)
  expect([first, second]).toEqual([`${'x'.repeat(75)}.yaml`, `${'x'.repeat(73)}-2.yaml`])
  expect(names(freshTabs().getState().tabs)).toEqual(['web.yaml', first, second])
})

it('SW9 stores closed tabs, but neither an empty one nor the same one twice', () => {
  const store = freshTabs()
  for (const name of ['a.yaml', 'b.yaml', 'a.yaml']) openAndClose(store, name, 'a: 1')
  openAndClose(store, 'empty.yaml', '\n')
  expect(closedNames()).toEqual(['a.yaml', 'b.yaml'])
  expect(names(freshTabs().getState().tabs)).toEqual(['web.yaml'])
  deleteAllClosed(pageFixture())
  expect(Object.keys(localStorage).filter((key) => key.includes('closed'))).toEqual([])
})

it('SW9 drops the oldest closed tab at the limit of their number, and the largest at that of their length', () => {
  vi.stubGlobal('localStorage', storage(5_000_000))
  const page = pageFixture()
  const store = tabsStore(page)
  for (let i = 0; i <= CLOSED_TABS_MAX; i += 1) openAndClose(store, `${i}.yaml`, 'a: 1')
  expect(closedNames()).toHaveLength(CLOSED_TABS_MAX)
  expect(closedNames().at(-1)).toBe('1.yaml')
  const large = 'x'.repeat(CLOSED_LENGTH_MAX + 1)
  openAndClose(store, 'large.yaml', large)
  openAndClose(store, 'small.yaml', 'a: 1')
  expect(closedNames().slice(0, 3)).toEqual(['small.yaml', 'large.yaml', '50.yaml'])
  expect(noticeOf(page)).toBeUndefined()
  openAndClose(store, 'second.yaml', large)
  expect(closedNames().slice(0, 3)).toEqual(['second.yaml', 'small.yaml', '50.yaml'])
  expect(noticeOf(page)).toContain('deleted the closed tab large.yaml')
})

it('SW9 gives an open tab the room of the largest closed tabs, but only if that helps', () => {
  const page = pageFixture()
  const store = tabsStore(page)
  openAndClose(store, 'small.yaml', 'a: 1')
  for (const name of ['a.yaml', 'b.yaml', 'c.yaml']) openAndClose(store, name, 'x'.repeat(2500))
  store.getState().open('too-large.yaml', 'x'.repeat(20_000))
  expect(closedNames()).toEqual(['c.yaml', 'b.yaml', 'a.yaml', 'small.yaml'])
  store.getState().discard(store.getState().active)
  store.getState().open('large.yaml', 'x'.repeat(5000))
  expect(store.getState().unpersisted).toEqual([])
  expect(closedNames()).toEqual(['c.yaml', 'small.yaml'])
  expect(noticeOf(page)).toContain('deleted the 2 largest closed tabs')
})

it('SW9 closes a tab that fills the storage', () => {
  openAndClose(freshTabs(), 'large.yaml', 'x'.repeat(8000))
  expect(closedNames()).toEqual(['large.yaml'])
})

it('SW3 leaves a tab that another window has edited since this one failed to close it', () => {
  const page = pageFixture()
  const closing = tabsStore(page).getState()
  const { edit, persist, active } = freshTabs().getState()
  const working = localStorage
  vi.stubGlobal('localStorage', { getItem: working.getItem, setItem: storage(0).setItem })
  closing.close(active)
  vi.stubGlobal('localStorage', working)
  edit(active, { text: 'newer' })
  persist(active)
  for (const save of openWorkOf(page)) save(false)
  expect(closedNames()).toEqual(['web.yaml'])
  expect(freshTabs().getState().tabs).toMatchObject([{ text: 'newer' }])
})
