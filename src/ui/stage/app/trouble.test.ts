import { expect, it } from 'vitest'
import type { RequestCount, RequestOutcome } from '../../../lab/traffic/requests'
import type { PodState } from '../../kinds/pod/state'
import { failuresIn, troubleOf } from './trouble'

// Each workload, its pod and its Service have the same name. Only `web` has an optional call.
const relations = {
  required: new Set(['web Service api', 'api Service db', 'job Service db']),
  selected: new Map(['api', 'db', 'ads'].map((name) => [`Service ${name}`, [name]])),
}

function leg(from: string, to: string, outcome: RequestOutcome, perSecond = 1): RequestCount {
  const route = { caller: `pod/${from}`, service: to, pod: to }
  return { route, outcome, perSecond, recent: 1, total: 1, lastAt: 0 }
}

function troubles(counts: readonly RequestCount[], pods: Record<string, PodState[]>) {
  const failures = failuresIn(counts, relations, (key) => key)
  return ['web', 'api', 'job', 'db', 'ads'].flatMap((id) => {
    const trouble = troubleOf(id, pods[id] ?? ['ready'], failures)
    return trouble ? `${id} ${trouble}` : []
  })
}

it('tells where a failure began from the workloads that it reaches', () => {
  const counts = [
    leg('web', 'api', 'upstream error'),
    leg('api', 'db', 'timeout'),
    leg('job', 'db', 'no endpoints'),
  ]
  expect(troubles(counts, { db: ['unscheduled'] })).toEqual([
    'web suffering',
    'api suffering',
    'job suffering',
    'db down',
  ])
})

it("doesn't mark the caller of an optional call, or of one that no longer fails", () => {
  const counts = [leg('web', 'ads', 'timeout'), leg('api', 'db', 'timeout', 0)]
  expect(troubles(counts, { ads: ['off'] })).toEqual(['ads down'])
})

it('marks a workload as down without requests only if no pod is left, and one is off', () => {
  expect(troubles([], { web: ['creating'], api: ['off', 'ready'], db: ['off'] })).toEqual([
    'db down',
  ])
})
