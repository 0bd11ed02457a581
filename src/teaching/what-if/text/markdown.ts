// The report as the command prints it, and as the page saves it.
import { diffOf } from '../fixes/diff'
import type { Report, WeakSpot } from '../report'
import { gridLegend, gridOf } from './grid'
import { appendixOf, headline, omissionsIn, remainingText, scopeText } from './report-text'
import { spotText } from './spot-text'

/**
 * Keeps names and messages from becoming Markdown or HTML. GitHub links a mention or an issue's number
 * even after a backslash, but not in a code span.
 */
const asText = (text: string) =>
  text
    .replace(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ')
    .replace(/((?:[@#][\w-]+|\bGH-\d+)+)|[\\|<>[\]`*_&~$]/gi, (sign, reference) => {
      if (reference) return `\`${reference}\``
      return sign === '`' ? '&#96;' : `\\${sign}`
    })

const list = (lines: readonly string[]) => lines.map((line) => `- ${asText(line)}`).join('\n')

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const all = [head, head.map(() => '-'), ...rows].map((row) => row.map(asText))
  const widths = head.map((_, column) => Math.max(...all.map((row) => row[column]?.length ?? 0)))
  return all
    .map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`)
    .join('\n')
}

function spotMarkdown(spot: WeakSpot, number: number, report: Report): string {
  const { title, effect, cause, fix, measured, advice } = spotText(spot, report)
  const lines = [
    `${effect}. ${cause}`,
    fix ? `Fix: ${fix}. ${measured} ${advice}`.trim() : advice && `No measured fix. ${advice}`,
  ]
  return `### ${number}. ${asText(title)}\n\n${list(lines.filter(Boolean))}`
}

const signs = { same: ' ', added: '+', removed: '-' }

function diffMarkdown({ fix, workload }: WeakSpot, index: number): string | undefined {
  const lines = fix && diffOf(fix.changes, workload).map(({ kind, text }) => signs[kind] + text)
  return lines && `### The fix for ${index + 1}\n\n\`\`\`diff\n${lines.join('\n')}\n\`\`\``
}

export function reportMarkdown(report: Report): string {
  const errors = report.rows.flatMap(({ experiment, error }) =>
    error ? `${experiment.id}: ${error}` : [],
  )
  const blocks = [
    `**${headline(report)}** ${asText(remainingText(report))}`.trim(),
    list([...omissionsIn(report), scopeText(report)]),
    ...report.weakSpots.map((spot, index) => spotMarkdown(spot, index + 1, report)),
    '### Every experiment',
    ...gridOf(report).map(({ name, columns, lines }) =>
      table(
        [name, ...columns],
        lines.map(({ subject, cells }) => [subject, ...cells.map((cell) => cell?.text ?? '')]),
      ),
    ),
    gridLegend(report),
    list(errors),
    ...appendixOf(report).map(({ title, lines }) => `### ${title}\n\n${list(lines)}`),
    ...report.weakSpots.map(diffMarkdown),
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}
