import { useEffect } from 'react'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import type { Beginning } from '../session/runs/own-run'
import { steadily } from '../session/runs/steadily'
import { putTold } from '../session/runs/storage'
import { type Session, useSession } from '../session/session'

const EVERY_MS = 1000

interface Props {
  readonly run: Beginning
  /** An earlier moment is looked at: nothing is kept. */
  readonly isVisit: boolean
}

/** Shows nothing: has the timeline's sentences outlive a reload. */
export default function Told({ run, isVisit }: Props) {
  const session = useSession()
  const { told, past, id } = run
  useEffect(() => {
    const items = (told ?? []) as readonly ActivityItem[]
    // An engine that has outlived its page is further than what was kept of the run.
    const until = Math.max(past?.time ?? 0, session.lab.get()?.time ?? 0)
    activityOf(session).restore(items.filter(({ time }) => time <= until))
  }, [session, told, past])
  useEffect(
    () => (isVisit || id === undefined ? undefined : keep(session, id)),
    [session, id, isVisit],
  )
  return null
}

function keep(session: Session, id: string): () => void {
  const log = activityOf(session)
  let version = log.version
  return steadily(session, EVERY_MS, () => {
    if (log.version === version || session.ended.aborted) return
    version = log.version
    // What cannot be kept is said of the run itself.
    putTold(id, log.captions()).catch(() => {})
  })
}
