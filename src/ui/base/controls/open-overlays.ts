import { useEffect } from 'react'
import { createStore } from 'zustand'

/** The number of open menus, popovers and dialogs in this tab. */
export const openOverlays = createStore(() => 0)

/** Counts the component as an open overlay while it is mounted. */
export function useOpenOverlay(): void {
  useEffect(() => {
    openOverlays.setState((count) => count + 1)
    return () => openOverlays.setState((count) => count - 1)
  }, [])
}
