// Earlier versions stored a run's captions beside it. The replay of such a run regenerates them.

import { sameSubject } from '../../session/subject'
import type { ActivityItem } from './item'

/** How far apart a stored caption and its counterpart in the replay can be, in microseconds. */
const TOLERANCE = 30_000_000

/** Returns the valid captions among stored ones, up to the virtual time `until`. */
export function parseStoredCaptions(stored: readonly unknown[], until: number): ActivityItem[] {
  return (stored as readonly (ActivityItem & { readonly interim?: boolean })[]).filter(
    ({ time, interim, step }) => time <= until && !interim && step === undefined,
  )
}

/** Whether a caption of the replay reports the same happening as a stored one. */
export function isCounterpart(stored: ActivityItem, replayed: ActivityItem): boolean {
  if (stored.text === replayed.text) return true
  if (Math.abs(stored.time - replayed.time) > TOLERANCE) return false
  if (stored.source === 'you') return replayed.source === 'you'
  const sharesSubject = stored.subjects.some((subject) =>
    replayed.subjects.some((other) => sameSubject(subject, other)),
  )
  return sharesSubject || stored.reason === replayed.reason
}
