// Plants a bug in a true report for each rule about results.
import { beforeAll, expect, it } from 'vitest'
import type { ActionReport } from '#engine/lab/explanations/result'
import { seconds } from '#engine/sim/time'
import { webDeployment } from '../scenario/manifest'
import { scenario } from '../scenario/scenario'
import { InvariantReporter } from './reporter'
import { ResultRules } from './result-rules'
import { VisitRules } from './visit-rules'

const eviction = { type: 'ended', reason: 'taint', detail: '', count: 7 } as const

let check: (bug: Partial<ActionReport>) => void

beforeAll(() => {
  const c = scenario({ masters: 1, workers: 2 })
  c.boot()
  const { results } = c.cluster
  const reporter = new InvariantReporter(c.sim)
  const [rules, visits] = [new ResultRules(reporter, c), new VisitRules(reporter, c)]
  c.apply(webDeployment('web', 2))
  c.advance(seconds(20))
  rules.sample(results.report(c.cluster.diagnose()), c.cluster.diagnose())
  const line = 'kubectl taint node worker-1 gpu=true:NoExecute'
  c.inject('test', () => c.cluster.type({ session: 'a', line }))
  c.advance(seconds(10))
  check = (bug) => {
    const diagnosis = c.cluster.diagnose()
    const report = { ...results.report(diagnosis)!, ...bug }
    rules.sample(report, diagnosis)
    visits.checkResult(report)
  }
  check({})
  c.perform({ type: 'startTraffic', from: 'outside', url: 'http://web.default:81', perSecond: 1 })
  c.advance(seconds(45))
})

it.each<[string, string, Partial<ActionReport>]>([
  ['DG9', 'counts a visit that never failed', { failedVisits: 1 }],
  ['DG11', 'never ends', { isOpen: true }],
  ['DG12', 'raises a false alarm', { tone: 'bad' }],
  ['DG12', 'counts down to nothing', { waits: [{ type: 'backOff', until: 1 }] }],
  ['DG15', 'misses an eviction', { effects: [] }],
  [
    'DG15',
    'has the wrong reason',
    { effects: [{ type: 'ended', reason: 'preempted', detail: '', count: 1 }] },
  ],
  ['DG15', 'denies its effect', { outcome: 'noEffect' }],
  ['DG17', 'leaves out an eviction', { effects: [eviction] }],
  ['DG17', 'takes an eviction for granted', { effects: [{ ...eviction, mention: 'implied' }] }],
  ['DG17', "doesn't count the rest", { effects: [{ ...eviction, mention: 'counted' }] }],
  ['DG18', 'names no wait of a long action', { micros: seconds(31) }],
  ['DG19', 'is green while requests fail', { tone: 'good' }],
])('%s catches a result that %s', (rule, _, bug) => {
  expect(() => check(bug)).toThrow(rule)
})
