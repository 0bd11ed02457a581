import { describe, expect, it } from 'vitest'
import type { HorizontalPodAutoscalerBehavior } from '../../../api/generated/autoscaling-v2'
import { minutes, seconds } from '../../../sim/time'
import { forecastResize, type NormalizationInput, normalize } from './normalize'
import { resizeToBounds } from './recommendation'

const now = minutes(60)
const spec = {
  scaleTargetRef: { kind: 'Deployment', name: 'web' },
  minReplicas: 2,
  maxReplicas: 50,
}
const ago = (time: number, replicas: number) => ({ at: now - seconds(time), replicas })

function inputOf(
  [current, recommendation]: readonly [number, number],
  behavior?: HorizontalPodAutoscalerBehavior,
  history: Partial<NormalizationInput> = {},
): NormalizationInput {
  const defaults = { now, recommendations: [], resizes: [], defaultWindow: minutes(5) }
  return { ...defaults, spec: { ...spec, behavior }, current, recommendation, ...history }
}

function resultOf(...args: Parameters<typeof inputOf>): string {
  const { replicas, stabilizedBy, limitedBy } = normalize(inputOf(...args))
  return [replicas, stabilizedBy, limitedBy].filter(Boolean).join(' ')
}

it('resizes a target that is outside the bounds (CM12)', () => {
  const sizes = [1, 2, 50, 51].map((current) => resizeToBounds(spec, current)?.replicas)
  expect(sizes).toEqual([2, undefined, undefined, 50])
})

describe('without behavior', () => {
  it.each([
    [2, 9, '4 ScaleUpLimit'],
    [5, 11, '10 ScaleUpLimit'],
    [30, 70, '50 TooManyReplicas'],
    [30, 1, '2 TooFewReplicas'],
    [30, 3, '3'],
  ])('limits %i → %i to %s (CM12)', (current, recommendation, expected) => {
    expect(resultOf([current, recommendation])).toBe(expected)
  })

  it('follows the highest recommendation of five minutes, and forecasts when that ends', () => {
    const history = { recommendations: [ago(310, 9), ago(200, 6), ago(100, 4)] }
    expect(resultOf([9, 2], undefined, history)).toBe('6 ScaleDownStabilized')
    expect(forecastResize(inputOf([6, 2], undefined, history), seconds(15))).toEqual({
      at: now + seconds(105),
      replicas: 4,
    })
    expect(forecastResize(inputOf([2, 1]), seconds(15))).toBeUndefined()
  })
})

describe('with behavior', () => {
  const policies = [
    { type: 'Pods', value: 4, periodSeconds: 60 },
    { type: 'Percent', value: 15, periodSeconds: 60 },
  ]
  const both = (rules: object) => ({
    scaleUp: { policies, ...rules },
    scaleDown: { policies, stabilizationWindowSeconds: 0, ...rules },
  })

  it.each([
    ['Max', '14 ScaleUpLimit', '6 ScaleDownLimit'],
    ['Min', '12 ScaleUpLimit', '8 ScaleDownLimit'],
    ['Disabled', '10 ScaleUpLimit', '10 ScaleDownLimit'],
  ])('selects the policy %s', (selectPolicy, up, down) => {
    expect(resultOf([10, 40], both({ selectPolicy }))).toBe(up)
    expect(resultOf([10, 2], both({ selectPolicy }))).toBe(down)
  })

  it("counts the resizes within a policy's period", () => {
    const history = { resizes: [ago(70, 5), ago(20, 4)] }
    expect(resultOf([10, 40], both({}), history)).toBe('10 ScaleUpLimit')
    expect(forecastResize(inputOf([10, 40], both({}), history), seconds(15))).toEqual({
      at: now + seconds(45),
      replicas: 14,
    })
  })

  it('stabilizes each direction, and never against it', () => {
    const behavior = both({ stabilizationWindowSeconds: 120 })
    const history = { recommendations: [ago(130, 2), ago(60, 7), ago(30, 12)] }
    expect(resultOf([5, 9], behavior, history)).toBe('7 ScaleUpStabilized')
    expect(resultOf([10, 3], behavior, history)).toBe('10 ScaleDownStabilized')
  })
})
