// The JSON values of open and closed tabs in a page's storage, which may be full or blocked.
import { storageKey } from '../../base/saved-data'
import type { Page } from '../../session/owners/page'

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
 * If storage is full (about 5 MB), the item `replaced` makes room, and then the oldest closed tabs.
 * If even that isn't enough, they all stay, and this returns false.
 */
export function writeItem(page: Page, key: string, value: unknown, replaced?: string): boolean {
  if (trySet(page, key, value)) return true
  const removed = new Map<string, unknown>()
  for (const spare of new Set([...(replaced ? [replaced] : []), ...keysOf(page, 'closedTab')])) {
    const old = readItem(page, spare)
    if (old === null) continue
    // Storage that refuses what it already holds would lose the item.
    if (!trySet(page, spare, old)) break
    removed.set(spare, old)
    removeItem(page, spare)
    if (trySet(page, key, value)) return true
  }
  for (const [spare, old] of removed) trySet(page, spare, old)
  return false
}
