export interface Announcement {
  readonly id: number
  readonly text: string
}

type Listener = (announcement: Announcement) => void

const listeners = new Set<Listener>()
let count = 0

/** Queues a plain sentence for screen readers, which read it after the previous announcement. */
export function announce(text: string): void {
  count += 1
  for (const listener of [...listeners]) listener({ id: count, text })
}

/** Subscribes to future announcements. Returns the function that unsubscribes. */
export function onAnnounce(listener: Listener): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}
