import type { Page } from '../session/owners/page'
import { pageStore } from '../session/owners/stores'
import { openDialog } from '../session/view/ui-state'

interface SetupState {
  /**
   * The ID of the preset that the New cluster dialog starts with. Undefined to start from the
   * current spec.
   */
  readonly preset?: string
}

export const setupStore = pageStore<SetupState>(() => ({}))

/** Opens the New cluster dialog, filled in from a preset or, without one, from the current spec. */
export function openPreset(page: Page, preset: string | undefined): void {
  setupStore(page).setState({ preset })
  openDialog(page, 'set-up')
}
