export const SEARCH_ID = 'stage-search'

/** Focuses the search box above the stage, if it is rendered. */
export function focusSearch(): void {
  const input = document.getElementById(SEARCH_ID)
  if (input instanceof HTMLInputElement) {
    input.focus()
    input.select()
  }
}
