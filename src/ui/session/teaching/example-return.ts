// Whether the user has done nothing with a cluster since an example in front of it ended.
import type { Session } from '../owners/session'
import { perSession } from '../owners/stores'

const returnOf = perSession((): { moment?: string } => ({}))

function momentOf({ lab }: Session): string {
  return `${lab.get()?.time} ${lab.get()?.latestAction}`
}

export function noteReturn(session: Session): void {
  returnOf(session).moment = momentOf(session)
}

/** True until the clock moves or the user acts. */
export const hasJustReturned = (session: Session): boolean =>
  returnOf(session).moment === momentOf(session)
