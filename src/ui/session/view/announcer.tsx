import { announcementsStore } from './announce'

/**
 * The ARIA live region for announcements. Screen readers need it in the DOM before the first
 * announcement.
 */
export function Announcer() {
  const announcements = announcementsStore.use()
  return (
    <div className="sr-only" aria-live="polite" data-testid="announcements">
      {announcements.map(({ id, text }) => (
        <p key={id}>{text}</p>
      ))}
    </div>
  )
}
