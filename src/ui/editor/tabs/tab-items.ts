// The JSON values of open and closed tabs in a page's storage, which may be full or blocked.
import { storageKey } from '../../base/saved-data'
import type { Page } from '../../session/owners/page'
import { notify } from '../../session/view/ui-state'

/** Sorted, so the oldest closed tab comes first. */
export function keysOf({ storage }: Page, row: 'editorTab' | 'closedTab'): readonly string[] {
  try {
    return storage.tabs
      .keys()
      .filter((key) => key.startsWith(storageKey(row)))
      .sort()
  } catch {
    return []
  }
}

/** Null if the item is missing or damaged. */
export function readItem({ storage }: Page, key: string): unknown {
  try {
    return JSON.parse(storage.tabs.getItem(key) ?? 'null') as unknown
  } catch {
    return null
  }
}

export function removeItem({ storage }: Page, key: string): void {
  try {
    storage.tabs.removeItem(key)
  } catch {
    // Storage is blocked, so there is nothing to remove.
  }
}

function trySet({ storage }: Page, key: string, value: unknown): boolean {
  try {
    storage.tabs.setItem(key, JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

/**
 * If storage is full (about 5 MB), the item `replaced` makes room, and then the largest closed tabs.
 * If even that isn't enough, they all stay, and this returns false.
 */
export function writeItem(page: Page, key: string, value: unknown, replaced?: string): boolean {
  if (trySet(page, key, value)) return true
  const sizeOf = (closed: string) => page.storage.tabs.getItem(closed)?.length ?? 0
  const closedKeys = keysOf(page, 'closedTab').toSorted((a, b) => sizeOf(b) - sizeOf(a))
  const removed = new Map<string, unknown>()
  const deletedNames: string[] = []
  for (const spare of new Set([...(replaced ? [replaced] : []), ...closedKeys])) {
    const old = readItem(page, spare)
    if (old === null) continue
    // Storage that refuses what it already holds would lose the item.
    if (!trySet(page, spare, old)) break
    removed.set(spare, old)
    removeItem(page, spare)
    if (spare !== replaced) deletedNames.push((old as { readonly name: string }).name)
    if (!trySet(page, key, value)) continue
    notifyDeleted(page, deletedNames)
    return true
  }
  for (const [spare, old] of removed) trySet(page, spare, old)
  return false
}

/** Reports the closed tabs that had to make room, if there are any. */
export function notifyDeleted(page: Page, names: readonly string[]): void {
  if (names.length === 0) return
  const tabs = names.length === 1 ? `closed tab ${names[0]}` : `${names.length} largest closed tabs`
  notify(page, `Kubarium deleted the ${tabs} to make room in this browser.`, 'bad')
}
