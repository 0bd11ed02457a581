// Reads the URL of the attached page: the token of the printed link, or a link for the simulator.

import { attachFragmentPrefix, simulatorParameter } from '../../base/modes/attach-mode'
import { storageKey } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import { trimLink } from '../../base/sharing/trim-link'

/** The `sessionStorage` key for the token, with which this tab connects again after a reload. */
const TOKEN_KEY = storageKey('attach')

/**
 * Returns the token, and moves it from the address bar to `sessionStorage`, so that no screenshot or
 * projector shows it. Undefined if this tab has never been given one.
 */
export function takeToken(): string | undefined {
  const { hash, pathname } = location
  const given = hash.startsWith(attachFragmentPrefix)
    ? trimLink(hash).slice(attachFragmentPrefix.length)
    : undefined
  if (given !== undefined) history.replaceState(history.state, '', pathname)
  try {
    if (given) sessionItems.setItem(TOKEN_KEY, given)
    return sessionItems.getItem(TOKEN_KEY) ?? undefined
  } catch {
    // Without storage the token lasts until the next reload.
    return given || undefined
  }
}

/**
 * Returns where the simulator opens a link to a run or a lesson, or an embedded page. Undefined for
 * any other URL.
 */
export function simulatorUrlFor(href: string): string | undefined {
  const url = new URL(href)
  url.search = trimLink(url.search)
  if (url.hash.startsWith(attachFragmentPrefix)) return undefined
  if (!url.hash.includes('=') && !url.searchParams.has('embed')) return undefined
  url.searchParams.set(simulatorParameter, '')
  return url.href
}
