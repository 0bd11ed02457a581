// Plants a false statement in a true diagnosis for each rule. `swarm/mutants` plants bugs in its code.
import { expect, it } from 'vitest'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { minutes, seconds } from '#engine/sim/time'
import { scenario } from '../scenario/scenario'
import { typistAt } from '../workstation/typist'
import { DiagnosisRules } from './diagnosis-rules'
import { InvariantReporter } from './reporter'

const c = scenario({ masters: 1, workers: 2 }, { freezes: false })
c.boot()
c.machine('worker-2').powerOff()
typistAt(c).run('sleep 60; kubectl create deployment web --image=nginx; sleep 30')

const [web, off] = ['deployment/web', 'machine/worker-2']

/** Samples twice, `duration` apart. Without a `change`, the entry is left out. */
function check(id: string, change: Partial<Entry> | undefined, duration = seconds(1)): void {
  const rules = new DiagnosisRules(new InvariantReporter(c.sim), c)
  const plant = (entry: Entry) => (entry.id !== id ? entry : change ? { ...entry, ...change } : [])
  for (const pause of [duration, 0]) {
    rules.sample({ entries: c.cluster.diagnose().entries.flatMap(plant) }, ['worker-2'])
    c.advance(pause)
  }
  rules.judge()
}

it('accepts the true diagnosis', () => {
  expect(() => check(web, {})).not.toThrow()
})

const bugs: readonly [rule: string, bug: string, ...Parameters<typeof check>][] = [
  ['DG4', 'a missing workload', web, undefined],
  ['DG4', 'a missing machine', off, undefined],
  ['DG4', 'an unknown state', web, { state: 'unknown' }],
  ['DG4', 'a dead machine that is ok', off, { state: 'ok' }],
  ['DG5', 'a healthy workload that is stuck', web, { state: 'stuck' }, minutes(5)],
  ['DG6', 'waiting for nothing', web, { state: 'waiting' }],
  ['DG6', 'a missed deadline', off, { state: 'waiting', wait: { type: 'boot', until: 0 } }],
  ['DG7', 'an endless wait', off, { state: 'waiting', wait: { type: 'boot' } }, minutes(25)],
  ['DG8', 'a wrong count', web, { counts: { wanted: 1, ready: 0, starting: 1, lost: 0 } }],
  ['DG16', 'a healthy machine', off, { source: { type: 'machine', machine: 'worker-1' } }],
  ['DG16', 'a healthy link', off, { source: { type: 'link', from: 'worker-1', to: 'lb-1' } }],
]

it.each(bugs)('%s catches %s', (rule, _, ...planted) => {
  expect(() => check(...planted)).toThrow(`${rule}:`)
})
