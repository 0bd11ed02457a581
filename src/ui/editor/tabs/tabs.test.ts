import { beforeEach, expect, it, vi } from 'vitest'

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

/** Imports a fresh copy of the tab store, as after a page reload or in a second window. */
async function freshPage() {
  vi.resetModules()
  return await import('./tabs')
}

beforeEach(() => {
  vi.stubGlobal('localStorage', storage(10_000))
})

const names = (tabs: readonly { readonly name: string }[]) => tabs.map(({ name }) => name)

it('starts with the first example and persists text, order, cursor and the active tab', async () => {
  const first = (await freshPage()).useTabs
  expect(names(first.getState().tabs)).toEqual(['web.yaml'])
  first.getState().open('a.yaml', 'a: 1')
  const { active, edit, persist } = first.getState()
  edit(active, { text: 'a: 2', cursor: { line: 3, column: 4, scrollTop: 5 } })
  persist(active)

  const second = (await freshPage()).useTabs.getState()
  expect(names(second.tabs)).toEqual(['web.yaml', 'a.yaml'])
  expect(second.active).toBe(active)
  expect(second.tabs[1]).toMatchObject({ text: 'a: 2', cursor: { line: 3, column: 4 } })
})

it("flags a tab that doesn't fit in storage, without losing other tabs", async () => {
  const { useTabs } = await freshPage()
  useTabs.getState().open('large.yaml', 'x'.repeat(20_000))
  const { active, unpersisted } = useTabs.getState()
  expect(unpersisted).toEqual([active])
  useTabs.getState().edit(active, { text: 'small' })
  useTabs.getState().persist(active)
  expect(useTabs.getState().unpersisted).toEqual([])
  expect(names((await freshPage()).useTabs.getState().tabs)).toEqual(['web.yaml', 'large.yaml'])
})

it('gives tabs unique names, reuses an identical tab, and enforces the tab limit', async () => {
  const { useTabs, TABS_MAX } = await freshPage()
  const { open } = useTabs.getState()
  open('web.yaml', 'other')
  open('web.yaml', 'third')
  expect(names(useTabs.getState().tabs)).toEqual(['web.yaml', 'web-2.yaml', 'web-3.yaml'])
  open('web-2.yaml', 'other')
  expect(useTabs.getState().tabs).toHaveLength(3)
  for (let i = 0; i < TABS_MAX; i += 1) open(`${i}.yaml`, String(i))
  expect(useTabs.getState().tabs).toHaveLength(TABS_MAX)
  expect(open('one-more.yaml', 'x')).toBe(false)
})

it("shows an example's hint only while the first object keeps its name", async () => {
  const { useTabs, exampleHintOf } = await freshPage()
  const text = 'kind: Pod\nmetadata:\n  name: web\nspec: {}\n'
  useTabs.getState().open('web.yaml', text, 'Look.')
  const tab = useTabs.getState().tabs.at(-1)!
  expect(exampleHintOf({ ...tab, text: `${text}# more\n` })).toBe('Look.')
  expect(exampleHintOf({ ...tab, text: text.replace('web', 'web-0') })).toBeUndefined()
})

it('detects edited tabs and reopens closed ones', async () => {
  const { useTabs, isEdited } = await freshPage()
  const { open, edit, close, reopen } = useTabs.getState()
  open('a.yaml', 'a: 1')
  const { active, tabs } = useTabs.getState()
  expect(isEdited(tabs[1]!)).toBe(false)
  edit(active, { text: 'a: 2' })
  expect(isEdited(useTabs.getState().tabs[1]!)).toBe(true)
  close(active)
  close(useTabs.getState().active)
  expect(names(useTabs.getState().tabs)).toEqual(['untitled.yaml'])
  reopen()
  reopen()
  expect(
    useTabs
      .getState()
      .tabs.map(({ text }) => text)
      .at(-1),
  ).toBe('a: 2')
})

it("keeps both versions when two windows edit a tab, but doesn't duplicate an unedited tab", async () => {
  const firstWindow = (await freshPage()).useTabs
  const { active } = firstWindow.getState()
  const secondWindow = (await freshPage()).useTabs
  const write = (window: typeof firstWindow, text: string) => {
    window.getState().edit(active, { text })
    window.getState().persist(active)
  }
  write(firstWindow, 'here')
  secondWindow.getState().persist(active)
  expect((await freshPage()).useTabs.getState().tabs).toMatchObject([{ text: 'here' }])
  write(secondWindow, 'there')
  write(firstWindow, 'here too')
  write(secondWindow, 'there too')
  const kept = (await freshPage()).useTabs.getState().tabs
  expect(kept.map(({ name, text }) => [name, text])).toEqual([
    ['web.yaml', 'here too'],
    ['web-2.yaml', 'there too'],
  ])
  secondWindow.getState().close(active)
  expect(names((await freshPage()).useTabs.getState().tabs)).toEqual(['web.yaml'])
})
