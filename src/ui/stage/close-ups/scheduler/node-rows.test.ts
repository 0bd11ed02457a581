import { expect, it } from 'vitest'
import { nodeRowsOf, outcomeOf } from './node-rows'

it('accounts for every node of a large cluster in five rows', () => {
  const hundred = [...Array(100).keys()]
  const { rows, ...rest } = nodeRowsOf({
    at: 0,
    node: 'b-0',
    nodes: 500,
    evaluated: 350,
    feasible: 230,
    rejectedBy: { Fit: 120 },
    rejected: hundred.map((i) => ({ node: `a-${i}`, plugin: 'Fit', reasons: ['Too many pods'] })),
    scores: hundred.map((i) => ({
      node: `b-${i}`,
      total: 400 - i,
      points: { Taint: 300, Fit: 100 - i },
    })),
  })
  expect(rows.map(({ nodes, leads }) => leads ?? nodes.length)).toEqual([100, [3], [2], [1], [0]])
  expect(rest).toEqual({
    plugins: ['Fit'],
    shared: 397,
    omitted: '226 more fit, 20 more rejected, 150 not checked',
  })
})

it.each([
  [[400, 399], 'highest score'],
  [[400, 400], 'a tie, picked at random'],
  [[0], 'the only node that fits'],
])('explains the choice among the scores %j', (totals, outcome) => {
  const scores = totals.map((total, i) => ({ node: `n-${i}`, total, points: {} }))
  const counts = { nodes: 2, evaluated: 2, feasible: totals.length }
  expect(outcomeOf({ ...counts, at: 0, node: 'n-0', rejectedBy: {}, rejected: [], scores })).toBe(
    outcome,
  )
})
