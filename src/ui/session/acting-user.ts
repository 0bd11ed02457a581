import { sessionStore } from '../base/stores'

export interface ActingUser {
  readonly user: string
  readonly groups: readonly string[]
}

interface ActingUserState {
  /** The user that the page's actions impersonate. Undefined if they run as the administrator. */
  readonly actingAs?: ActingUser | undefined
}

export const useActingUser = sessionStore<ActingUserState>(() => ({}))

export function actAs(actingAs: ActingUser | undefined): void {
  useActingUser.setState({ actingAs })
}

/** The flags with which kubectl impersonates the acting user. */
export function impersonationFlags(): readonly string[] {
  const { actingAs } = useActingUser.getState()
  if (!actingAs) return []
  return [`--as=${actingAs.user}`, ...actingAs.groups.map((group) => `--as-group=${group}`)]
}
