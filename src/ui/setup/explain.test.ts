import { describe, expect, it } from 'vitest'
import { defaultSpec } from '#engine/lab/spec/spec'
import { scenario } from '../../testing/scenario/scenario'
import { explainLatency, explainMasters, explainQuorum, latencyMaxMicros } from './explain'

describe('the latency of a new cluster', () => {
  it('lets etcd elect a leader even at its maximum', () => {
    scenario({ seed: 1, latencyMicros: latencyMaxMicros }).boot()
  })

  it.each([1, 3])(
    'is explained with the measured duration of a write, with %d masters',
    (masters) => {
      const latencyMicros = 50_000
      const c = scenario({ seed: 1, masters, latencyMicros })
      c.boot()
      const writes = ['a', 'b', 'c', 'd'].map((name) => {
        const before = c.now
        const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
        c.sendRaw({ method: 'POST', path: '/api/v1/namespaces', body })
        return c.now - before
      })
      const seconds = writes.reduce((sum, took) => sum + took, 0) / writes.length / 1_000_000
      expect(explainLatency(masters, latencyMicros)).toContain(`about ${seconds.toFixed(1)} s`)
    },
  )

  it('is not mentioned when it is too low to notice', () => {
    expect(explainLatency(3, 500)).toBe('')
  })
})

describe('the number of masters', () => {
  it.each([
    [1, /needs it/],
    [3, /needs two of them.*loss of one\./],
    [4, /needs three.*loss of one, the same as with three masters/],
    [7, /needs four.*loss of three\./],
  ])('is explained for %d masters', (masters, pattern) => {
    expect(explainMasters(masters)).toMatch(pattern)
  })
})

it.each([
  [1, /one machine of its own\. If it fails/],
  [2, /two machines of its own\. If either fails/],
  [5, /five machines of its own and survives the loss of two\./],
])('explains etcd on %d machines', (etcdMachines, pattern) => {
  expect(explainQuorum({ ...defaultSpec, etcdMachines })).toMatch(pattern)
})
