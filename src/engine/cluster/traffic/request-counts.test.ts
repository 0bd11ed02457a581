import { expect, it } from 'vitest'
import type { RequestRoute } from '../../lab/traffic/requests'
import { seconds } from '../../sim/time'
import { detailedEntriesMax, RequestCounts } from './request-counts'

const add = (counts: RequestCounts, route: RequestRoute, at: number) =>
  counts.add({}, { route, outcome: 'ok' }, { sentAt: at, endedAt: at })

it('keeps an entry for a minute, with the same identity while it is unchanged', () => {
  const counts = new RequestCounts()
  add(counts, { caller: 'internet' }, seconds(1))
  const first = counts.list(seconds(2))
  expect(first).toMatchObject([{ recent: 1, perSecond: 0.1, total: 1, lastAt: seconds(1) }])
  expect(counts.list(seconds(9))).toBe(first)
  expect(counts.list(seconds(60))).toMatchObject([{ recent: 0, perSecond: 0, total: 1 }])
  expect(counts.list(seconds(62))).toBeUndefined()
})

it("bounds the entries, and keeps each Service's total", () => {
  const counts = new RequestCounts()
  for (let i = 0; i < 10_000; i++) {
    add(counts, { caller: `pod/a/client-${i}`, service: `a/${i % 2}`, pod: `a/web-${i}` }, i)
  }
  const list = counts.list(seconds(1)) ?? []
  expect(list).toHaveLength(2 * detailedEntriesMax + 2)
  const ofService = list.filter(({ route }) => route.service === 'a/0')
  expect(ofService.reduce((sum, { total }) => sum + total, 0)).toBe(5_000)
})
