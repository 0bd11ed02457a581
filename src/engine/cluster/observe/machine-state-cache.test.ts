import { describe, expect, it } from 'vitest'
import { webDeployment } from '../../../testing/scenario/manifest'
import { availablePods, podsOf } from '../../../testing/scenario/queries'
import { scenario } from '../../../testing/scenario/scenario'
import type { Pod } from '../../api/generated/core-v1'

describe('machine states', () => {
  it('include image pulls while they last, and pods while they are observed', () => {
    const c = scenario({ masters: 1, workers: 2 })
    c.boot()
    c.settle()
    c.apply(webDeployment('web', 2))
    const pulls = () => c.state.machines.flatMap(({ id, pulls = [] }) => pulls.map((p) => [id, p]))
    c.until('both pull', () => pulls().length === 2)
    expect(pulls().map(([id]) => id)).toEqual(['worker-1', 'worker-2'])
    expect(c.state.machines.at(-1)?.pulls).toMatchObject([
      { image: expect.stringMatching(/nginx/) },
    ])
    const { startedAt, endsAt = 0 } = c.state.machines.at(-1)?.pulls?.[0] ?? { startedAt: 0 }
    expect(startedAt).toBeLessThanOrEqual(c.now)
    expect(endsAt).toBeGreaterThan(c.now)
    c.until('both run', () => availablePods(c, 'web').length === 2)
    expect(pulls()).toEqual([])

    expect(c.state.machines.some(({ pods }) => pods)).toBe(false)
    c.cluster.observation = { pods: true }
    const reported = () =>
      c.state.machines.flatMap(({ id, pods = [] }) =>
        pods.filter(({ name }) => name.startsWith('web')).map((pod) => ({ machine: id, ...pod })),
      )
    const expected = podsOf(c, 'web').map(({ metadata, spec, status }: Pod) => ({
      machine: spec.nodeName,
      uid: metadata.uid,
      namespace: 'default',
      name: metadata.name,
      ip: status.podIP,
      containers: 1,
      running: 1,
    }))
    expect(new Set(reported())).toEqual(new Set(expected))
    c.machine('worker-1').powerOff()
    expect(reported().map(({ machine }) => machine)).toEqual(['worker-2'])
  })

  it('keep their object identity while nothing changes', () => {
    const c = scenario({ masters: 1, workers: 2 })
    c.boot()
    c.settle()
    const before = c.state.machines
    c.advance(10_000_000)
    expect(c.state.machines).toBe(before)
    c.machine('worker-2').isolate()
    const after = c.state.machines
    expect(after.find(({ id }) => id === 'worker-2')?.links).toHaveLength(4)
    c.machine('worker-2').reconnect()
    c.machine('worker-1').crash('kubelet')
    const same = (id: string) =>
      c.state.machines.find((machine) => machine.id === id) ===
      before.find((state) => state.id === id)
    expect(same('master-1')).toBe(false)
    expect(same('worker-1')).toBe(false)
  })
})
