import { expect, it } from 'vitest'
import type { RequestCount, RequestOutcome } from '#engine/lab/traffic/requests'
import { sufferingIn } from './trouble'

// Each workload, its pod and its Service have the same name. Only `web` has an optional call.
const required = new Set(['web Service api', 'api Service db', 'job Service db'])

function leg(from: string, to: string, outcome: RequestOutcome, perSecond = 1): RequestCount {
  const route = { caller: `pod/${from}`, service: to, pod: to }
  return { route, outcome, perSecond, recent: 1, total: 1, lastAt: 0 }
}

const suffering = (counts: readonly RequestCount[]) => sufferingIn(counts, required, (key) => key)

it('finds the workloads that a failure reaches', () => {
  const counts = [
    leg('web', 'api', 'upstream error'),
    leg('api', 'db', 'timeout'),
    leg('job', 'db', 'no endpoints'),
  ]
  expect(suffering(counts)).toEqual(['api', 'job', 'web'])
})

it("doesn't mark the caller of an optional call, or of one that no longer fails", () => {
  const counts = [leg('web', 'ads', 'timeout'), leg('api', 'db', 'timeout', 0)]
  expect(suffering(counts)).toEqual([])
})
