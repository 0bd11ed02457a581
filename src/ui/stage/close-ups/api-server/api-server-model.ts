import type { RequestTrack } from '#engine/lab/inspections/store-inspection'

const TRACKS_MAX = 5

interface Options {
  readonly since: number
  /** Whether to leave out the controllers' refused requests, which could give away the answer to a challenge. */
  readonly hidesComponents: boolean
}

/** Returns the requests to draw, newest first. Of several equal reads or failures, only the latest is kept. */
export function shownTracks(
  requests: readonly RequestTrack[],
  { since, hidesComponents }: Options,
): RequestTrack[] {
  const keyOf = ({ text, client, user, status, stop }: RequestTrack) =>
    [text, client, user, status, stop].join()
  return requests
    .filter(({ startedAt, isComponent }) => startedAt >= since && !(hidesComponents && isComponent))
    .reverse()
    .filter(
      (track, index, all) =>
        track.isStored || all.findIndex((other) => keyOf(other) === keyOf(track)) === index,
    )
    .slice(0, TRACKS_MAX)
}
