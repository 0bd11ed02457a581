import type { Session } from '../owners/session'
import { perSession } from '../owners/stores'

interface ConsentState {
  /**
   * Whether the user has typed in a terminal of this cluster. Until then, only a link, a run file or a
   * lesson can have started a download, so the page asks even for an allowed site.
   */
  hasTyped: boolean
  /** The sites that the user has allowed while this cluster was open. */
  readonly confirmedSites: Set<string>
  /** When the user last canceled a prompt, in `performance.now()` time. Undefined after typing. */
  canceledAtMs: number | undefined
}

export const consentStateOf = perSession<ConsentState>(() => ({
  hasTyped: false,
  confirmedSites: new Set(),
  canceledAtMs: undefined,
}))

export function recordTerminalInput(session: Session): void {
  Object.assign(consentStateOf(session), { hasTyped: true, canceledAtMs: undefined })
}
