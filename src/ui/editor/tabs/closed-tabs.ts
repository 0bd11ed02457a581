// The tabs that were closed (SW9). Each has its own key, because all browser tabs share the list.
// An example's page uses the list of the user's own.
import { storageKey } from '../../base/saved-data'
import type { Page } from '../../session/owners/page'
import { homeStore } from '../../session/owners/stores'
import { openWorkOf } from '../../session/runs/open-work'
import { keysOf, notifyDeleted, readItem, removeItem, writeItem } from './tab-items'
import { parseStoredTab, type Tab } from './tab-storage'

export const CLOSED_TABS_MAX = 50
/** The length of all their texts but the longest. It is a fifth of a browser's storage. */
export const CLOSED_LENGTH_MAX = 1_000_000

export interface ClosedTab {
  readonly key: string
  readonly tab: Tab
  readonly closedAtMs: number
}

interface Unstored {
  readonly tab: Tab
  /** The stored item whose place it takes, with the text that the item had then. */
  readonly replaced: { readonly key: string; readonly text: string | undefined } | undefined
}

const textAt = (home: Page, key: string) => parseStoredTab(readItem(home, key))[0]?.text

/** Undefined if there is no such item, or another window has written it since. */
const replacedKeyOf = (home: Page, { replaced }: Unstored): string | undefined =>
  replaced && textAt(home, replaced.key) === replaced.text ? replaced.key : undefined

/** The closed tabs that storage has refused, by key. The store notifies of every change of the list. */
export const unstoredClosedStore = homeStore<{ readonly unstored: ReadonlyMap<string, Unstored> }>(
  () => ({ unstored: new Map() }),
  (store, page) =>
    openWorkOf(page).add(() => {
      for (const [key, entry] of store.getState().unstored) storeClosed(page, key, entry)
      // An unstored tab has its own warning.
      return true
    }),
)

function setUnstored(page: Page, key: string, entry: Unstored | undefined): void {
  const unstored = new Map(unstoredClosedStore(page).getState().unstored)
  if (entry) unstored.set(key, entry)
  else unstored.delete(key)
  unstoredClosedStore(page).setState({ unstored })
}

function storeClosed(home: Page, key: string, entry: Unstored): void {
  const replaced = replacedKeyOf(home, entry)
  const isStored = writeItem(home, key, entry.tab, replaced)
  if (isStored && replaced) removeItem(home, replaced)
  setUnstored(home, key, isStored ? undefined : entry)
}

/** The latest first. */
export function closedTabs({ home }: Page, countMax?: number): readonly ClosedTab[] {
  const { unstored } = unstoredClosedStore(home).getState()
  const keys = [...keysOf(home, 'closedTab'), ...unstored.keys()].sort().reverse()
  return keys.slice(0, countMax).flatMap((key) => {
    const closedAtMs = Number.parseInt(key.slice(storageKey('closedTab').length), 10)
    const value = unstored.get(key)?.tab ?? readItem(home, key)
    return parseStoredTab(value).map((tab) => ({ key, tab, closedAtMs }))
  })
}

export const latestClosedTab = (page: Page): ClosedTab | undefined => closedTabs(page, 1)[0]

/**
 * Adds a tab to the list, in place of any with the same name and text, and returns its key. The item
 * `replaced` is removed once the tab is stored.
 */
export function keepClosed({ home }: Page, tab: Tab, replaced?: string): string {
  const earlier = closedTabs(home)
  const closedAtMs = Math.max(Date.now(), (earlier[0]?.closedAtMs ?? 0) + 1)
  const key = `${storageKey('closedTab')}${closedAtMs}-${tab.id}`
  const { unstored } = unstoredClosedStore(home).getState()
  const pending = unstored.get(replaced ?? '')
  if (pending) setUnstored(home, replaced!, undefined)
  const item = replaced ? { key: replaced, text: textAt(home, replaced) } : undefined
  storeClosed(home, key, { tab, replaced: pending ? pending.replaced : item })
  if (unstoredClosedStore(home).getState().unstored.has(key)) return key
  const remaining: ClosedTab[] = []
  for (const other of earlier.filter((one) => one.key !== replaced)) {
    const isSame = other.tab.name === tab.name && other.tab.text === tab.text
    if (isSame || remaining.length + 1 >= CLOSED_TABS_MAX) deleteClosed(home, other.key)
    else remaining.push(other)
  }
  limitLength(home, tab, remaining)
  return key
}

/** Deletes the largest of the earlier tabs, so that a large file never displaces many small ones. */
function limitLength(home: Page, latest: Tab, earlier: readonly ClosedTab[]): void {
  const bySize = earlier.toSorted((a, b) => a.tab.text.length - b.tab.text.length)
  const isOverLimit = () => {
    const lengths = [latest, ...bySize.map(({ tab }) => tab)].map(({ text }) => text.length)
    return lengths.reduce((sum, length) => sum + length) - Math.max(...lengths) > CLOSED_LENGTH_MAX
  }
  const deleted: ClosedTab[] = []
  while (isOverLimit()) deleted.push(bySize.pop()!)
  for (const { key } of deleted) deleteClosed(home, key)
  notifyDeleted(
    home,
    deleted.map(({ tab }) => tab.name),
  )
}

export function deleteClosed({ home }: Page, key: string): void {
  const pending = unstoredClosedStore(home).getState().unstored.get(key)
  const replaced = pending && replacedKeyOf(home, pending)
  for (const stored of replaced ? [key, replaced] : [key]) removeItem(home, stored)
  setUnstored(home, key, undefined)
}

export function deleteAllClosed(page: Page): void {
  for (const { key } of closedTabs(page)) deleteClosed(page, key)
}
