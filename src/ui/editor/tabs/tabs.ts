import { digestOf } from '#engine/lab/inspections/charts'
import { demoFile, demoManifest } from '#teaching/lessons/demo/manifest'
import type { Page } from '../../session/owners/page'
import { pageStore, perPage } from '../../session/owners/stores'
import { openWorkOf } from '../../session/runs/open-work'
import { firstExample } from '../examples/first'
import { type ClosedTab, deleteClosed, keepClosed } from './closed-tabs'
import {
  directoryOf,
  forgetStoredTexts,
  ownKeyOf,
  persistTab,
  persistTabOrder,
  readTabs,
  removeStoredTab,
  replaceStoredTab,
  START_CURSOR,
  storageIdOf,
  type Tab,
  type TabOwner,
} from './tab-storage'
import { openStartId } from './workshop-tabs'

/** The limit on open tabs. More would slow down page load and make the tab bar unusable. */
export const TABS_MAX = 40
const NAME_LENGTH_MAX = 80

export interface TabsState {
  readonly tabs: readonly Tab[]
  /** The id of the active tab. At least one tab is always open. */
  readonly active: string
  /** The ids of tabs that couldn't be written to browser storage and will be lost on reload. */
  readonly unpersisted: readonly string[]
  /**
   * Opens and activates a new tab, or activates an existing tab with the same name and text.
   * Returns false if `TABS_MAX` tabs are open.
   */
  open(name: string, text: string, watch?: string): boolean
  /** Reflects a file written outside the editor, as an edit that the user can undo, or in a new tab. */
  write(name: string, text: string, owner?: TabOwner): void
  /** Like `write`, but the tab follows the tab `id`, which becomes the active one. */
  writeBeside(id: string, name: string, text: string): void
  /** Links a tab to the file of a chart or an app, whose text has the digest `origin`. */
  link(id: string, owner: TabOwner, origin: string): void
  /** Shows a tab that another window has stored, in place of this window's copy if it has one. */
  adopt(stored: Tab): void
  /** Stops treating a tab as a workshop's file, until the user edits it. */
  disown(id: string): void
  show(id: string): void
  /** Moves the tabs with these names to the front, in that order. */
  moveFirst(names: readonly string[]): void
  rename(id: string, name: string): void
  /** Updates a tab's text or cursor in memory, without persisting it. */
  edit(id: string, changes: Partial<Pick<Tab, 'text' | 'cursor'>>): void
  /** Moves a tab to the closed tabs, unless it is empty. */
  close(id: string): void
  /** Closes a tab that holds nothing of the user's, without keeping it. */
  discard(id: string): void
  /** Returns false if `TABS_MAX` tabs are open. */
  reopen(closed: ClosedTab): boolean
  /** Shows exactly these tabs. The caller has closed all others. */
  restore(tabs: readonly Tab[], active: string): void
  /** Writes a tab to browser storage. */
  persist(id: string): void
  /** Removes the example's hint from a tab. */
  dismissHint(id: string): void
}

let lastNumber = 0

/**
 * Returns a manifest's text up to the name of its first object. If this prefix changes, the tab no
 * longer counts as the original example.
 */
function headOf(text: string): string {
  return /^[\s\S]*?\n +name: .*(\n|$)/.exec(text)?.[0] ?? ''
}

export function newTabId(): string {
  lastNumber += 1
  return `${Date.now().toString(36)}-${lastNumber}`
}

export function newTab(name: string, text: string, watch?: string): Tab {
  const id = newTabId()
  const head = watch === undefined ? undefined : headOf(text)
  return { id, name, text, origin: digestOf(text), cursor: START_CURSOR, watch, head }
}

/**
 * Makes a tab name unique by adding a number if it is taken: `web.yaml`, `web-2.yaml`. A name that is
 * too long keeps its extension and its number.
 */
function uniqueName(requested: string, taken: readonly Tab[]): string {
  const isPath = requested.includes('/')
  const name = isPath ? requested : requested.trim() || 'untitled.yaml'
  const [, stem = name, extension = ''] = /^(.+)(\.[^./]{1,10})$/.exec(name) ?? []
  for (let number = 1; ; number += 1) {
    const end = number === 1 ? extension : `-${number}${extension}`
    const candidate = (isPath ? stem : stem.slice(0, NAME_LENGTH_MAX - end.length)) + end
    if (!taken.some((tab) => tab.name === candidate)) return candidate
  }
}

