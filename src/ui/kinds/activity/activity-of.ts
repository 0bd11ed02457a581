import { perSession } from '../../session/per-session'
import { ActivityLog } from './activity-log'

/**
 * Returns the session's ActivityLog, creating it on the first call. The log needs no cleanup: it
 * lives as long as the session's stores.
 */
export const activityOf = perSession(({ cluster, engine, lab, hasPast }) => {
  const log = new ActivityLog(hasPast)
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
  return log
})
