import type { ApiRequest, ApiResponse } from '../../client/request'
import { sessionStore } from '../base/stores'
import type { Session } from './session'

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

/** Sends a request for one of the user's actions, as the acting user. */
export function sendAsUser<T = unknown>(
  { engine }: Pick<Session, 'engine'>,
  request: ApiRequest,
): Promise<ApiResponse<T>> {
  const { actingAs: impersonate } = useActingUser.getState()
  return engine.transport.send<T>(impersonate ? { ...request, impersonate } : request)
}

/** The flags with which kubectl impersonates the acting user. */
export function impersonationFlags(): readonly string[] {
  const { actingAs } = useActingUser.getState()
  if (!actingAs) return []
  return [`--as=${actingAs.user}`, ...actingAs.groups.map((group) => `--as-group=${group}`)]
}
