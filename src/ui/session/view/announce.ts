import type { Page } from '../owners/page'
import { pageStore } from '../owners/stores'

/**
 * How many announcements stay in the DOM. A screen reader reads added nodes with a delay, so the
 * next announcement must not remove them.
 */
const RETAINED_MAX = 4

interface Announcement {
  readonly id: number
  readonly text: string
}

export const announcementsStore = pageStore<readonly Announcement[]>(() => [])

/** Queues a plain sentence for screen readers, which read it after the previous announcement. */
export function announce(page: Page, text: string): void {
  announcementsStore(page).setState(
    (old) => [...old, { id: (old.at(-1)?.id ?? 0) + 1, text }].slice(-RETAINED_MAX),
    true,
  )
}
