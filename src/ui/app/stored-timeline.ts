import { activityOf } from '../kinds/activity/activity-of'
import { parseStoredCaptions } from '../kinds/activity/stored-captions'
import type { Session } from '../session/owners/session'
import type { RunStart } from '../session/runs/run-start'

/** Adds the captions that an earlier version stored with a run to its timeline. */
export function restoreTimeline(session: Session, { captions = [], past }: RunStart): void {
  activityOf(session).restore(parseStoredCaptions(captions, past?.time ?? 0))
}
