/** A zone of the tz database: Go's `time.Location`. Times are in seconds since 1970. */
export interface TimeZone {
  readonly name: string
  offsetAt(time: number): OffsetPeriod
}

/** A period `start` ≤ t < `end` during which a zone is `offset` seconds ahead of UTC. */
export interface OffsetPeriod {
  readonly offset: number
  readonly start: number
  readonly end: number
}

export const allTime = { start: Number.NEGATIVE_INFINITY, end: Number.POSITIVE_INFINITY }

export const UTC: TimeZone = { name: 'UTC', offsetAt: () => ({ ...allTime, offset: 0 }) }
