import type { Session } from '../owners/session'
import { sessionStore } from '../owners/stores'

export interface ActingUser {
  readonly user: string
  readonly groups: readonly string[]
}

interface ActingUserState {
  /** The user that the page's actions impersonate. Undefined if they run as the administrator. */
  readonly actingAs?: ActingUser | undefined
}

export const actingUserStore = sessionStore<ActingUserState>(() => ({}))

export function actAs(session: Session, actingAs: ActingUser | undefined): void {
  actingUserStore(session).setState({ actingAs })
}

/** The flags with which kubectl impersonates the acting user. */
export function impersonationFlags(session: Session): readonly string[] {
  const { actingAs } = actingUserStore(session).getState()
  if (!actingAs) return []
  return [`--as=${actingAs.user}`, ...actingAs.groups.map((group) => `--as-group=${group}`)]
}
