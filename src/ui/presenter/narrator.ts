import { useEffect } from 'react'
import { announce } from '../base/announce'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { isSystemNamespace } from '../kinds/system-namespaces'
import { type Session, useSession } from '../session/session'
import { useView } from '../session/view-settings'
import { digest } from './digest'

/**
 * The minimum wall-clock time between two announcements, so that a screen reader can finish the
 * first.
 */
const PAUSE_MS = 2500
const TOLD_MAX = 3

/** Announces cluster activity to screen readers, a few items at a time. Renders nothing. */
export function Narrator() {
  const session = useSession()
  const announces = useView(({ announces }) => announces)
  useEffect(() => (announces ? narrateAloud(session) : undefined), [session, announces])
  return null
}

function narrateAloud(session: Session): () => void {
  let waiting: ActivityItem[] = []
  let timer: ReturnType<typeof setTimeout> | undefined
  const speak = () => {
    timer = undefined
    const text = digest(waiting, TOLD_MAX)
    waiting = []
    if (text === '') return
    announce(text)
    timer = setTimeout(speak, PAUSE_MS)
  }
  const end = activityOf(session).subscribeNewItems((items) => {
    const { showSystem } = useView.getState()
    waiting.push(...items.filter(({ namespace }) => showSystem || !isSystemNamespace(namespace)))
    timer ??= setTimeout(speak, 0)
  })
  return () => {
    end()
    clearTimeout(timer)
  }
}
