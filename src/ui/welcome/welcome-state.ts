import { readSetting } from '../base/settings'
import { savedStore, sessionStore } from '../base/stores'

interface WelcomeState {
  /** Whether the user has answered or dismissed the offer. It then no longer opens on its own. */
  readonly seen: boolean
  /** Whether the bar offers the demo app and the first lesson. */
  readonly open: boolean
  /** Whether the user opened the offer. Only then may it take the focus. */
  readonly isOpenedByUser: boolean
}

/** Browsers have stored `seen` under the name `tour`, so the setting keeps that name. */
export const useWelcome = savedStore<WelcomeState>(
  ({ seen }) => ({ tour: { seen } }),
  () => {
    const { seen = false } = { ...readSetting<{ seen?: boolean }>('tour', {}) }
    return { seen, open: !seen, isOpenedByUser: false }
  },
)

/** The progress of the demo app. `phase` is undefined unless the bar guides the user through it. */
export const useDemo = sessionStore<{ readonly phase?: 'deploying' | 'running' }>(() => ({}))

export function closeWelcome(): void {
  useWelcome.setState({ open: false, seen: true })
  useDemo.setState({ phase: undefined })
}

/** Hides the offer until the next page load, because a link or a file has filled the cluster. */
export function postponeWelcome(): void {
  useWelcome.setState({ open: false })
}

/** The entry of the palette and the menu. */
export const welcomeAction = {
  id: 'tour',
  label: 'Show the welcome',
  needs: 'lessons',
  run: () => useWelcome.setState({ open: true, isOpenedByUser: true }),
} as const
