import { isAttachUrl } from '../../base/attach-mode'
import { browserStorage, storageName } from '../../base/browser-storage'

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
}

export type TabOwner = Pick<Tab, 'chart' | 'app'>

/** The directory of the chart or app whose file the tab shows. Undefined for any other tab. */
export const directoryOf = ({ chart, app }: TabOwner): string | undefined => chart ?? app

interface StoredIndex {
  readonly order: readonly string[]
  readonly active: string
}

const INDEX_KEY = `${storageName}.editor.tabs`
const TAB_KEY_PREFIX = `${storageName}.editor.tab.`

/**
 * The tabs of a real cluster may hold its objects and new Secret values. They end with the browser
 * tab, so that they reach neither the simulator nor a later `kubarium attach` on the same port.
 */
const tabStorage = (): Storage => (isAttachUrl() ? sessionStorage : browserStorage())

export const START_CURSOR: Cursor = { line: 1, column: 1, scrollTop: 0 }

/** Writes JSON to browser storage. Returns false if the storage is full (about 5 MB) or blocked. */
function write(key: string, value: unknown): boolean {
  try {
    tabStorage().setItem(key, JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

function read(key: string): unknown {
  try {
    return JSON.parse(tabStorage().getItem(key) ?? 'null') as unknown
  } catch {
    return null
  }
}

/**
 * The text that this window last read or wrote, by storage id. Used to detect writes by other
 * windows, which share the same tabs.
 */
const lastSyncedTexts = new Map<string, string>()
/**
 * Maps a tab id to a new storage id after another window has written different text under the
 * original id.
 */
const forkedStorageIds = new Map<string, string>()

const storageIdOf = (id: string) => forkedStorageIds.get(id) ?? id

/**
 * Returns the stored text if another window has changed it since this window's last access,
 * otherwise undefined.
 */
function textFromOtherWindow(storageId: string): string | undefined {
  const text = parseStoredTab(read(TAB_KEY_PREFIX + storageId))[0]?.text
  return text === lastSyncedTexts.get(storageId) ? undefined : text
}

/**
 * Persists a tab without overwriting another window's edits: on a conflict, both versions are
 * stored. Returns false if the write fails.
 */
export function persistTab(tab: Tab): boolean {
  const storageId = storageIdOf(tab.id)
  const theirs = textFromOtherWindow(storageId)
  if (theirs !== undefined && theirs !== tab.text) {
    if (tab.text === lastSyncedTexts.get(storageId)) return true
    forkedStorageIds.set(tab.id, `${tab.id}-${Date.now().toString(36)}`)
  }
  const id = storageIdOf(tab.id)
  const isPersisted = write(TAB_KEY_PREFIX + id, { ...tab, id })
  if (isPersisted) lastSyncedTexts.set(id, tab.text)
  return isPersisted
}

export function persistTabOrder(order: readonly string[], active: string): boolean {
  return write(INDEX_KEY, {
    order: order.map(storageIdOf),
    active: storageIdOf(active),
  } satisfies StoredIndex)
}

export function removeStoredTab(id: string): void {
  const storageId = storageIdOf(id)
  if (textFromOtherWindow(storageId) !== undefined) return
  try {
    tabStorage().removeItem(TAB_KEY_PREFIX + storageId)
  } catch {
    // Browser storage is blocked, so there is nothing to remove.
  }
}

/**
 * Loads the tabs from browser storage. Each tab has its own key, so that one oversized tab can't
 * lose the others. Tabs that another window wrote are included even if the index lacks them.
 */
export function readTabs(): { readonly tabs: readonly Tab[]; readonly active: string } {
  const index = (read(INDEX_KEY) ?? {}) as Partial<StoredIndex>
  const order = Array.isArray(index.order) ? index.order : []
  const unindexed = storedIds().filter((id) => !order.includes(id))
  const tabs = [...order, ...unindexed].flatMap((id) =>
    parseStoredTab(read(TAB_KEY_PREFIX + String(id))),
  )
  for (const { id, text } of tabs) lastSyncedTexts.set(id, text)
  return { tabs, active: String(index.active ?? '') }
}

function storedIds(): readonly string[] {
  try {
    return Object.keys(tabStorage())
      .filter((key) => key.startsWith(TAB_KEY_PREFIX))
      .map((key) => key.slice(TAB_KEY_PREFIX.length))
      .sort()
  } catch {
    return []
  }
}

function parseStoredTab(value: unknown): readonly Tab[] {
  const { id, name, text, origin, cursor, watch, head, chart, app } = (value ?? {}) as Partial<Tab>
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
    },
  ]
}
