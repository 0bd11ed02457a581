// Surveys an app, runs its experiments, and then measures fixes.

import { listNames } from '#engine/import-export/remedies/obstacle'
import { formatCount, formatList } from '#engine/lab/explanations/words'
import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { groupBy } from '#engine/std/group-by'
import { jsonEqual } from '#engine/std/json-equal'
import { measureFixes } from './fixes/measure-fixes'
import { measureRow } from './measure-row'
import { TrialError, type TrialPool } from './pool'
import {
  type Experiment,
  type ExperimentKind,
  isNamed,
  type Report,
  type ReportRow,
} from './report'
import type { Shortcut } from './shortcut'
import type { NoReport, Survey, Trial } from './trial'
import { findWeakSpots } from './weak-spots'

export interface ReportOptions {
  readonly spec: ClusterSpec
  /** The run that leads to the cluster to test. */
  readonly past: RunHistory
  readonly shortcut?: Shortcut | undefined
  readonly visit?: Trial<'survey'>['visit']
  /** Kinds or ids of experiments, or beginnings of ids that end before a slash. Empty for all. */
  readonly only?: readonly string[]
  /** The files that were left out and the objects that were refused, in sentences. */
  readonly dropped?: readonly string[]
  readonly skipsFixes?: boolean
  onChange?(report: Report): void
}

/** How many experiments of each kind a large cluster gets. */
const sampleSizes: { readonly [kind in ExperimentKind]: number } = {
  'power-off': 6,
  zone: 3,
  drain: 6,
  upgrade: 1,
  'delete-pod': 20,
  rollout: 20,
  'bad-image': 20,
  leader: 1,
  quorum: 1,
}

/** Closing the pool cancels the work. The result then has the rows that were finished. */
export async function runReport(
  pool: TrialPool,
  options: ReportOptions,
): Promise<Report | NoReport> {
  const { spec, only = [], dropped = [], onChange } = options
  const survey = await surveyCurrentApp(pool, options)
  if ('refusal' in survey) return survey
  const { start, visit, workloads, untested, stores } = survey
  const wanted = survey.experiments.filter((one) =>
    only.length === 0 ? !one.isRepeat : isNamed(one, only),
  )
  if (wanted.length === 0) {
    const ids = survey.experiments.map(({ id }) => id)
    return { refusal: `No experiment matches ${formatList(only)}. There are ${formatList(ids)}.` }
  }
  const kinds = [...groupBy(wanted, ({ kind }) => kind)]
  const chosen = kinds.flatMap(([kind, all]) => all.slice(0, sampleSizes[kind]))
  const leftOut = wanted.filter((experiment) => !chosen.includes(experiment))
  let report: Report = {
    phase: 'experiments',
    visit,
    start,
    workloads,
    untested,
    stores,
    rows: chosen.map((experiment) => ({ experiment })),
    weakSpots: [],
    omissions: [...dropped, ...survey.omissions, ...omissionsOf(spec, leftOut)],
    notes: [],
    workerCount: survey.experiments.filter(({ kind }) => kind === 'power-off').length,
  }
  const update = (change: Partial<Report>) => {
    if (pool.isClosed) return
    report = { ...report, ...change }
    onChange?.(report)
  }
  const setRow = (row: ReportRow) => {
    const rows = report.rows.map((old) => (old.experiment.id === row.experiment.id ? row : old))
    update({ rows, weakSpots: findWeakSpots(rows, workloads) })
  }
  update({})
  // A short experiment comes first, for an early result. The long ones follow, so that the workers end together.
  const short = chosen.find(({ kind }) => kind === 'delete-pod')
  const queue = new Set(short ? [short, ...chosen] : chosen)
  await Promise.all(
    [...queue].map((experiment) =>
      measureRow(pool, {
        type: 'measure',
        spec,
        past: start,
        visit,
        workloads,
        stores,
        experiment,
      }).then(setRow, ({ message }: TrialError) => setRow({ experiment, error: message })),
    ),
  )
  if (!options.skipsFixes && !pool.isClosed) {
    update({ phase: 'fixes' })
    await measureFixes({ pool, spec, report }, update)
  }
  return { ...report, phase: 'done' }
}

/** The page's visitors keep their address after its app is deleted. The main entrance then replaces it. */
async function surveyCurrentApp(
  pool: TrialPool,
  options: ReportOptions,
): Promise<Survey | NoReport> {
  const { visit } = options
  const first = await surveyApp(pool, options)
  if (typeof visit !== 'object' || !('refusal' in first) || !first.isUnknownAddress) return first
  const survey = await surveyApp(pool, { ...options, visit: undefined })
  if ('refusal' in survey) return survey
  const note = `Your visitors' address ${visit.url} leads to no app, so the report uses ${survey.visit.url}.`
  return { ...survey, omissions: [note, ...survey.omissions] }
}

async function surveyApp(
  pool: TrialPool,
  { spec, past, shortcut, visit }: ReportOptions,
): Promise<Survey | NoReport> {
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

function omissionsOf(spec: ClusterSpec, leftOut: readonly Experiment[]) {
  const count = formatCount(leftOut.length, 'experiment')
  return [
    leftOut.length > 0 &&
      `The cluster is large, so ${count} with a lower risk didn't run: ${listNames(leftOut.map(({ id }) => id))}.`,
    spec.nodes !== undefined &&
      "This is the copy of a real cluster. It has no Secret's values, so calls that are named there are unknown.",
    !spec.calls &&
      "This cluster's stand-ins make no calls, so visits don't reach what they depend on.",
  ].filter((note) => note !== false)
}
