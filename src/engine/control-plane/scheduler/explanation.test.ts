import { expect, it } from 'vitest'
import { explainFailure, explainPlacement } from './explanation'
import { cacheOf, decide, nodeOf, podOf } from './testing/fixtures'

const pod = podOf('web', { requests: { cpu: '1' } })
const decisionOn = (cpus: readonly number[]) =>
  decide(pod, cacheOf({ nodes: cpus.map((cpu, i) => nodeOf(`n${i}`, { cpu: `${cpu * 1000}m` })) }))

it('names the node with the highest score, and lists the scores in descending order', () => {
  const { saw, table } = explainPlacement(decisionOn([2, 0.5, 16, 4]), undefined)
  expect(saw).toBe('found that 3 of 4 nodes fit, and n2 scored highest')
  expect(table?.rows.map(([node]) => node)).toEqual(['n2', 'n3', 'n0'])
  for (const [, total, ...points] of table?.rows ?? []) {
    expect(total).toBe(points.reduce((sum: number, value) => sum + Number(value), 0))
  }
})

it('reports a tie, and lists the chosen node first', () => {
  const decision = decisionOn([4, 2, 4, 4])
  const { saw, table } = explainPlacement(decision, undefined)
  expect(saw).toBe('found that 4 of 4 nodes fit, and 3 tied for the highest score')
  expect(table?.rows[0]?.[0]).toBe(decision.node)
})

it('reports no scores if one node fits, because the scheduler computes none', () => {
  const { saw, table } = explainPlacement(decisionOn([0.5, 4]), undefined)
  expect(saw).toBe('found that 1 of 2 nodes fit')
  expect(table?.rows).toEqual([
    ['n1', 'Fits'],
    ['n0', 'Insufficient cpu'],
  ])
})

it('reports that the search stopped early in a large cluster, and bounds the table', () => {
  const { saw, table } = explainPlacement(decisionOn(Array(1000).fill(4)), undefined)
  expect(saw).toMatch(/^stopped searching when 420 of 1000 nodes fit, and 420 tied/)
  expect([table?.title, table?.rows.length]).toEqual(['Scores (10 of 420 nodes)', 10])
})

it('counts the reasons why no node fits', () => {
  const { saw, table } = explainFailure(decisionOn(Array(30).fill(0.5)))
  expect(saw).toBe('found that 0 of 30 nodes fit (30 Insufficient cpu)')
  expect(table?.rows).toHaveLength(10)
})
