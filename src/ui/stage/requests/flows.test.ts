import { describe, expect, it } from 'vitest'
import type { RequestCount, RequestRoute } from '#engine/lab/traffic/requests'
import { Dots, TRAVEL_MS } from './dots'
import { legPath, sumFlows, sumPodRates } from './flows'

function count(pod: string, changes: Partial<RequestCount> = {}): RequestCount {
  const route = { caller: 'internet', service: 'web', pod }
  return { route, outcome: 'ok', recent: 10, perSecond: 1, total: 10, lastAt: 0, ...changes }
}

describe('flows', () => {
  const geometry = { edgesOf: ({ pod = '' }: RequestRoute) => ['entry', pod] }
  const flowsOf = (counts: RequestCount[], hidesCause = false) =>
    sumFlows(counts, (leg) => legPath(leg, geometry, hidesCause))

  it('sums the rates, and marks a failure only where it happened', () => {
    const counts = [
      count('a', { perSecond: 4 }),
      count('a', { outcome: 'upstream error' }),
      count('b', { outcome: 'refused' }),
      count('b', { outcome: 'timeout', perSecond: 2 }),
      count('c', { outcome: 'timeout', perSecond: 0, recent: 0 }),
    ]
    expect(flowsOf(counts)).toEqual({
      entry: { perSecond: 8, failedPerSecond: 4, failedHerePerSecond: 0 },
      a: { perSecond: 5, failedPerSecond: 1, failedHerePerSecond: 0 },
      b: {
        perSecond: 3,
        failedPerSecond: 3,
        failedHerePerSecond: 3,
        failure: { word: 'timed out', outcome: 'timeout', at: 'end' },
      },
    })
    expect(sumPodRates(counts)).toEqual({ a: 5 })
  })

  it('stops a leg at its caller for an egress policy, unless causes are hidden', () => {
    const denied = [count('a', { outcome: 'denied', direction: 'egress' })]
    expect(flowsOf(denied).entry?.failure).toMatchObject({ word: 'blocked', at: 'start' })
    expect(flowsOf(denied).a).toBeUndefined()
    expect(flowsOf(denied, true)).toEqual(flowsOf([count('a', { outcome: 'refused' })], true))
  })
})

describe('dots', () => {
  const podsOf = (dots: Dots) => dots.all.map(({ leg }) => leg.route.pod)

  it('adds a dot only for a total that grew', () => {
    const dots = new Dots([count('a'), count('b')])
    dots.sample([count('a', { perSecond: 9 }), count('b', { total: 11 })], () => 0)
    expect(podsOf(dots)).toEqual(['b'])
    dots.advance(TRAVEL_MS)
    dots.sample([count('a'), count('b', { total: 11 })], () => 0)
    expect(podsOf(dots)).toEqual([])
  })

  it('takes turns among busy legs, and still shows a single request', () => {
    const dots = new Dots([])
    for (let step = 1; step <= 20; step += 1) {
      const busy = ['a', 'b'].map((pod) => count(pod, { total: step * 1000 }))
      dots.advance(100)
      dots.sample(step < 20 ? busy : [...busy, count('c', { total: 1 })], () => 0)
    }
    expect(podsOf(dots)).toEqual(['a', 'b', 'a', 'b', 'c'])
  })
})
