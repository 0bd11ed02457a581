import type { Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'

interface SearchTools {
  /** Whether the user has opened Search or Filter. A small cluster shows their controls only then. */
  readonly isRequested: boolean
  /** Whether the search box has, or is about to get, the focus. */
  readonly isSearching: boolean
  readonly isFilterOpen: boolean
}

export const searchToolsStore = sessionStore<SearchTools>(() => ({
  isRequested: false,
  isSearching: false,
  isFilterOpen: false,
}))

export function openSearch(session: Session): void {
  searchToolsStore(session).setState({ isRequested: true, isSearching: true })
}

export function openFilter(session: Session): void {
  searchToolsStore(session).setState({ isRequested: true, isFilterOpen: true })
}
