import { perSession } from '../../session/per-session'
import { ActivityLog } from './activity-log'

/**
 * Returns the session's ActivityLog, creating it on the first call. The log needs no cleanup: it
 * lives as long as the session's stores.
 */
export const activityOf = perSession(({ cluster, lab, hasPast }) => {
  let isDue = false
  const look = () => {
    isDue = false
    log.look()
  }
  // Defer the sync, so that it runs once per flush, after every table is up to date.
  const soon = () => {
    if (!isDue) setTimeout(look, 0)
    isDue = true
  }
  const log = new ActivityLog(cluster, lab.get, soon, hasPast)
  lab.subscribe(soon)
  return log
})
