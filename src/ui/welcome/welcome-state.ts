import { readSetting, writeSetting } from '../base/saved-data'
import type { Page } from '../session/owners/page'
import { pageStore, sessionStore } from '../session/owners/stores'
import { storedLessonType } from '../session/teaching/open-lesson'

interface WelcomeState {
  /** Whether the guide offers the demo app. */
  readonly open: boolean
  /** Whether the user opened the offer. It then comes before any news. */
  readonly isOpenedByUser: boolean
}

/** The offer opens on its own until the user has answered or dismissed it. */
export const welcomeStore = pageStore<WelcomeState>(() => ({
  open: !readSetting('welcome')?.seen && !storedLessonType(),
  isOpenedByUser: false,
}))

/** The progress of the demo app. `phase` is undefined unless the guide leads the user through it. */
export const demoStore = sessionStore<{ readonly phase?: 'deploying' | 'running' }>(() => ({}))

export function closeWelcome(page: Page): void {
  welcomeStore(page).setState({ open: false })
  writeSetting('welcome', { seen: true })
  demoStore(page.shown).setState({ phase: undefined })
}

/** Hides the offer until the next page load, because a link or a file has filled the cluster. */
export function postponeWelcome(page: Page): void {
  welcomeStore(page).setState({ open: false })
}

/** The entry of the palette and the menu. */
export const welcomeAction = (page: Page) =>
  ({
    id: 'tour',
    label: 'Show the welcome',
    needs: 'lessons',
    run: () => welcomeStore(page).setState({ open: true, isOpenedByUser: true }),
  }) as const
