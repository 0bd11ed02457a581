import { describe, expect, it } from 'vitest'
import { formatTime, parseTime } from '../machinery/time'
import { timeZone } from './time-zones'
import { parseZonedSchedule } from './zoned-schedule'

const nextTimes = (text: string, from: string, count = 1): readonly (string | undefined)[] => {
  const schedule = parseZonedSchedule(text)
  if (typeof schedule === 'string') throw new Error(schedule)
  const found: (string | undefined)[] = []
  let time = parseTime(from)
  for (let i = 0; i < count; i++) {
    time = time === undefined ? undefined : schedule.next(time)
    found.push(time === undefined ? undefined : formatTime(time))
  }
  return found
}

describe('a schedule', () => {
  it('is invalid if it is the name of a JavaScript property', () => {
    expect(parseZonedSchedule('constructor')).toBe(
      'expected exactly 5 fields, found 1: [constructor]',
    )
  })

  it.each([
    ['*/15 * * * *', '2026-01-01T00:07:30Z', '2026-01-01T00:15:00Z'],
    ['0 0 1 1 *', '2026-01-01T00:00:00Z', '2027-01-01T00:00:00Z'],
    ['30 9 * * mon-fri', '2026-01-02T10:00:00Z', '2026-01-05T09:30:00Z'],
    ['0 12 29 2 *', '2026-01-01T00:00:00Z', '2028-02-29T12:00:00Z'],
    ['0 0 13 * 5', '2026-01-01T00:00:00Z', '2026-01-02T00:00:00Z'],
    ['5,35 8-10/2 * JAN *', '2026-01-01T08:10:00Z', '2026-01-01T08:35:00Z'],
    ['@hourly', '2026-01-01T00:00:00Z', '2026-01-01T01:00:00Z'],
    ['@every 1m30s', '2026-01-01T00:00:00Z', '2026-01-01T00:01:30Z'],
    ['@every 1.5h', '2026-01-01T00:00:00Z', '2026-01-01T01:30:00Z'],
  ])('%s after %s', (text, from, next) => expect(nextTimes(text, from)).toEqual([next]))

  it('treats a step in a day field as a restriction, not as a wildcard', () => {
    expect(nextTimes('0 0 */2 * 1', '2026-01-01T00:00:00Z', 4)).toEqual([
      '2026-01-03T00:00:00Z',
      '2026-01-05T00:00:00Z',
      '2026-01-07T00:00:00Z',
      '2026-01-09T00:00:00Z',
    ])
    expect(nextTimes('0 0 */1 * 1', '2026-01-01T00:00:00Z')).toEqual(['2026-01-05T00:00:00Z'])
  })

  it('has no next time for 30 February', () => {
    expect(nextTimes('0 0 30 2 *', '2026-01-01T00:00:00Z')).toEqual([undefined])
  })

  it.each([
    ['', 'empty spec string'],
    ['* * * *', 'expected exactly 5 fields, found 4: [* * * *]'],
    ['60 * * * *', 'end of range (60) above maximum (59): 60'],
    ['5-1 * * * *', 'beginning of range (5) beyond end of range (1): 5-1'],
    ['*/0 * * * *', 'step of range should be a positive number: */0'],
    ['x * * * *', 'failed to parse int from x: strconv.Atoi: parsing "x": invalid syntax'],
    ['@often', 'unrecognized descriptor: @often'],
    ['@every 5', 'failed to parse duration @every 5: time: missing unit in duration "5"'],
    [
      'TZ=Mars/Olympus * * * * *',
      'provided bad location Mars/Olympus: unknown time zone Mars/Olympus',
    ],
  ])('reports the error in %j', (text, error) => expect(parseZonedSchedule(text)).toBe(error))
})

describe('a schedule with a time zone', () => {
  it('follows daylight saving time', () => {
    expect(nextTimes('TZ=Europe/Berlin 0 8 * * *', '2026-03-28T00:00:00Z', 2)).toEqual([
      '2026-03-28T07:00:00Z',
      '2026-03-29T06:00:00Z',
    ])
    expect(nextTimes('CRON_TZ=America/New_York 30 18 * * *', '2026-10-31T23:00:00Z')).toEqual([
      '2026-11-01T23:30:00Z',
    ])
  })

  it('skips an hour that does not exist, and runs twice in a repeated hour', () => {
    expect(nextTimes('TZ=Europe/Berlin 30 2 * * *', '2026-03-28T12:00:00Z')).toEqual([
      '2026-03-30T00:30:00Z',
    ])
    expect(nextTimes('TZ=Europe/Berlin 30 2 * * *', '2026-10-24T12:00:00Z', 3)).toEqual([
      '2026-10-25T00:30:00Z',
      '2026-10-25T01:30:00Z',
      '2026-10-26T01:30:00Z',
    ])
  })

  it('terminates when daylight saving time skips midnight', () => {
    expect(nextTimes('TZ=Asia/Beirut 0 5 * * 1', '2026-03-25T00:00:00Z')).toEqual([
      '2026-03-30T02:00:00Z',
    ])
  })
})

describe('timeZone', () => {
  const hours = (name: string, time: string) =>
    (timeZone(name)?.offsetAt((parseTime(time) as number) / 1_000_000).offset ?? 0) / 3600

  it.each([
    ['Asia/Kolkata', '2026-07-01T00:00:00Z', 5.5],
    ['America/St_Johns', '2026-07-01T00:00:00Z', -2.5],
    ['Australia/Lord_Howe', '2026-01-01T00:00:00Z', 11],
    ['Australia/Lord_Howe', '2026-07-01T00:00:00Z', 10.5],
    ['Pacific/Chatham', '2027-01-01T00:00:00Z', 13.75],
    ['Europe/Dublin', '2026-07-01T00:00:00Z', 1],
    ['America/Nuuk', '2026-03-29T00:59:59Z', -2],
    ['America/Nuuk', '2026-03-29T01:00:00Z', -1],
    // Morocco changes its offset for Ramadan, which follows the lunar calendar.
    ['Africa/Casablanca', '2026-03-01T00:00:00Z', 0],
    ['Africa/Casablanca', '2026-04-01T00:00:00Z', 1],
  ])('%s at %s', (name, time, offset) => expect(hours(name, time)).toBe(offset))

  it('matches zone names exactly, including case', () => {
    expect(timeZone('europe/berlin')).toBeUndefined()
    expect(timeZone('Europe/Atlantis')).toBeUndefined()
  })
})
