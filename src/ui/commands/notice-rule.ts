// A notice or a prompt never takes a result's place, and a notice ends with the next action.
import { useEffect, useEffectEvent } from 'react'
import { reportOf } from '../kinds/cluster/diagnosis'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import type { NarratorMessage } from '../session/view/offer'
import { applyCountStore, latestAction } from '../session/work/latest-action'

/** Whether a less urgent message is shown below the first one, and not only listed. */
export function isShownBelow(first: NarratorMessage, { rank }: NarratorMessage): boolean {
  if (rank === 'notice') return first.rank !== 'notice'
  return first.rank === 'result' && (rank === 'prompt' || (rank === 'aside' && !first.problem))
}

/** Calls `end` at the user's next action after `notice` has appeared. Does nothing while it is falsy. */
export function useEndAtNextAction(notice: unknown, end: () => void): void {
  const session = useSession()
  const onAction = useEffectEvent(end)
  useEffect(() => (notice ? subscribeToActions(session, onAction) : undefined), [session, notice])
}

/** An action counts once it has a result. An Apply counts at once, because it may be refused. */
function subscribeToActions(session: Session, listener: () => void): () => void {
  const { lab } = session
  const known = () => Math.max(latestAction(session), lab.get()?.latestAction ?? 0)
  const isLive = () => !['booting', 'replaying'].includes(lab.get()?.activity ?? 'booting')
  let [action, wasLive] = [known(), isLive()]
  const stopApplies = applyCountStore(session).subscribe(listener)
  const stopResults = lab.subscribe(() => {
    // The actions of a replay are old.
    if (!wasLive) action = known()
    wasLive = isLive()
    if ((reportOf(session).get()?.action ?? 0) > action) listener()
  })
  return () => {
    stopApplies()
    stopResults()
  }
}
