// The latest news: a caption or a notice.

import { useSyncExternalStore } from 'react'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { sameSubject } from '../session/subject'
import type { Notice } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { useShownNotice } from './notice-line'
import { undoHistoryStore } from './undo-history'

/** A notice that reports no action keeps its place for this long, even if a caption arrives. */
const READING_TIME_MS = 3000
/** A real cluster's watch event can arrive this long before the command's notice. */
const WATCH_LEAD_MS = 1000

interface News {
  /** Undefined until there is a caption. */
  readonly latest: ActivityItem | undefined
  /** The notice that takes the latest caption's place. Undefined if there is none. */
  readonly notice: Notice | undefined
}

export function useNews(): News {
  const session = useSession()
  const log = activityOf(session)
  const showSystem = viewStore.use((view) => view.showSystem)
  const latest = useSyncExternalStore(log.subscribe, log.captions).findLast(
    ({ isMinor, namespace }) => !isMinor && (showSystem || !isSystemNamespace(namespace)),
  )
  const notice = useShownNotice()
  const isOld = notice && isSuperseded(session, notice, latest, log.newsAtMs)
  return { latest, notice: isOld ? undefined : notice }
}

/** Whether a caption reports the same action as a notice, or later news. An error or an offer stays. */
function isSuperseded(
  session: Session,
  notice: Notice,
  latest: ActivityItem | undefined,
  newsAtMs: number,
): boolean {
  if (!latest || notice.tone === 'bad' || notice.action) return false
  const isLater = newsAtMs > notice.atMs
  const { done } = undoHistoryStore(session).getState()
  if (done?.notice !== notice.id)
    return isLater && performance.now() - notice.atMs > READING_TIME_MS
  // A real cluster's captions have no actions.
  const isAboutAction = session.attachment
    ? latest.subjects.some((other) => sameSubject(done.subject, other)) &&
      newsAtMs > notice.atMs - WATCH_LEAD_MS
    : !done.isEdit && latest.actionId === done.action
  return isLater || isAboutAction
}