function initialTabs(page: Page): Pick<TabsState, 'tabs' | 'active'> {
  const stored = readTabs(page)
  const { yaml, watch } = firstExample
  const savedManifest = page.storage.readSetting('manifest')
  const first = () => {
    if (savedManifest !== undefined)
      return newTab(savedManifest ? 'web.yaml' : 'untitled.yaml', savedManifest)
    return page.run.start.isFirstVisit
      ? newTab(demoFile, demoManifest, '')
      : newTab('web.yaml', yaml, watch)
  }
  // Make tab names unique: after a write conflict between two browser windows, two stored tabs may
  // have the same name.
  const tabs: Tab[] = []
  for (const tab of stored.tabs) tabs.push({ ...tab, name: uniqueName(tab.name, tabs) })
  if (tabs.length === 0) tabs.push(first())
  if (stored.tabs.length === 0) persistTab(page, tabs[0]!)
  const hasActive = tabs.some(({ id }) => id === stored.active)
  return { tabs, active: hasActive ? stored.active : tabs[0]!.id }
}

/** Each tab's text before its latest `write`, by id, for an editor that hasn't shown the tab yet. */
export const textsBeforeWrite = perPage(() => new Map<string, string>())

/**
 * The store of editor tabs. It lives outside React, so that the tabs survive remounts and cluster
 * restarts.
 */
export const tabsStore = pageStore<TabsState>((set, get, page) => {
  const change = (changes: Partial<TabsState>) => {
    set(changes)
    const { tabs, active, unpersisted } = get()
    const open = unpersisted.filter((id) => tabs.some((tab) => tab.id === id))
    if (open.length < unpersisted.length) set({ unpersisted: open })
    persistTabOrder(
      page,
      tabs.map(({ id }) => id),
      active,
    )
  }
  const update = (id: string, changes: Partial<Tab>) => {
    change({ tabs: get().tabs.map((tab) => (tab.id === id ? { ...tab, ...changes } : tab)) })
    get().persist(id)
  }
  const add = (tab: Tab) => {
    change({ tabs: [...get().tabs, tab], active: tab.id })
    get().persist(tab.id)
  }
  const remove = (id: string) => {
    const { tabs, active } = get()
    const index = tabs.findIndex((tab) => tab.id === id)
    const rest = tabs.filter((tab) => tab.id !== id)
    const remaining = rest.length > 0 ? rest : [newTab('untitled.yaml', '')]
    const next = active === id ? remaining[Math.min(index, remaining.length - 1)]!.id : active
    change({ tabs: remaining, active: next })
  }
  /** Under its new id, the tab has no undo history. */
  const replace = (existing: Tab, fresh: Tab) => {
    const { tabs, active } = get()
    replaceStoredTab(page, storageIdOf(page, existing.id), fresh.id)
    change({
      tabs: tabs.map((tab) => (tab === existing ? fresh : tab)),
      active: active === existing.id ? fresh.id : active,
    })
    get().persist(fresh.id)
  }
  openWorkOf(page).add((isErased) => {
    const { tabs, unpersisted, persist } = get()
    if (isErased) forgetStoredTexts(page)
    for (const id of isErased ? tabs.map((tab) => tab.id) : unpersisted) persist(id)
    if (isErased) change({})
    // An unpersisted tab has its own warning.
    return true
  })
  return {
    ...initialTabs(page),
    unpersisted: [],
    open(name, text, watch) {
      const { tabs } = get()
      const same = tabs.find((tab) => tab.name === name && tab.text === text)
      if (same) change({ active: same.id })
      else if (tabs.length < TABS_MAX)
        add({ ...newTab(uniqueName(name, tabs), text, watch), workshop: openStartId(page) })
      else return false
      return true
    },
    write(name, text, owner) {
      const existing = get().tabs.find((tab) => tab.name === name)
      if (!existing) {
        get().open(name, text)
        return
      }
      if (existing.text === text && !owner) return
      const { chart, app } = owner ?? existing
      if (existing.text !== text) textsBeforeWrite(page).set(existing.id, existing.text)
      const { id, cursor } = existing
      update(id, { ...newTab(name, text), id, cursor, chart, app, workshop: openStartId(page) })
    },
    writeBeside(id, name, text) {
      get().write(name, text)
      const written = get().tabs.filter((tab) => tab.name === name)
      const others = get().tabs.filter((tab) => tab.name !== name)
      const index = others.findIndex((tab) => tab.id === id)
      if (index >= 0) change({ tabs: others.toSpliced(index + 1, 0, ...written), active: id })
    },
    link: (id, { chart, app }, origin) => update(id, { chart, app, origin }),
    adopt(stored) {
      const copy = get().tabs.find(({ id }) => storageIdOf(page, id) === stored.id)
      // A tab that has forked from the stored one still has its id in this window.
      const fresh = { ...stored, id: newTabId() }
      if (copy) return replace(copy, fresh)
      replaceStoredTab(page, stored.id, fresh.id)
      add(fresh)
    },
    disown: (id) => update(id, { workshop: '' }),
    show: (active) => change({ active }),
    moveFirst(names) {
      const rankOf = ({ name }: Tab) => (names.includes(name) ? names.indexOf(name) : names.length)
      change({ tabs: get().tabs.toSorted((a, b) => rankOf(a) - rankOf(b)) })
    },
    rename(id, requested) {
      const { tabs } = get()
      const others = tabs.filter((tab) => tab.id !== id)
      if (requested.trim() === '') return
      update(id, { name: uniqueName(requested, others), chart: undefined, app: undefined })
    },
    edit(id, changes) {
      const edited = (tab: Tab): Tab => {
        const isTextChanged = (changes.text ?? tab.text) !== tab.text
        return {
          ...tab,
          ...changes,
          workshop: (isTextChanged && openStartId(page)) || tab.workshop,
        }
      }
      set({ tabs: get().tabs.map((tab) => (tab.id === id ? edited(tab) : tab)) })
    },
    close(id) {
      const tab = get().tabs.find((candidate) => candidate.id === id)
      if (!tab || tab.text.trim() === '') return get().discard(id)
      keepClosed(page, tab, ownKeyOf(page, id))
      remove(id)
    },
    discard(id) {
      removeStoredTab(page, id)
      remove(id)
    },
    reopen({ key, tab }) {
      const { tabs } = get()
      const same = tabs.find(({ name, text }) => name === tab.name && text === tab.text)
      if (!same && tabs.length >= TABS_MAX) return false
      const { id } = same ?? { id: newTabId() }
      if (same) change({ active: id })
      else add({ ...tab, id, name: uniqueName(tab.name, tabs) })
      get().persist(id)
      // The closed tab stays unless the open one outlives the page.
      if (page.home === page && !get().unpersisted.includes(id)) deleteClosed(page, key)
      return true
    },
    restore(tabs, active) {
      change({ tabs, active })
      for (const { id } of tabs) get().persist(id)
    },
    dismissHint: (id) => update(id, { watch: undefined }),
    persist(id) {
      const { tabs, unpersisted } = get()
      const tab = tabs.find((candidate) => candidate.id === id)
      const others = unpersisted.filter((other) => other !== id)
      const isPersisted = tab === undefined || persistTab(page, tab)
      if (isPersisted !== !unpersisted.includes(id))
        set({ unpersisted: isPersisted ? others : [...others, id] })
    },
  }
})

