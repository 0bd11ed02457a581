// The report of `kubarium workshop check`, which is also its JSON.
import type { CheckResult } from '../play/scripts'

const verdicts = ['ok', 'failed', 'needs-input', 'needs-download', 'not-simulated'] as const

export interface Judgment {
  readonly verdict: (typeof verdicts)[number]
  /** The error, or what is missing. For `ok`, that the command keeps running. */
  readonly detail?: string | undefined
}

export interface CommandReport extends Judgment {
  readonly file: string
  readonly line: number
  readonly command: string
  /** For a failure, an earlier script or command that couldn't run, as `FILE` or `FILE:LINE`. */
  readonly mayFollowFrom?: string | undefined
}

export interface CheckReport {
  readonly step: number
  readonly file: string
  readonly before: CheckResult['verdict']
  readonly after: CheckResult['verdict']
  readonly detail?: string | undefined
}

export interface WorkshopReport {
  readonly title: string
  readonly preset: string
  readonly commands: CommandReport[]
  /** The setup, background and foreground scripts. */
  readonly scripts: (Judgment & { readonly file: string })[]
  readonly checks: CheckReport[]
  readonly standIns: string[]
  readonly warnings: string[]
  readonly note: string
}

export const reportNote =
  '"ok" means only that the command succeeded. Its output wasn\'t compared with the text, and steps in prose weren\'t done.'

export const describeCause = (place: string): string =>
  `This may follow from ${place}, which didn't run in full.`

export const hasFailure = ({ commands, checks }: WorkshopReport): boolean =>
  commands.some(({ verdict }) => verdict === 'failed') ||
  checks.some(({ after }) => after === 'failed')

/** Returns the report as text. It lists what isn't `ok`, each like a compiler's error. */
export function formatReport(report: WorkshopReport): string {
  const { title, preset, commands, scripts, checks, standIns, warnings, note } = report
  const entry = (head: string, ...details: (string | undefined)[]) =>
    [head, ...details.flatMap((text) => text?.match(/.+/g) ?? [])].join('\n    ')
  const counts = verdicts
    .map((verdict) => `${commands.filter((one) => one.verdict === verdict).length} ${verdict}`)
    .filter((text) => !text.startsWith('0 '))
  const sections = [
    [
      `${title}, on the preset ${preset}`,
      `Commands: ${counts.join(', ') || 'none found'}`,
      ...warnings,
    ],
    scripts
      .filter(({ detail, verdict }) => detail || verdict !== 'ok')
      .map((one) => entry(`${one.file}: ${one.verdict}`, one.detail)),
    commands
      .filter(({ verdict }) => verdict !== 'ok')
      .map(({ file, line, verdict, command, detail, mayFollowFrom }) =>
        entry(
          `${file}:${line}: ${verdict}: ${command.replace(/\n.*/s, ' …')}`,
          detail,
          mayFollowFrom && describeCause(mayFollowFrom),
        ),
      ),
    checks.map(({ step, before, after, detail }) =>
      entry(`Check of step ${step}: ${before} before its commands, ${after} after them`, detail),
    ),
    standIns.length > 0
      ? [entry('These images run as stand-ins, without their own programs:', ...standIns)]
      : [],
    [note],
  ]
  return sections.flatMap((lines) => lines.join('\n') || []).join('\n\n')
}
