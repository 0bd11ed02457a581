import { perSession } from '../../session/per-session'
import { ActivityLog } from './activity-log'

/**
 * Returns the session's ActivityLog, creating it on the first call. The log needs no cleanup: it
 * lives as long as the session's stores.
 */
export const activityOf = perSession(({ cluster, lab, hasPast }) => {
  let isScheduled = false
  const sync = () => {
    isScheduled = false
    log.sync()
  }
  // Defer the sync, so that it runs once per flush, after every table is up to date.
  const scheduleSync = () => {
    if (!isScheduled) setTimeout(sync, 0)
    isScheduled = true
  }
  const log = new ActivityLog(cluster, lab.get, scheduleSync, hasPast)
  lab.subscribe(scheduleSync)
  return log
})
