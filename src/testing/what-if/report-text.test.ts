import { expect, it } from 'vitest'
import { reportJson } from '#hosts/command/what-if/json'
import { adviceFor, proposeChanges } from '#teaching/what-if/fixes/propose'
import type { Finding, Report, ReportRow, TestedWorkload } from '#teaching/what-if/report'
import { gridOf } from '#teaching/what-if/text/grid'
import { reportMarkdown } from '#teaching/what-if/text/markdown'
import { headline, omissionsIn, remainingText } from '#teaching/what-if/text/report-text'
import { spotText } from '#teaching/what-if/text/spot-text'
import { findWeakSpots } from '#teaching/what-if/weak-spots'

const names = ['web', 'db', 'grafana']
const workloads = names.map(
  (name) => ({ id: name, name, isMinor: name === 'grafana' }) as TestedWorkload,
)

function row(subject: string, ...findings: readonly Partial<Finding>[]): ReportRow {
  const base = { workload: 'web', flaw: 'one pod', harm: 'down', seconds: 5, cause: '' } as const
  return {
    experiment: {
      id: subject,
      kind: 'drain',
      subject,
      title: `${subject} is drained`,
      commands: [],
      machines: [],
      workloads: names,
    },
    outcome: {
      sent: 9,
      failed: 0,
      slow: 0,
      outageSeconds: 0,
      recovered: true,
      finished: true,
      servicesDown: {},
      deadEndpoints: {},
      lostData: [],
      unreadData: [],
      bars: [],
      common: [],
      cause: '',
      guesses: [],
      findings: findings.map((finding) => ({ ...base, ...finding })),
    },
  }
}

const reportOf = (rows: readonly ReportRow[], notes: readonly string[] = []): Report => ({
  phase: 'done',
  visit: { from: 'internet', url: 'http://shop/' },
  start: { inputs: [], time: 0 },
  workloads,
  workerCount: 2,
  untested: [],
  stores: [],
  omissions: [],
  notes,
  rows,
  weakSpots: findWeakSpots(rows, workloads),
})

it('states each weak spot once, with its worst effect, and lost data first', () => {
  const report = reportOf([
    row('a', { flaw: 'no probe' }, { workload: 'grafana', seconds: 600, isLasting: true }),
    row('b', { seconds: 352 }, { workload: 'db', seconds: 600, isLasting: true }),
    row('c', { flaw: 'strict budget', harm: 'blocked' }),
    row('d', { workload: 'db', flaw: 'lost data', harm: 'data' }),
  ])
  const texts = report.weakSpots.map((spot) => spotText(spot, report))
  expect(texts.map(({ title, effect }) => `${title}. ${effect}`)).toEqual([
    'db loses its data. If d is drained: its data is lost',
    'db has one pod. If b is drained: down for 10 min or more',
    'web has one pod and no readiness probe. If b is drained: down for 5 min 52 s',
    "web has a disruption budget that blocks a drain. If c is drained: the drain doesn't finish",
    'grafana has one pod. If a is drained: down for 10 min or more',
  ])
})

it('gives no check mark to a crashed experiment, an empty worker, or unread data', () => {
  const [crashed, empty, unread] = [row('a'), row('b'), row('c')]
  const report = reportOf([
    { experiment: crashed.experiment, error: 'The simulation crashed.' },
    { ...empty, experiment: { ...empty.experiment, workloads: [] } },
    { ...unread, outcome: { ...unread.outcome!, unreadData: ['db'] } },
    row('d'),
  ])
  const cells = gridOf(report)[0]!.lines.map(({ cells }) => cells[0]!.text)
  expect(cells).toEqual(['no result', 'no pods', 'data?', '✓'])
  expect(headline(report)).toBe('3 experiments found no weak spot.')
  expect(omissionsIn(report)).toEqual(['1 experiment had no result.'])
})

it('keeps messages as text in Markdown and in JSON', () => {
  const note = 'x | <img>\n[y](z) ~~a~~ `@name #1 \u009b\u202e.'
  const report = reportOf([row('a')], [note])
  expect(reportMarkdown(report)).toContain(
    '- x \\| \\<img\\> \\[y\\](z) \\~\\~a\\~\\~ &#96;`@name` `#1` .',
  )
  expect(reportJson(report)).toContain('\\u009b\\u202e')
  expect(JSON.parse(reportJson(report)).notes).toEqual([note])
})

it('offers no second coordinator, and states what a second replica assumes', () => {
  const object = { spec: { template: { spec: { containers: [{ name: 'c' }] } } } }
  const report = reportOf([row('a', {})])
  const spotOf = (name: string) => {
    const own = { name, kind: 'Deployment', object, manifest: { object, manager: 'helm' } }
    const workload = { ...own, isStandIn: true, pods: [{}], ports: [], services: [name] }
    const spot = { ...report.weakSpots[0]!, workload: workload as never }
    return { ...spot, fix: { changes: proposeChanges(spot, reportOf([])) } as never }
  }
  expect(proposeChanges(spotOf('sql-coordinator'), reportOf([]))).toEqual([])
  expect(adviceFor(spotOf('web'), reportOf([]))).toContain('set them in its values')
  expect(remainingText({ ...report, weakSpots: [spotOf('web')], remaining: [] })).toBe(
    "With the fix, none remains. That assumes that web can run as two copies, which wasn't checked.",
  )
})

it('advises on each flaw of a weak spot without a fix', () => {
  const object = { spec: { template: { spec: { containers: [{ name: 'c' }] } } } }
  const workload = { kind: 'Deployment', object, pods: [{}], ports: [], services: ['web'] } as never
  const rows = [row('a', {}), row('b', { flaw: 'early stop' }, { flaw: 'no probe' }), row('c', {})]
  expect(adviceFor({ ...reportOf(rows).weakSpots[0]!, workload }, reportOf([]))).toMatch(
    /^Run a second replica[^.]*\. Add a readiness probe\. [^.]*preStop sleep\.$/,
  )
})
