import { useEffect } from 'react'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { reportOf } from '../kinds/cluster/diagnosis'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { announce } from '../session/view/announce'
import { viewStore } from '../session/view/view-settings'
import { digest } from './digest'

/**
 * The minimum wall-clock time between two announcements, so that a screen reader can finish the
 * first.
 */
const PAUSE_MS = 2500
const ITEMS_MAX = 3

/** Announces cluster activity to screen readers, a few items at a time. Renders nothing. */
export function ActivityAnnouncer() {
  const session = useSession()
  const announces = viewStore.use(({ announces }) => announces)
  useEffect(() => (announces ? announceActivity(session) : undefined), [session, announces])
  return null
}

function announceActivity(session: Session): () => void {
  let pending: ActivityItem[] = []
  let timer: ReturnType<typeof setTimeout> | undefined
  const flush = () => {
    timer = undefined
    const text = digest(pending, ITEMS_MAX)
    pending = []
    if (text === '') return
    announce(session.page, text)
    timer = setTimeout(flush, PAUSE_MS)
  }
  const unsubscribe = activityOf(session).subscribeNewItems((items) => {
    const { showSystem } = viewStore(session.page).getState()
    // The narrator announces an action's stages and its result. The player has no narrator.
    const isReported = !session.page.isPlayer && reportOf(session).get()?.isOpen
    pending.push(
      ...items.filter(
        ({ namespace, isMinor, isUndiagnosed }) =>
          !isMinor &&
          (isUndiagnosed || !isReported) &&
          (showSystem || !isSystemNamespace(namespace)),
      ),
    )
    timer ??= setTimeout(flush, 0)
  })
  return () => {
    unsubscribe()
    clearTimeout(timer)
  }
}
