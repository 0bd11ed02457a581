import { useEffect } from 'react'
import { usePage } from '../session/owners/contexts'
import { continueAfterReload, watchPresenterMode } from './opening'

/** Continues the tab's lesson after a reload. It renders nothing, and outlives the app shell. */
export default function LessonDriver(): null {
  const page = usePage()
  useEffect(() => {
    watchPresenterMode(page)
    void continueAfterReload(page)
  }, [])
  return null
}
