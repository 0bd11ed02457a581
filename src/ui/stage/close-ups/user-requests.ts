// What the close-ups of the API server and etcd share about the user's requests.

import { spoilersStore } from '../../session/teaching/spoilers'
import { storyStore } from '../../session/teaching/story-state'

export const outcomeTones = { pending: 'amber', succeeded: 'green', failed: 'red' } as const

/** Returns the time from which requests are shown. Those of a lesson's setup show only while Explain is open. */
export function useShownSince(): number {
  const isFollowing = storyStore.use(({ request }) => request !== undefined)
  return spoilersStore.use(({ startEndedAt }) => (isFollowing ? 0 : startEndedAt))
}

export function elapsedText(micros: number): string {
  if (micros < 1_000) return '<1 ms'
  return micros < 1e6 ? `${Math.round(micros / 1_000)} ms` : `${Math.round(micros / 1e5) / 10} s`
}
