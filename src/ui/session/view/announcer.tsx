import { createPortal } from 'react-dom'
import { announcementsStore } from './announce'

/**
 * The ARIA live region for announcements. Screen readers need it in the DOM before the first
 * announcement. Without `data-live-announcer`, React Aria makes it inert behind a menu or a dialog,
 * and screen readers repeat its contents afterwards.
 */
export function Announcer() {
  const announcements = announcementsStore.use()
  return createPortal(
    <div className="sr-only" aria-live="polite" data-live-announcer data-testid="announcements">
      {announcements.map(({ id, text }) => (
        <p key={id}>{text}</p>
      ))}
    </div>,
    document.body,
  )
}
