import { useEffect } from 'react'
import { activityOf } from '../kinds/activity/activity-of'
import { parseStoredCaptions } from '../kinds/activity/stored-captions'
import type { RunStart } from '../session/runs/tab-run'
import { useSession } from '../session/session'

/** Adds the captions that an earlier version stored with a run to its timeline. Renders nothing. */
export default function StoredTimeline({ run }: { readonly run: RunStart }) {
  const session = useSession()
  const { captions, past } = run
  useEffect(() => {
    if (captions) activityOf(session).restore(parseStoredCaptions(captions, past?.time ?? 0))
  }, [session, captions, past])
  return null
}
