// Relates the page's notices and offers to the engine's actions.
import type { ActionId } from '#engine/sim/actions'
import type { Session } from '../owners/session'
import { perSession, sessionStore } from '../owners/stores'
import { useLab } from '../sources/hooks'

const returnedOf = perSession(() => ({ action: 0 }))

/** How often the user has pressed Apply. An invalid manifest never becomes an action of the engine. */
export const applyCountStore = sessionStore<number>(() => 0)

/** The text of the tab at the latest press of Apply. */
export const appliedTextStore = sessionStore<string>(() => '')

/** Records the action that a command, a request or a program has returned. */
export function noteAction(session: Session, action: ActionId | undefined): void {
  if (action) returnedOf(session).action = action
}

/** The latest action that the page knows of, whether it was clicked or typed. 0 if there is none. */
export const latestAction = (session: Session): ActionId =>
  Math.max(returnedOf(session).action, session.lab.get()?.report?.action ?? 0)

/** Whether a later action than this one has changed the cluster. */
export const useHasLaterAction = (action: ActionId | undefined): boolean =>
  useLab((lab) => action !== undefined && (lab?.report?.action ?? 0) > action, [action])
