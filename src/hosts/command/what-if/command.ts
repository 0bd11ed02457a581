// `kubarium what-if`: applies an app to a new cluster, and prints its report.

import { OpenError } from '#engine/import-export/app/limits'
import { parseDuration } from '#engine/lab/commands/duration'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { TrialError, type TrialPool } from '#teaching/what-if/pool'
import { experimentKinds, isNamed, type Report, type ReportRow } from '#teaching/what-if/report'
import { runReport } from '#teaching/what-if/run-report'
import { reportMarkdown } from '#teaching/what-if/text/markdown'
import { outcomeText } from '#teaching/what-if/text/spot-text'
import type { AppFiles, Installation, NoReport } from '#teaching/what-if/trial'
import { clusterFlags, specFromFlags } from '../cluster-flags'
import { parseArguments, UsageError } from '../command-line'
import { printable, showProgress } from '../lesson-files'
import { expandWildcards } from '../path-arguments'
import { reportJson } from './json'
import { readApp } from './read-app'

const flags = {
  ...clusterFlags,
  set: { type: 'string', multiple: true },
  values: { type: 'string', short: 'f', multiple: true },
  url: { type: 'string' },
  only: { type: 'string', multiple: true },
  'max-outage': { type: 'string' },
  'ignore-kind': { type: 'string', multiple: true },
  'no-fixes': { type: 'boolean' },
  json: { type: 'boolean' },
} as const

/** Returns the exit code. `startPool` is called once the command line and the files have been read. */
export async function whatIfCommand(
  args: readonly string[],
  cwd: string,
  startPool: () => TrialPool,
): Promise<number> {
  const { values, positionals } = parseArguments(args, flags)
  if (positionals.length === 0)
    throw new UsageError('what-if takes the files or the folder of an app')
  const only = parseOnly((values.only ?? []) as readonly string[])
  const outageMax = parseOutage(values['max-outage'] as string | undefined)
  const spec = specFromFlags(values)
  const notes: string[] = []
  /** The files that were left out, and the objects that were refused. */
  const dropped: string[] = []
  const checkWhole = (sentences: readonly string[]) => {
    dropped.push(...sentences)
    if (outageMax !== undefined && dropped.length > 0)
      throw new OpenError(
        'With --max-outage, the whole app must be applied. Correct or remove the above.',
      )
  }
  let pool: TrialPool | undefined
  let result: Report | NoReport
  try {
    const { leftOut, ...app } = readApp(expandWildcards(positionals, cwd), cwd, {
      set: values.set as readonly string[] | undefined,
      values: values.values as readonly string[] | undefined,
      onNote: (note) => notes.push(note),
    })
    checkWhole(leftOut)
    pool = startPool()
    const installed = await install(pool, app, spec)
    notes.push(...installed.notes)
    checkWhole(installed.refused)
    if (outageMax !== undefined) checkActive(installed, (values['ignore-kind'] ?? []) as string[])
    showProgress('Sending visitors')
    result = await runReport(pool, {
      spec,
      past: installed.past,
      only,
      dropped,
      visit: values.url as string | undefined,
      skipsFixes: !!values['no-fixes'],
      onChange: progressPrinter(!values.json),
    })
  } catch (error) {
    if (!(error instanceof OpenError || error instanceof TrialError)) throw error
    result = { refusal: error.message }
  } finally {
    pool?.close()
    showProgress('')
  }
  if ('refusal' in result) {
    console.error(printableLines([...dropped, result.refusal, ...notes].join('\n')))
    return 2
  }
  const report = { ...result, notes: [...result.notes, ...notes] }
  console.log(values.json ? reportJson(report) : printableLines(reportMarkdown(report)).trimEnd())
  const failing = report.rows.filter(
    (row) => outageMax !== undefined && isGated(row, only) && exceeds(row, report, outageMax),
  )
  if (failing.length === 0) return 0
  console.error(
    `Worse than --max-outage allows: ${failing.map(({ experiment }) => experiment.id).join(', ')}`,
  )
  return 1
}

async function install(pool: TrialPool, app: AppFiles, spec: ClusterSpec): Promise<Installation> {
  showProgress('Applying the app')
  const trial = { type: 'install', spec, past: undefined, ...app } as const
  const installing = pool.run(trial)
  pool.warmUp(trial)
  const installed = await installing
  if ('refusal' in installed) throw new OpenError(installed.refusal)
  return installed
}

/** Throws if a placeholder may hide pods or routes, unless `--ignore-kind` names its kind. */
function checkActive({ inactive }: Installation, ignored: readonly string[]): void {
  const kinds = ignored.flatMap((value) => value.toLowerCase().split(','))
  const lines = inactive
    .filter(({ kind }) => !kind || !kinds.includes(kind.toLowerCase()))
    .map(
      ({ kind, title, detail }) =>
        `${title} ${kind ? `To test the rest, pass --ignore-kind ${kind}.` : detail}`,
    )
  if (lines.length > 0)
    throw new OpenError(['With --max-outage, the whole app must run.', ...lines].join('\n'))
}

/** A terminal gets one line that changes. If `logs`, any other standard error gets every line. */
function progressPrinter(logs: boolean): (report: Report) => void {
  const printed = new Set<string>()
  const print = (key: string, line: string) => {
    if (printed.has(key)) return
    printed.add(key)
    if (logs && !process.stderr.isTTY) process.stderr.write(`${printable(line)}\n`)
    else showProgress(line)
  }
  return ({ phase, rows }) => {
    for (const { experiment, outcome, error } of rows) {
      const text = outcome ? outcomeText({ experiment, outcome }) : error
      if (text)
        print(experiment.id, `[${printed.size + 1}/${rows.length}] ${experiment.id}: ${text}`)
    }
    if (phase === 'fixes') print(phase, 'Measuring fixes')
  }
}

const printableLines = (text: string) => text.split('\n').map(printable).join('\n')

function parseOnly(values: readonly string[]): readonly string[] {
  const parts = values.flatMap((value) => value.split(',')).map((part) => part.replace(/\/$/, ''))
  const unknown = parts.find((part) => !experimentKinds.some((kind) => kind === part.split('/')[0]))
  if (unknown === undefined) return parts
  throw new UsageError(
    printable(`--only takes ids that begin with ${experimentKinds.join(', ')}, not "${unknown}"`),
  )
}

/** Returns seconds. */
function parseOutage(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const micros = text === '0' ? 0 : parseDuration(text)
  if (micros !== undefined) return micros / 1_000_000
  throw new UsageError(
    printable(`--max-outage must be a duration such as 10s or 1m, not "${text}"`),
  )
}

/** Two kinds are newer than `--max-outage`, and mustn't fail a pipeline that didn't ask for them. */
const isGated = ({ experiment }: ReportRow, only: readonly string[]) =>
  !['upgrade', 'bad-image'].includes(experiment.kind) || isNamed(experiment, only)

function exceeds({ outcome }: ReportRow, { workloads }: Report, secondsMax: number): boolean {
  if (!outcome) return true
  const { outageSeconds, servicesDown, finished, recovered, lostData } = outcome
  const services = workloads.flatMap(({ isMinor, services }) => (isMinor ? [] : services))
  const longest = Math.max(outageSeconds, ...services.map((key) => servicesDown[key] ?? 0))
  return longest > secondsMax || !finished || !recovered || lostData.length > 0
}
