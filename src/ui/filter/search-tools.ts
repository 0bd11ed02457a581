import { sessionStore } from '../base/stores'

interface SearchTools {
  /** Whether the user has opened Search or Filter. A small cluster shows their controls only then. */
  readonly isRequested: boolean
  /** Whether the search box has, or is about to get, the focus. */
  readonly isSearching: boolean
  readonly isFilterOpen: boolean
}

export const useSearchTools = sessionStore<SearchTools>(() => ({
  isRequested: false,
  isSearching: false,
  isFilterOpen: false,
}))

export function openSearch(): void {
  useSearchTools.setState({ isRequested: true, isSearching: true })
}

export function openFilter(): void {
  useSearchTools.setState({ isRequested: true, isFilterOpen: true })
}
