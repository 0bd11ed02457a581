import { describe, expect, it } from 'vitest'
import { createCluster } from '../../testing/fixtures/create-cluster'
import type { LabCommand, NetworkGroups } from '../lab/commands/commands'
import { parseCommand } from '../lab/commands/parse-command'
import { defaultSpec } from '../lab/spec/spec'
import type { CauseStep } from '../sim/causes'
import { seconds } from '../sim/time'

function lab(masters = 4) {
  const cluster = createCluster({ ...defaultSpec, masters, workers: 2 })
  const { sim } = cluster
  const perform = (command: LabCommand): string | undefined => {
    let error: string | undefined
    sim.inject('test', () => {
      error = cluster.perform(command)
    })
    return error
  }
  const state = () => cluster.physicalState()
  return {
    sim,
    perform,
    state,
    split: (...groups: NetworkGroups) => perform({ type: 'splitNetwork', groups }),
    run: (duration: number) => sim.runUntil(sim.now + seconds(duration)),
    faults: () =>
      state().machines.flatMap(({ id, links }) =>
        links.map((link) => `${id} ${link.state} ${link.to}`),
      ),
    healthy: () =>
      state().apiTargets?.flatMap((target) => (target.isHealthy ? target.machine : [])),
  }
}

describe('splitNetwork', () => {
  it('cuts the links between the groups in both directions, and no others', () => {
    const { split, state, faults } = lab()
    expect(split(['master-1', 'worker-1'], ['master-3'])).toBeUndefined()
    expect(state().split).toEqual([['master-1', 'worker-1'], ['master-3']])
    expect(faults()).toEqual([
      'master-1 cut master-3',
      'master-3 cut master-1',
      'master-3 cut worker-1',
      'worker-1 cut master-3',
    ])
  })

  it('replaces an earlier split', () => {
    const { split, faults } = lab()
    split(['master-1'], ['master-2'])
    split(['master-3'], ['master-4'])
    expect(faults()).toEqual(['master-3 cut master-4', 'master-4 cut master-3'])
  })

  it('rejects a machine that is unknown or in both groups, and changes nothing', () => {
    const { split, state } = lab()
    split(['master-1'], ['master-2'])
    expect(split(['master-9'], ['master-2'])).toMatch(/no machine "master-9"/)
    expect(split(['master-3'], ['master-3'])).toMatch(/"master-3" is in both groups/)
    expect(state().split).toEqual([['master-1'], ['master-2']])
  })

  it.each([
    [undefined, /must be two lists/],
    [['a', 'b'], /must be two lists/],
    [[['a'], ['b'], ['c']], /must be two lists/],
    [[['a'], []], /1 to 100 machines in each list/],
  ])('rejects the groups %j', (groups, error) => {
    expect(parseCommand({ type: 'splitNetwork', groups })).toEqual({
      ok: false,
      error: expect.stringMatching(error),
    })
  })

  it('loses machines that are reconnected or removed, and ends when a group is empty', () => {
    const { split, perform, state, faults } = lab()
    split(['master-1', 'master-2'], ['master-3', 'worker-1'])
    perform({ type: 'addWorker' })
    perform({ type: 'reconnect', machine: 'master-3' })
    expect(state().split).toEqual([['master-1', 'master-2'], ['worker-1']])
    perform({ type: 'removeWorker', machine: 'worker-1' })
    expect(state().split).toBeUndefined()
    expect(faults()).toEqual([])
  })

  it('is no longer reported once a link connects the groups', () => {
    const { split, perform, state } = lab()
    split(['master-1', 'master-2'], ['master-3'])
    perform({ type: 'healLink', from: 'master-1', to: 'master-2' })
    expect(state().split).toBeDefined()
    perform({ type: 'healLink', from: 'master-1', to: 'master-3' })
    expect(state().split).toBeUndefined()
  })

  it('leaves etcd without a leader if neither side has a majority, until healNetwork', () => {
    const { split, perform, state, run, healthy } = lab()
    const leaders = () => state().etcd.filter(({ role }) => role === 'leader')
    run(20)
    split(['master-1', 'master-2'], ['master-3', 'master-4'])
    run(20)
    expect([leaders(), healthy()]).toEqual([[], []])
    perform({ type: 'healNetwork' })
    run(20)
    expect(leaders()).toHaveLength(1)
    expect(healthy()).toHaveLength(4)
  })
})

it('healNetwork repairs every cut link, and keeps added latency', () => {
  const { split, perform, state, faults } = lab()
  perform({ type: 'slowLinks', machine: 'master-1', latency: '1s' })
  const slow = faults()
  split(['master-1'], ['master-2'])
  perform({ type: 'isolate', machine: 'worker-1' })
  perform({ type: 'healNetwork' })
  expect(faults()).toEqual(slow)
  expect(state().split).toBeUndefined()
})

it("reports and records the load balancer's health checks, not the running API servers", () => {
  const { sim, perform, run, healthy } = lab(3)
  run(20)
  const steps: CauseStep[] = []
  sim.causes.subscribe((step) => step.actor === 'load-balancer' && steps.push(step))
  perform({ type: 'isolate', machine: 'master-1' })
  expect(healthy()).toHaveLength(3)
  run(20)
  expect(healthy()).toEqual(['master-2', 'master-3'])
  expect(steps[0]).toMatchObject({ verb: 'markUnhealthy', object: { name: 'master-1' } })
  expect(sim.causes.step(steps[0]?.because[0] ?? 0)?.verb).toBe('isolate')
  perform({ type: 'powerOff', machine: 'master-2' })
  run(20)
  expect(healthy()).toEqual([])
  perform({ type: 'powerOff', machine: 'lb-1' })
  expect(healthy()).toBeUndefined()
})
