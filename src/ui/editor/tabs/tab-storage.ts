import { storageKey } from '../../base/saved-data'
import type { Page } from '../../session/owners/page'
import { perPage } from '../../session/owners/stores'
import { keysOf, readItem, removeItem, writeItem } from './tab-items'

/** A tab's cursor and scroll position. Lines and columns are 1-based. */
export interface Cursor {
  readonly line: number
  readonly column: number
  /** The vertical scroll offset, in pixels. */
  readonly scrollTop: number
}

/** One editor tab, as stored in browser storage. */
export interface Tab {
  readonly id: string
  readonly name: string
  readonly text: string
  /**
   * The digest of the text when the tab was opened, used to detect edits that closing would lose.
   */
  readonly origin: string
  readonly cursor: Cursor
  /**
   * An example manifest's hint on what to watch after Apply. It is shown only while the tab's text
   * starts with `head`, the example's original first lines.
   */
  readonly watch?: string
  readonly head?: string
  /**
   * The directory of the chart that has this file. `name` is then the file's path in the home
   * directory, and `origin` the digest of the file. Undefined for any other tab.
   */
  readonly chart?: string | undefined
  /** Like `chart`, for the file of an app that was opened from a folder or an archive. */
  readonly app?: string | undefined
  /**
   * The `startId` of the workshop whose file this is, because the tab was last opened or edited there.
   * Empty if it is no workshop's file any longer. Undefined for any other tab.
   */
  readonly workshop?: string | undefined
}

export type TabOwner = Pick<Tab, 'chart' | 'app'>

/** The directory of the chart or app whose file the tab shows. Undefined for any other tab. */
export const directoryOf = ({ chart, app }: TabOwner): string | undefined => chart ?? app

interface StoredIndex {
  readonly order: readonly string[]
  readonly active: string
}

const indexKey = () => storageKey('editorTabs')
const tabKey = (id: string) => storageKey('editorTab') + id
const readTab = (page: Page, storageId: string) => parseStoredTab(readItem(page, tabKey(storageId)))

export const START_CURSOR: Cursor = { line: 1, column: 1, scrollTop: 0 }

/**
 * The text that a page last read or wrote, by storage id. Used to detect writes by other windows,
 * which share the same tabs.
 */
const lastSyncedTexts = perPage(() => new Map<string, string>())
/**
 * The storage ids that differ from their tab's id, because another window has written different
 * text under that id, or because the tab replaced another.
 */
const forkedStorageIds = perPage(() => new Map<string, string>())

export const storageIdOf = (page: Page, id: string): string => forkedStorageIds(page).get(id) ?? id

/**
 * Returns the stored text if another window has changed it since this window's last access,
 * otherwise undefined.
 */
function textFromOtherWindow(page: Page, storageId: string): string | undefined {
  const text = readTab(page, storageId)[0]?.text
  return text === lastSyncedTexts(page).get(storageId) ? undefined : text
}

/**
 * Persists a tab without overwriting another window's edits: on a conflict, both versions are
 * stored. Returns false if the write fails.
 */
export function persistTab(page: Page, tab: Tab): boolean {
  const storageId = storageIdOf(page, tab.id)
  const theirs = textFromOtherWindow(page, storageId)
  if (theirs !== undefined && theirs !== tab.text) {
    if (tab.text === lastSyncedTexts(page).get(storageId)) return true
    forkedStorageIds(page).set(tab.id, `${tab.id}-${Date.now().toString(36)}`)
  }
  const id = storageIdOf(page, tab.id)
  const isPersisted = writeItem(page, tabKey(id), { ...tab, id })
  if (isPersisted) lastSyncedTexts(page).set(id, tab.text)
  return isPersisted
}

/** Stores the tab `id` under the key of a tab that it replaces, so that one write does both. */
export function replaceStoredTab(page: Page, storageId: string, id: string): void {
  forkedStorageIds(page).set(id, storageId)
}

export function persistTabOrder(page: Page, order: readonly string[], active: string): boolean {
  return writeItem(page, indexKey(), {
    order: order.map((id) => storageIdOf(page, id)),
    active: storageIdOf(page, active),
  } satisfies StoredIndex)
}

/** After the browser has erased the tabs, another window's text no longer builds on this one's. */
export function forgetStoredTexts(page: Page): void {
  lastSyncedTexts(page).clear()
}

/** The key of a tab's stored copy. Undefined if another window has written its own text there. */
export function ownKeyOf(page: Page, id: string): string | undefined {
  const storageId = storageIdOf(page, id)
  return textFromOtherWindow(page, storageId) === undefined ? tabKey(storageId) : undefined
}

export function removeStoredTab(page: Page, id: string): void {
  const key = ownKeyOf(page, id)
  if (key) removeItem(page, key)
}

/**
 * Loads the tabs from browser storage. Each tab has its own key, so that one oversized tab can't
 * lose the others. Tabs that another window wrote are included even if the index lacks them.
 */
export function readTabs(page: Page): { readonly tabs: readonly Tab[]; readonly active: string } {
  const index = (readItem(page, indexKey()) ?? {}) as Partial<StoredIndex>
  const order = Array.isArray(index.order) ? index.order : []
  const unindexed = storedIds(page).filter((id) => !order.includes(id))
  const tabs = [...order, ...unindexed].flatMap((id) => readTab(page, String(id)))
  for (const { id, text } of tabs) lastSyncedTexts(page).set(id, text)
  return { tabs, active: String(index.active ?? '') }
}

/** Returns the stored tabs of a workshop whose text this window hasn't read yet, and marks them as read. */
export function takeChangedTabs(page: Page, workshop: string): readonly Tab[] {
  const changed = storedIds(page)
    .flatMap((id) => readTab(page, id))
    .filter((tab) => tab.workshop === workshop && tab.text !== lastSyncedTexts(page).get(tab.id))
  for (const { id, text } of changed) lastSyncedTexts(page).set(id, text)
  return changed
}

/** Whether another window has closed a tab that this one has stored or read. */
export const wasClosedElsewhere = (page: Page, id: string): boolean =>
  lastSyncedTexts(page).has(storageIdOf(page, id)) &&
  readItem(page, tabKey(storageIdOf(page, id))) === null

const storedIds = (page: Page): readonly string[] =>
  keysOf(page, 'editorTab').map((key) => key.slice(tabKey('').length))

export function parseStoredTab(value: unknown): readonly Tab[] {
  const { id, name, text, origin, cursor, watch, head, chart, app, workshop } = (value ??
    {}) as Partial<Tab>
  if (typeof id !== 'string' || typeof name !== 'string' || typeof text !== 'string') return []
  const { line = 1, column = 1, scrollTop = 0 } = cursor ?? START_CURSOR
  return [
    {
      id,
      name,
      text,
      origin: origin ?? '',
      cursor: { line, column, scrollTop },
      watch,
      head,
      chart,
      app,
      workshop,
    },
  ]
}
