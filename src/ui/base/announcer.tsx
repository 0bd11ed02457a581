import { useEffect, useState } from 'react'
import { type Announcement, onAnnounce } from './announce'

/**
 * How many announcements stay in the DOM. A screen reader reads added nodes with a delay, so the
 * next announcement must not remove them.
 */
const RETAINED_MAX = 4

/**
 * The ARIA live region for announcements. Screen readers need it in the DOM before the first
 * announcement.
 */
export function Announcer() {
  const [announcements, setAnnouncements] = useState<readonly Announcement[]>([])
  useEffect(
    () =>
      onAnnounce((announcement) =>
        setAnnouncements((old) => [...old, announcement].slice(-RETAINED_MAX)),
      ),
    [],
  )
  return (
    <div className="sr-only" aria-live="polite" data-testid="announcements">
      {announcements.map(({ id, text }) => (
        <p key={id}>{text}</p>
      ))}
    </div>
  )
}
