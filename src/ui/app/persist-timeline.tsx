import { useEffect } from 'react'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { setReliableInterval } from '../session/runs/reliable-interval'
import { putCaptions } from '../session/runs/storage'
import type { RunStart } from '../session/runs/tab-run'
import { type Session, useSession } from '../session/session'

const PERSIST_INTERVAL_MS = 1000

interface Props {
  readonly run: RunStart
  /**
   * Whether the user has gone back to view the cluster at an earlier time. Timeline captions are
   * not persisted meanwhile.
   */
  readonly isVisit: boolean
}

/** Persists the timeline's captions, and restores them after a reload. Renders nothing. */
export default function PersistTimeline({ run, isVisit }: Props) {
  const session = useSession()
  const { captions, past, id } = run
  useEffect(() => {
    const items = (captions ?? []) as readonly ActivityItem[]
    // An engine in a shared worker can survive a page reload, so its time may be later than the
    // stored run's.
    const until = Math.max(past?.time ?? 0, session.lab.get()?.time ?? 0)
    activityOf(session).restore(items.filter(({ time }) => time <= until))
  }, [session, captions, past])
  useEffect(
    () => (isVisit || id === undefined ? undefined : persistCaptions(session, id)),
    [session, id, isVisit],
  )
  return null
}

function persistCaptions(session: Session, id: string): () => void {
  const log = activityOf(session)
  let version = log.version
  return setReliableInterval(session, PERSIST_INTERVAL_MS, () => {
    if (log.version === version || session.ended.aborted) return
    version = log.version
    // Ignore errors: `persistRun` already reports storage failures to the user.
    putCaptions(id, log.captions()).catch(() => {})
  })
}
