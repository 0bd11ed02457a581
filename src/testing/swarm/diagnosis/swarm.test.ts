import { expect, it } from 'vitest'
import { minutes, seconds } from '../../../sim/time'
import { scenario } from '../../scenario/scenario'
import { app, type Input } from './actions'
import { runMistakes } from './run-mistakes'
import { DiagnosisRun, runDiagnosisSeed } from './run-seed'

/** Short runs, at which the mutants point. */
const incidents: readonly (readonly [string, Input])[] = [
  ['a dead worker', { type: 'powerOff', machine: 'worker-2' }],
  ['a restarted worker', { type: 'restart', machine: 'worker-2' }],
]

it.each(incidents)('DG4–DG9: the diagnosis is true after %s', (_, input) => {
  const run = new DiagnosisRun({ masters: 1 })
  run.send(input)
  run.observe(minutes(1))
})

it('DG1: the diagnosis names the field of one mistake', () => {
  expect(runMistakes(1, ['a misspelled image']).revisions).toBeGreaterThan(200)
})

/**
 * Regression seeds:
 * - 30: a worker is isolated while the master is off.
 * - 33: a worker and the master return together, and the endpoints keep the pods' old addresses.
 */
it.each([30, 33])('DG4–DG9: the diagnosis is true after random actions, seed %i', (seed) => {
  expect(runDiagnosisSeed(seed).revisions).toBeGreaterThan(200)
})

it('DG1–DG3: the diagnosis names the field of every planted mistake', () => {
  expect(runMistakes(1).revisions).toBeGreaterThan(200)
})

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
