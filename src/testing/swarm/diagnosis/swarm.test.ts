import { expect, it } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { sampleOf } from '../../../tools/test-run/landing'
import { scenario } from '../../scenario/scenario'
import { app, type SwarmInput } from './actions'
import { runMistakes } from './run-mistakes'
import { DiagnosisRun, runDiagnosisSeed } from './run-seed'

const each = (
  type: 'powerOff' | 'powerOn',
  ...machines: readonly string[]
): readonly SwarmInput[] => machines.map((machine) => ({ type, machine }))

/** Short runs of bursts. The mutants point at the first two, and the last is a regression test. */
const incidents: readonly (readonly [string, readonly (readonly SwarmInput[])[]])[] = [
  ['a dead worker', [each('powerOff', 'worker-2')]],
  ['a restarted worker', [[{ type: 'restart', machine: 'worker-2' }]]],
  [
    'a worker that returns with the master',
    [each('powerOff', 'master-1', 'worker-2'), each('powerOn', 'master-1', 'worker-2')],
  ],
]

it.each(incidents)('DG4–DG9: the diagnosis is true after %s', (_, bursts) => {
  const run = new DiagnosisRun({ masters: 1 })
  for (const inputs of bursts) {
    for (const input of inputs) run.send(input)
    run.observe(minutes(1))
  }
})

it('DG4–DG9: the diagnosis is true while a route is lost, and once it is back', () => {
  const run = new DiagnosisRun({ masters: 1, provider: 'cloud' })
  run.send({ type: 'setCloudApi', state: 'failing' })
  run.send({ type: 'deleteRoute', machine: 'worker-2' })
  run.observe(minutes(1))
  run.send({ type: 'setCloudApi', state: 'ok' })
  expect(() => run.observe(minutes(1))).not.toThrow()
})

it('DG15: a result that is stuck still gets the evictions of minutes later', () => {
  const run = new DiagnosisRun({ masters: 1 })
  run.send({ type: 'powerOff', machine: 'lb-1' })
  run.observe(minutes(1))
  run.send({ type: 'setRegistry', state: 'down' })
  expect(() => run.observe(minutes(6))).not.toThrow()
})

it.each<[string, Partial<ClusterSpec>, string, readonly LabCommand[]]>([
  [
    'a quorum that needs a slow member',
    { masters: 3 },
    'control-plane',
    [
      { type: 'slowDisk', machine: 'master-2', latency: '3s' },
      { type: 'isolate', machine: 'master-3' },
    ],
  ],
  [
    "a deleted instance that the master can't ask about",
    { masters: 1, provider: 'cloud' },
    'machine/worker-1',
    [
      { type: 'isolate', machine: 'master-1' },
      { type: 'deleteInstance', machine: 'worker-1' },
    ],
  ],
])('DG7: %s is stuck', (_, spec, id, commands) => {
  const c = scenario({ workers: 1, ...spec }, { freezes: false })
  c.boot()
  for (const command of commands) c.perform(command)
  c.advance(minutes(1))
  expect(c.cluster.diagnose(id).entries[0]?.state).toBe('stuck')
})

it("DG5: the Leases aren't stuck while the only API server is in its back-off", () => {
  const c = scenario({ masters: 1, workers: 1 }, { freezes: false })
  c.boot()
  const server = () => c.sim.machine('master-1')?.process('kube-apiserver')
  const crash = { type: 'crashProcess', machine: 'master-1', process: 'kube-apiserver' } as const
  for (let crashes = 0; crashes < 7; crashes++) {
    c.until('the API server runs', () => server()?.status === 'running', minutes(6))
    c.perform(crash)
    c.advance(seconds(1))
  }
  c.advance(minutes(3))
  expect(server()?.status).not.toBe('running')
  expect(c.cluster.diagnose('control-plane').entries[0]?.state).toBe('waiting')
})

it('DG1: the diagnosis names the field of one mistake', () => {
  expect(runMistakes(1, ['a misspelled image']).revisions).toBeGreaterThan(200)
})

it.each([
  ['a memory limit that is too low', 5],
  ['more replicas than the quota allows', 11],
])('DG1, DG2: the app is broken with %s, and healthy without it, seed %i', (name, seed) => {
  expect(() => runMistakes(seed, [name])).not.toThrow()
})

// The last three test the checkers: an incident between two samples, a dead endpoint that few
// requests reach, and an unbound claim whose pod is gone.
it.each([...sampleOf([19, 3, 5], 3), 7005, 7009, 140043])(
  'DG4–DG9, DG11, DG12: the diagnosis and the results are true after random actions, seed %i',
  (seed) => {
    // A run can end without etcd, and then has no revision to count.
    expect(runDiagnosisSeed(seed).virtualTime).toBeGreaterThan(minutes(15))
  },
)

it('DG10: a run has the same trace with and without the diagnosis', () => {
  const [plain, diagnosed] = [false, true].map((diagnoses) => {
    const c = scenario({ masters: 1, storage: true, calls: true }, { freezes: false })
    c.boot()
    c.apply(app)
    for (let second = 0; second < 100; second++) {
      if (second === 30) c.machine('worker-2').powerOff()
      if (diagnoses) c.cluster.diagnose()
      c.advance(seconds(1))
    }
    return c.sim.traceHash()
  })
  expect(diagnosed).toBe(plain)
})
