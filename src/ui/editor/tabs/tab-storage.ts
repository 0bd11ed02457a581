import { browserStorage } from '../../base/browser-storage'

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
   * An example's hint on what to watch after Apply. It is shown only while the text starts with
   * `head`.
   */
  readonly watch?: string
  readonly head?: string
}

interface StoredIndex {
  readonly order: readonly string[]
  readonly active: string
}

const INDEX = 'kubarium.editor.tabs'
const TAB = 'kubarium.editor.tab.'

export const START: Cursor = { line: 1, column: 1, scrollTop: 0 }

/**
 * Returns a short fingerprint of a string (its length and FNV-1a hash), to detect changes without
 * storing a copy.
 */
export function digestOf(text: string): string {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  }
  return `${text.length} ${hash >>> 0}`
}

/** Writes JSON to browser storage. Returns false if the storage is full (about 5 MB) or blocked. */
function write(key: string, value: unknown): boolean {
  try {
    browserStorage().setItem(key, JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

function read(key: string): unknown {
  try {
    return JSON.parse(browserStorage().getItem(key) ?? 'null') as unknown
  } catch {
    return null
  }
}

/**
 * The text that this window last read or wrote, by storage id. Used to detect writes by other
 * windows, which share the same tabs.
 */
const known = new Map<string, string>()
/**
 * Maps a tab id to a new storage id after another window has written different text under the
 * original id.
 */
const places = new Map<string, string>()

const placeOf = (id: string) => places.get(id) ?? id

/**
 * Returns the stored text if another window has changed it since this window's last access,
 * otherwise undefined.
 */
function othersText(place: string): string | undefined {
  const text = tabOf(read(TAB + place))[0]?.text
  return text === known.get(place) ? undefined : text
}

/**
 * Persists a tab without overwriting another window's edits: on a conflict, both versions are
 * stored. Returns false if the write fails.
 */
export function keepTab(tab: Tab): boolean {
  const place = placeOf(tab.id)
  const theirs = othersText(place)
  if (theirs !== undefined && theirs !== tab.text) {
    if (tab.text === known.get(place)) return true
    places.set(tab.id, `${tab.id}-${Date.now().toString(36)}`)
  }
  const id = placeOf(tab.id)
  const isKept = write(TAB + id, { ...tab, id })
  if (isKept) known.set(id, tab.text)
  return isKept
}

export function keepIndex(order: readonly string[], active: string): boolean {
  return write(INDEX, {
    order: order.map(placeOf),
    active: placeOf(active),
  } satisfies StoredIndex)
}

export function forgetTab(id: string): void {
  const place = placeOf(id)
  if (othersText(place) !== undefined) return
  try {
    browserStorage().removeItem(TAB + place)
  } catch {
    // Browser storage is blocked, so there is nothing to remove.
  }
}

/**
 * Loads the tabs from browser storage. Each tab has its own key, so that one oversized tab can't
 * lose the others. Tabs that another window wrote are included even if the index lacks them.
 */
export function readTabs(): { readonly tabs: readonly Tab[]; readonly active: string } {
  const index = (read(INDEX) ?? {}) as Partial<StoredIndex>
  const order = Array.isArray(index.order) ? index.order : []
  const rest = keptIds().filter((id) => !order.includes(id))
  const tabs = [...order, ...rest].flatMap((id) => tabOf(read(TAB + String(id))))
  for (const { id, text } of tabs) known.set(id, text)
  return { tabs, active: String(index.active ?? '') }
}

function keptIds(): readonly string[] {
  try {
    return Object.keys(browserStorage())
      .filter((key) => key.startsWith(TAB))
      .map((key) => key.slice(TAB.length))
      .sort()
  } catch {
    return []
  }
}

function tabOf(value: unknown): readonly Tab[] {
  const { id, name, text, origin, cursor, watch, head } = (value ?? {}) as Partial<Tab>
  if (typeof id !== 'string' || typeof name !== 'string' || typeof text !== 'string') return []
  const { line = 1, column = 1, scrollTop = 0 } = cursor ?? START
  return [
    { id, name, text, origin: origin ?? '', cursor: { line, column, scrollTop }, watch, head },
  ]
}
