import { perSession } from '../../session/owners/stores'
import { spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { ActivityLog } from './activity-log'

/** Returns the session's ActivityLog, creating it on the first call. */
export const activityOf = perSession(({ page, cluster, engine, lab, hasPast, ended }) => {
  const log = new ActivityLog(spoilersOf(page), hasPast)
  const pending = [...cluster.events.all()]
  const addPending = () => {
    const state = lab.get()
    if (state && pending.length > 0) log.addEvents(pending.splice(0), state)
  }
  addPending()
  cluster.events.subscribeChanges((changes) => {
    for (const { now } of changes) if (now) pending.push(now)
  })
  cluster.events.subscribe(addPending)
  engine.lab.subscribeCaptions((captions) => log.setCaptions(captions))
  const unsubscribe = spoilersStore(page).subscribe((spoilers) => log.setSpoilers(spoilers))
  ended.addEventListener('abort', unsubscribe)
  return log
})
