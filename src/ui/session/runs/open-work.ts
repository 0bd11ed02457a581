// The work that a page has open beside its run, and stores again if the browser has lost it (SW2).
import { get, update } from 'idb-keyval'
import { randomUuid } from '../../base/random-uuid'
import { sessionItems } from '../../base/session-items'
import type { Page } from '../owners/page'
import { pageStore, perPage } from '../owners/stores'
import { saveProofs } from './proofs'
import { BACKGROUND_TIMEOUT_MS, store } from './storage'

/**
 * Repeats the writes that have failed, or all writes if `isErased`. Returns false if the page must
 * warn that something isn't stored.
 */
type Save = (isErased: boolean) => boolean | Promise<boolean>

/** Each kind of work adds its function here. */
export const openWorkOf = perPage(() => new Set<Save>())

/** It has a random id, which changes only when the browser erases the site's data. */
const DATABASE_ID_KEY = 'database/id'
/** The id at the page's latest check. It is empty if it couldn't be stored, and undefined before the first. */
const seenOf = perPage<{ id?: string }>(() => ({}))

async function readDatabaseId(): Promise<string> {
  const runs = store(BACKGROUND_TIMEOUT_MS)
  const id = await get<string>(DATABASE_ID_KEY, runs)
  if (id) return id
  // Another tab may have been first.
  return update<string>(DATABASE_ID_KEY, (other) => other ?? randomUuid(), runs).then(
    readDatabaseId,
    () => '',
  )
}

/** Returns false if something isn't stored. */
export async function saveOpenWork(page: Page): Promise<boolean> {
  const [seen, id] = [seenOf(page), await readDatabaseId()]
  const isErased = seen.id !== undefined && seen.id !== id
  if (isErased && seen.id) lossStore(page).setState({ lost: 'data' })
  seen.id = id
  if (isErased) sessionItems.storeAgain()
  const outcomes = [saveProofs, ...openWorkOf(page)].map((save) => save(isErased))
  return id !== '' && (await Promise.all(outcomes)).every(Boolean)
}

/** What the browser has lost: the site's data while this page was open, or the run that it was to resume. */
export const lossStore = pageStore<{ readonly lost?: 'data' | 'run' | undefined }>(() => ({}))
