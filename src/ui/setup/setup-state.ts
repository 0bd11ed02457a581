import { pageStore } from '../base/stores'
import { useUi } from '../session/ui-state'

interface SetupState {
  /**
   * The ID of the preset that the New cluster dialog starts with. Undefined to start from the
   * current spec.
   */
  readonly preset?: string
}

export const useSetup = pageStore<SetupState>(() => ({}))

/** Opens the New cluster dialog, filled in from a preset or, without one, from the current spec. */
export function openPreset(preset: string | undefined): void {
  useSetup.setState({ preset })
  useUi.getState().openDialog('set-up')
}
