import { expect, it } from 'vitest'
import { type Outcome, type Report, type Row, sortRows } from './report'
import { headline, reportMarkdown, visitorsText } from './report-text'

function row(title: string, changes: Partial<Outcome> = {}): Row {
  const outcome = {
    sent: 100,
    failed: 0,
    outageSeconds: 0,
    recovered: true,
    finished: true,
    lostData: [],
    cause: '',
    guesses: [],
    culprits: [],
    protectedWorkloads: [],
    failedShares: [],
    end: { time: 0, traceHash: '' },
    ...changes,
  }
  return {
    experiment: { id: title, kind: 'drain', title, event: title, commands: [], workloads: [] },
    outcome,
  }
}

const reportOf = (rows: readonly Row[]): Report => ({
  phase: 'done',
  visit: { from: 'internet', url: 'http://shop/' },
  start: { inputs: [], time: 0 },
  workloads: [],
  notes: [],
  rows: sortRows(rows),
})

it.each<[Partial<Outcome>, string]>([
  [{ failed: 704, outageSeconds: 352 }, 'all visits fail for 5 min 52 s'],
  [{ failed: 45, outageSeconds: 45 }, '50% of visits fail for 45 s'],
  [{ failed: 1, outageSeconds: 1 }, '1 visit fails'],
  [{ failed: 900, recovered: false }, 'not recovered after 10 min'],
  [{ finished: false }, 'no errors, but the drain never finishes'],
  [
    { failed: 6, outageSeconds: 3, lostData: ['a/Deployment/db'] },
    '6 visits fail within 3 s, and the data of db is lost',
  ],
])('describes %j', (outcome, text) => expect(visitorsText(row('', outcome))).toBe(text))

it('leads with the worst row, and never counts one without a result as survived', () => {
  const crashed = { experiment: row('crashed').experiment, error: 'The simulation crashed.' }
  const report = reportOf([
    row('fine'),
    crashed,
    row('blocked', { finished: false }),
    row('long', { failed: 120, outageSeconds: 60 }),
  ])
  expect(report.rows.map(({ experiment }) => experiment.id)).toEqual([
    'long',
    'blocked',
    'crashed',
    'fine',
  ])
  expect(headline(report)).toBe(
    'Your app survives 1 of 3 failures. The worst is long: all visits fail for 1 min. 1 experiment had no result.',
  )
})

it('keeps messages as text in Markdown', () => {
  const markdown = reportMarkdown(reportOf([row('a', { cause: 'x | <img>\n[y](z)' })]))
  expect(markdown).toContain('| x \\| \\<img\\> \\[y\\](z) |')
})
