import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { replayGolden } from './replay'
import { GoldenScore } from './score'

describe('responses recorded from a real control plane (A16)', () => {
  it('are reproduced: defaults, errors, tables, placements, node scores, rollouts, discovery', () => {
    const score = replayGolden(path.join(import.meta.dirname, 'testdata'))
    expect(score.failures).toEqual([])
    const metrics = Object.keys(score.percents).map((metric) => metric.split(' ')[0])
    expect([...new Set(metrics)]).toEqual([
      'create',
      'sequences',
      'scheduling',
      'behaviours',
      'discovery',
    ])
  })
})

describe('Score', () => {
  const score = new GoldenScore()
  for (let i = 0; i < 8; i++) score.count('create object', i !== 3, () => `number ${i}`)

  it('lists the responses that differ', () => {
    expect(score.failures).toEqual(['create object: number 3'])
    expect(score.percents).toEqual({ 'create object': 87.5 })
  })

  it('reports a metric that is below its floor or missing', () => {
    expect(score.belowFloors(87.5)).toEqual([])
    expect(score.belowFloors(88)).toEqual(['create object: 87.5 is below 88 %'])
    expect(score.belowFloors({ 'create error': 1 })).toEqual(['create error: nothing is below 1 %'])
  })
})
