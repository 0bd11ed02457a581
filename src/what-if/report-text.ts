// The report in words, for the page, the command and the saved file.
import { durationText, formatCount, formatList } from '../lab/explanations/words'
import { groupBy } from '../std/group-by'
import { changesText } from './fixes/changes'
import { adviceFor } from './fixes/propose'
import {
  barSeconds,
  experimentSecondsMax,
  type Fix,
  nameOf,
  type Outcome,
  type Report,
  type Row,
  survives,
  visitsPerSecond,
} from './report'

const lengthOf = ({ outageSeconds }: Outcome) => durationText(outageSeconds * 1_000_000)
const limit = `${experimentSecondsMax / 60} min`

function errorsText(outcome: Outcome): string {
  const { failed, recovered, outageSeconds } = outcome
  if (failed === 0) return 'no errors'
  if (!recovered) return `not recovered after ${limit}`
  if (failed === 1) return '1 visit fails'
  if (outageSeconds <= barSeconds) return `${failed} visits fail within ${lengthOf(outcome)}`
  const hasPause = outcome.failedShares.filter((one, at, all) => one > 0 && !all[at - 1]).length > 1
  const share = failed / (outageSeconds * visitsPerSecond)
  return `${share > 0.95 ? 'all' : `${Math.round(share * 100)}% of`} visits fail for ${lengthOf(outcome)}${hasPause ? ' in total' : ''}`
}

/** Says what visitors went through, as a clause: `all visits fail for 5 min 52 s`. */
export function visitorsText({ experiment, outcome }: Row): string {
  if (!outcome) return 'no result'
  const { failed, finished, lostData } = outcome
  const errors = errorsText(outcome)
  const action = experiment.kind === 'delete-pod' ? 'deletion' : experiment.kind
  const more = [
    !finished && `the ${action} never finishes`,
    lostData.length > 0 && `the data of ${formatList(lostData.map(nameOf))} is lost`,
  ].filter((text) => text !== false)
  return more.length === 0
    ? errors
    : `${errors}, ${failed === 0 ? 'but' : 'and'} ${more.join(' and ')}`
}

/** Describes an outcome in a few words, for comparisons. */
export function briefText(outcome: Outcome): string {
  const { failed, recovered, finished, lostData } = outcome
  const parts = [
    failed > 0 && (recovered ? `${lengthOf(outcome)} of errors` : 'no recovery'),
    !finished && 'blocked',
    lostData.length > 0 && 'lost data',
  ]
  return parts.filter(Boolean).join(' and ') || 'no errors'
}

function survivalCount({ rows }: Pick<Report, 'rows'>): string {
  const count = rows.filter(({ outcome }) => outcome && survives(outcome)).length
  return `${count} of ${formatCount(rows.filter(({ outcome }) => outcome).length, 'failure')}`
}

export function headline(report: Report): string {
  const [worst] = report.rows
  const unknownCount = report.rows.filter(({ outcome }) => !outcome).length
  const unknown =
    unknownCount > 0 && report.phase !== 'experiments'
      ? ` ${formatCount(unknownCount, 'experiment')} had no result.`
      : ''
  const first = `Your app survives ${survivalCount(report)}.`
  if (!worst?.outcome || survives(worst.outcome)) return first + unknown
  return `${first} The worst is ${worst.experiment.event}: ${visitorsText(worst)}.${unknown}`
}

/** Summarizes the report from before the user's change. */
export function beforeText(previous: Report): string {
  const worst = previous.rows[0]?.outcome
  const rest = worst && !survives(worst) ? `, and the worst meant ${briefText(worst)}` : ''
  return `Before your change, it survived ${survivalCount(previous)}${rest}.`
}

export function visitText({ visit: { url, otherUrls = [], from } }: Report): string {
  const others = otherUrls.length > 0 ? ` and ${formatCount(otherUrls.length, 'more path')}` : ''
  const place = from === 'internet' ? '' : ', from inside the cluster'
  return `Visitors request ${url}${others} twice a second${place}. The app's programs are simulated.`
}

function changeText(before: Outcome, after: Outcome): string {
  const keepsData = before.lostData.length > 0 && after.lostData.length === 0
  return `${briefText(before)} → ${briefText(after)}${keepsData ? ', and the data is kept' : ''}`
}

/** Says what a fix achieved when it was measured. */
export function effectText(before: Outcome, { after }: Fix): string {
  return `Measured: ${changeText(before, after)}.`
}

/** Says which other experiments a fix made worse. Only the first row with that fix lists them. */
export function worseText(fix: Fix, { rows }: Report): string {
  const text = changesText(fix.changes)
  const isFirst = rows.find((row) => row.fix && changesText(row.fix.changes) === text)?.fix === fix
  const alike = groupBy(fix.worse, ({ before, after }) => changeText(before, after))
  const sentences = [...alike].map(
    ([change, all]) =>
      `The fix is worse if ${all.map(({ title }) => titleClause(title)).join(' or ')}: ${change}.`,
  )
  if (isFirst || sentences.length === 0) return sentences.join(' ')
  return 'The fix has the drawbacks listed above.'
}

/** Returns an experiment's title for the middle of a sentence. Names keep their spelling. */
export const titleClause = (title: string): string =>
  title.replace(/^(The|A|Zone) /, (word) => word.toLowerCase())

/** Says what no measured fix achieves, and what would be needed. */
export function adviceText({ experiment, outcome, fix }: Row, { workloads }: Report): string {
  const remaining = fix?.after ?? outcome
  return remaining ? adviceFor(experiment, remaining, workloads).slice(0, 2).join(' ') : ''
}

const barCount = 10
const levels = '▁▂▃▄▅▆▇█'

/** Draws the share of failed visits in each minute. */
function sparkline({ failedShares }: Outcome): string {
  const size = experimentSecondsMax / barSeconds / barCount
  return Array.from({ length: barCount }, (_, bar) => {
    const sum = failedShares.slice(bar * size, (bar + 1) * size).reduce((a, b) => a + b, 0)
    return levels[Math.ceil((sum / size) * (levels.length - 1))]
  }).join('')
}

/** Keeps names and messages from becoming Markdown or HTML. */
const asText = (text: string) => text.replace(/\s+/g, ' ').replace(/[\\|<>[\]`*_&]/g, '\\$&')

export function reportMarkdown(report: Report): string {
  const cells = report.rows.map((row) => {
    const { experiment, outcome, error, fix } = row
    const because = [outcome?.cause ?? error, ...(outcome?.guesses ?? [])]
    const remedy = [
      fix && outcome && `${changesText(fix.changes)}. ${effectText(outcome, fix)}`,
      fix && worseText(fix, report),
      adviceText(row, report),
    ]
    return [
      experiment.title,
      `${outcome ? `${sparkline(outcome)} ` : ''}${visitorsText(row)}`,
      because.filter(Boolean).join(' '),
      remedy.filter(Boolean).join(' '),
    ].map(asText)
  })
  const head = ['What if', 'Visitors', 'Because', 'What to do']
  const widths = [0, 1].map((column) =>
    Math.max(...[head, ...cells].map((row) => row[column]?.length ?? 0)),
  )
  const line = (row: readonly string[]) =>
    `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`
  const table = [head, head.map(() => '-'), ...cells].map(line).join('\n')
  const notes = [`${visitText(report)} Each bar is one minute.`, ...report.notes]
  return `${asText(headline(report))}\n\n${table}\n\n${notes.map((note) => `- ${asText(note)}`).join('\n')}\n`
}
