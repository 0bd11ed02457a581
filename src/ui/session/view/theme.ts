import { useEffect, useSyncExternalStore } from 'react'
import { themeChoiceStore } from './theme-choice'

export type Theme = 'light' | 'dark'

const TRANSITIONS_OFF_MS = 60
const darkQuery = '(prefers-color-scheme: dark)'

function subscribeToSystem(notify: () => void): () => void {
  const query = matchMedia(darkQuery)
  query.addEventListener('change', notify)
  return () => query.removeEventListener('change', notify)
}

/** The active theme: the user's choice, or else the system's. */
export function useTheme(): Theme {
  const choice = themeChoiceStore.use((state) => state.theme)
  const prefersDark = useSyncExternalStore(subscribeToSystem, () => matchMedia(darkQuery).matches)
  return choice === 'system' ? (prefersDark ? 'dark' : 'light') : choice
}

/** Sets `data-theme` on the root element, for the style sheets. */
export function useThemeAttribute(): void {
  const theme = useTheme()
  useEffect(() => {
    const root = document.documentElement
    root.dataset.theme = theme
    // Disable CSS transitions briefly, or elements would fade to the new theme at different speeds.
    root.dataset.still = 'true'
    const timer = setTimeout(() => delete root.dataset.still, TRANSITIONS_OFF_MS)
    return () => clearTimeout(timer)
  }, [theme])
}