/**
 * Returns the tab's example hint. Undefined if it has none, or if the user has changed the
 * example's first object.
 */
export function exampleHintOf({ text, watch, head = '' }: Tab): string | undefined {
  return text.startsWith(head) ? watch : undefined
}

/** Whether the user has edited the tab, so that closing it would lose work. */
export function isEdited(tab: Tab): boolean {
  return tab.text.trim() !== '' && digestOf(tab.text) !== tab.origin
}

/** Whether the tab is the file of a chart or an app, with edits that the file doesn't have yet. */
export const isUnsaved = (tab: Tab): boolean =>
  directoryOf(tab) !== undefined && digestOf(tab.text) !== tab.origin

/**
 * Whether the user typed or opened the tab's text, as opposed to an empty tab or an unedited
 * example. Only examples have a `head`. The run already has the saved files of charts and apps.
 */
export function hasUserContent(tab: Tab): boolean {
  if (directoryOf(tab)) return isUnsaved(tab)
  return isEdited(tab) || (tab.head === undefined && tab.text.trim() !== '')
}

export const findTab = (page: Page, name: string): Tab | undefined =>
  tabsStore(page)
    .getState()
    .tabs.find((tab) => tab.name === name)

/** Undefined if the tab is closed. */
export const tabWithId = (page: Page, id: string): Tab | undefined =>
  tabsStore(page)
    .getState()
    .tabs.find((tab) => tab.id === id)

export function activeTab(state: Pick<TabsState, 'tabs' | 'active'>): Tab {
  return state.tabs.find(({ id }) => id === state.active) ?? state.tabs[0]!
}

/** The DOM id of a tab's button. */
export const tabElementId = (id: string): string => `manifest-tab-${id}`
