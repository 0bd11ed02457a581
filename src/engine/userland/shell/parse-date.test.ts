import { expect, it } from 'vitest'
import { formatDate } from './dates'
import { parseDate } from './parse-date'

it.each([
  ['Mar  5 10:00:00 2030 GMT', '2030-03-05 10:00'],
  ['20300305', '2030-03-05 00:00'],
  ['2030/03/05', '2030-03-05 00:00'],
  ['05-Mar-2030', '2030-03-05 00:00'],
  ['5 March 2030 3pm', '2030-03-05 15:00'],
  ['Mar 5, 2030 12:30 AM', '2030-03-05 00:30'],
  ['2030-03-05 10:00 CET', '2030-03-05 09:00'],
  ['2030-03-05 10:00 PDT', '2030-03-05 17:00'],
  ['2030-03-05 25:00', undefined],
])('reads %s as GNU date does', (text, expected) => {
  const time = parseDate(text, 0, true)
  expect(time && formatDate(time, '%F %R')).toBe(expected)
})
