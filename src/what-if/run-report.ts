// Surveys an app, runs its experiments, and then measures fixes.
import { formatCount, formatList } from '../lab/explanations/words'
import type { RunHistory } from '../lab/runs/run'
import type { ClusterSpec } from '../lab/spec/spec'
import { groupBy } from '../std/group-by'
import { jsonEqual } from '../std/json-equal'
import { measureFixes } from './fixes/measure-fixes'
import { type Pool, TrialError } from './pool'
import {
  type Experiment,
  type ExperimentKind,
  isUntested,
  type Report,
  type Row,
  sortRows,
} from './report'
import type { Shortcut } from './shortcut'
import type { Refusal, Survey, Trial } from './trial'

export interface ReportOptions {
  readonly spec: ClusterSpec
  /** The run that leads to the cluster to test. */
  readonly past: RunHistory
  readonly shortcut?: Shortcut | undefined
  readonly visit?: Trial<'survey'>['visit']
  /** Kinds or ids of experiments, or beginnings of ids that end before a slash. Empty for all. */
  readonly only?: readonly string[]
  readonly skipsFixes?: boolean
  onChange?(report: Report): void
}

/** How many experiments of each kind a large cluster gets. */
const sampleSizes: { readonly [kind in ExperimentKind]: number } = {
  'power-off': 6,
  zone: 3,
  drain: 6,
  'delete-pod': 20,
  rollout: 20,
  leader: 1,
  quorum: 1,
}

/** Closing the pool cancels the work. The result then has the rows that were finished. */
export async function runReport(pool: Pool, options: ReportOptions): Promise<Report | Refusal> {
  const { spec, only = [], onChange } = options
  const survey = await surveyApp(pool, options)
  if ('refusal' in survey) return survey
  const { start, visit, workloads } = survey
  const wanted = survey.experiments.filter(
    ({ id }) => only.length === 0 || only.some((part) => `${id}/`.startsWith(`${part}/`)),
  )
  if (wanted.length === 0) {
    const ids = survey.experiments.map(({ id }) => id)
    return { refusal: `No experiment matches ${formatList(only)}. There are ${formatList(ids)}.` }
  }
  const kinds = [...groupBy(wanted, ({ kind }) => kind)]
  const chosen = kinds.flatMap(([kind, all]) => all.slice(0, sampleSizes[kind]))
  const leftOut = wanted.filter((experiment) => !chosen.includes(experiment))
  const notes = notesOn(survey, spec, leftOut)

  const rows = new Map<string, Row>(chosen.map((experiment) => [experiment.id, { experiment }]))
  let phase: Report['phase'] = 'experiments'
  const report = () => ({
    phase,
    visit,
    start,
    workloads,
    notes,
    rows: sortRows([...rows.values()]),
  })
  const setRow = (row: Row) => {
    if (pool.isClosed) return
    rows.set(row.experiment.id, row)
    onChange?.(report())
  }
  onChange?.(report())
  // A short experiment comes first, for an early row. The long ones follow, so that the workers end together.
  const short = chosen.find(({ kind }) => kind === 'delete-pod')
  const queue = new Set(short ? [short, ...chosen] : chosen)
  await Promise.all(
    [...queue].map((experiment) =>
      pool.run({ type: 'measure', spec, past: start, workloads, experiment }).then(
        (outcome) => setRow({ experiment, outcome }),
        ({ message }: TrialError) => setRow({ experiment, error: message }),
      ),
    ),
  )
  if (!options.skipsFixes && !pool.isClosed) {
    phase = 'fixes'
    onChange?.(report())
    await measureFixes(pool, spec, report(), setRow)
  }
  phase = 'done'
  return report()
}

async function surveyApp(
  pool: Pool,
  { spec, past, shortcut, visit }: ReportOptions,
): Promise<Survey | Refusal> {
  try {
    if (shortcut) {
      const survey = await pool.run({ type: 'survey', spec, past: shortcut.past, visit })
      if ('start' in survey && jsonEqual(survey.replayedPods, shortcut.pods)) return survey
    }
    return await pool.run({ type: 'survey', spec, past, visit })
  } catch (error) {
    if (!(error instanceof TrialError)) throw error
    return { refusal: `The cluster couldn't be copied. ${error.message}` }
  }
}

const namesShownMax = 8

function listed(names: readonly string[]): string {
  const rest = names.length - namesShownMax
  return formatList(rest > 1 ? [...names.slice(0, namesShownMax), `${rest} more`] : names)
}

function notesOn({ workloads }: Survey, spec: ClusterSpec, leftOut: readonly Experiment[]) {
  const unused = workloads.filter(isUntested)
  const count = formatCount(leftOut.length, 'experiment')
  return [
    unused.length > 0 &&
      `Not tested, because no visit gets there: ${listed(unused.map(({ name }) => name))}.`,
    leftOut.length > 0 &&
      `The cluster is large, so ${count} with a lower risk didn't run: ${listed(leftOut.map(({ id }) => id))}.`,
    spec.nodes !== undefined &&
      "This is the copy of a real cluster. It has no Secret's values, so calls that are named there are unknown.",
    !spec.calls &&
      "This cluster's stand-ins make no calls, so visits don't reach what they depend on.",
  ].filter((note) => note !== false)
}
