// Applies each weak spot's changes in a copy of the cluster, and repeats its worst failure. Then it
// measures all fixes together.

import { createLine, kubectl } from '#engine/import-export/remedies/obstacle'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { formatCommandLine } from '#engine/std/command-line'
import { measureRow } from '../measure-row'
import { TrialError, type TrialPool } from '../pool'
import type {
  ChangeKind,
  ExperimentKind,
  Finding,
  ManifestChange,
  Report,
  TestedWorkload,
  TrialMeasurement,
  VisitOutcome,
  WeakSpot,
} from '../report'
import type { Survey } from '../trial'
import { evidenceIn, findWeakSpots, severityOf, spotKeyOf } from '../weak-spots'
import { applyChanges, distinctChanges } from './changes'
import { proposeChanges } from './propose'

/** Only this many weak spots, the worst ones, get a measured fix. */
const fixesMax = 20
/** Two outages differ only if one is this many times longer, plus some seconds. Timing varies. */
const clearRatio = 1.5
const clearSeconds = 5
/** An autoscaler has applied its new minimum after this time. */
const autoscalerSeconds = 20

/** The failures that a change may make worse. */
const risks: { readonly [kind in ChangeKind]?: readonly ExperimentKind[] } = {
  replicas: ['rollout'],
  'min replicas': ['rollout'],
  budget: ['upgrade'],
  volume: ['power-off', 'drain'],
  recreate: ['rollout', 'bad-image'],
  'no surge': ['rollout', 'bad-image'],
}

interface Context {
  readonly pool: TrialPool
  readonly spec: ClusterSpec
  readonly report: Report
}

type Repetition = TrialMeasurement & { readonly survey: Survey }

export async function measureFixes(
  context: Context,
  update: (change: Partial<Report>) => void,
): Promise<void> {
  const { pool, spec, report } = context
  const { start: past, visit, workloads } = report
  let { weakSpots } = report
  const repetitions: Repetition[] = []
  const offer = async (spot: WeakSpot) => {
    const changes = proposeChanges(spot, report)
    if (changes.length === 0) return
    const { experiment, workload } = spot.evidence[0]
    const lines = linesOf(changes, workloads)
    const result = await pool.run({
      type: 'repeat',
      spec,
      past,
      visit,
      lines,
      experiment,
      workload,
    })
    if ('refusal' in result || !helps(spot, result.outcome)) return
    const { survey: _, ...after } = result
    repetitions.push(result)
    weakSpots = weakSpots.map((one) =>
      one === spot ? { ...spot, fix: { changes, after, worse: [] } } : one,
    )
    update({ weakSpots })
  }
  await Promise.all(weakSpots.slice(0, fixesMax).map((spot) => offer(spot).catch(ignoreTrialError)))
  if (repetitions.length === 0) return
  const only = repetitions.length === 1 ? repetitions[0] : undefined
  await measureTogether({ pool, spec, report: { ...report, weakSpots } }, only).then(
    update,
    ignoreTrialError,
  )
}

/** What couldn't be measured isn't offered or claimed. */
function ignoreTrialError(error: unknown): void {
  if (!(error instanceof TrialError)) throw error
}

const isClearlyWorse = (a: Finding, b: Finding) =>
  severityOf(a) > severityOf(b) * clearRatio + clearSeconds

/** Whether any deletion of a pod has this finding, whatever the failure. */
const isIncidental = ({ flaw, harm }: Finding) =>
  flaw === 'guessed loss' || (flaw === 'early stop' && harm === 'closed')

/** Whether the workload's worst harm is clearly smaller, and no new one is as bad. */
function helps({ key, evidence: [worst] }: WeakSpot, after: VisitOutcome): boolean {
  if (worst.harm === 'data' && after.unreadData.includes(worst.workload)) return false
  const otherKeys = worst.outcome.findings.map(spotKeyOf).filter((one) => one !== key)
  return after.findings
    .filter((one) => one.workload === worst.workload && !otherKeys.includes(spotKeyOf(one)))
    .filter((one) => one.flaw === worst.flaw || !isIncidental(one))
    .every((one) => one.harm !== 'blocked' && isClearlyWorse(worst, one))
}

/**
 * Repeats the kinds of experiments that found a weak spot in a changed workload, or that its changes
 * put at risk. `only` is the measurement of the only fix, which is used again.
 */
async function measureTogether(
  { pool, spec, report }: Context,
  only: Repetition | undefined,
): Promise<Partial<Report>> {
  const { weakSpots, visit } = report
  const changes = distinctChanges(weakSpots.flatMap(({ fix }) => fix?.changes ?? []))
  const lines = linesOf(changes, report.workloads)
  const survey =
    only?.survey ?? (await pool.run({ type: 'survey', spec, past: report.start, visit, lines }))
  if ('refusal' in survey || survey.untested.length > report.untested.length) return {}
  const before = evidenceIn(report.rows)
  const telling = weakSpots.flatMap(({ evidence }) =>
    evidence.filter(
      (one, at) => at === 0 || !isIncidental(one) || one.experiment.kind === 'rollout',
    ),
  )
  const isChanged = (id: string) => changes.some(({ workload }) => workload === id)
  const matters = (id: string, kind: ExperimentKind) =>
    changes.some((one) => one.workload === id && risks[one.kind]?.includes(kind)) ||
    (isChanged(id) && telling.some((one) => one.workload === id && one.experiment.kind === kind))
  const countOf = (kind: ExperimentKind) =>
    report.rows.filter(({ experiment }) => experiment.kind === kind).length
  const chosen = survey.experiments
    .filter(({ kind, workloads }) => workloads.some((id) => matters(id, kind)))
    .filter(
      (one, _, all) => all.filter(({ kind }) => kind === one.kind).indexOf(one) < countOf(one.kind),
    )
  const { start: past, workloads, stores } = survey
  const rows = await Promise.all(
    chosen.map(async (experiment) => {
      if (experiment.id === only?.experiment.id && !experiment.alternative) return only
      const trial = { type: 'measure', spec, past, visit, workloads, stores, experiment } as const
      return measureRow(pool, trial)
    }),
  )
  const found = findWeakSpots(rows, workloads).filter(({ workload }) => isChanged(workload.id))
  // Without a fix of its own, a weak spot that didn't show again may only have been lucky.
  const unfixed = weakSpots.filter(({ key, fix }) => !fix && !found.some((one) => one.key === key))
  const worse = evidenceIn(rows).filter((now) =>
    before
      .filter((old) => old.workload === now.workload && old.experiment.kind === now.experiment.kind)
      .filter((old) => (old.harm === 'data') === (now.harm === 'data'))
      .every((old) => isClearlyWorse(now, old)),
  )
  const withDrawbacks = (spot: WeakSpot): WeakSpot => {
    const kinds = spot.fix?.changes.flatMap(({ kind }) => risks[kind] ?? []) ?? []
    const own = worse.filter(
      ({ workload, experiment }) =>
        workload === spot.workload.id && kinds.includes(experiment.kind),
    )
    return { ...spot, fix: spot.fix && { ...spot.fix, worse: own } }
  }
  return { remaining: [...found, ...unfixed], weakSpots: weakSpots.map(withDrawbacks) }
}

/** Returns commands that apply changed manifests as the user's kubectl or Helm will, and wait. */
function linesOf(
  changes: readonly ManifestChange[],
  workloads: readonly TestedWorkload[],
): string[] {
  const updates: string[] = []
  const waits = changes.some(({ kind }) => kind === 'min replicas')
    ? [`sleep ${autoscalerSeconds}`]
    : []
  for (const workload of workloads) {
    const { id, kind, name, namespace } = workload
    const own = changes.filter((change) => change.workload === id)
    if (own.length === 0) continue
    for (const { manifest, after, added } of applyChanges(own, workload)) {
      const how = manifest.manager ? ['--server-side', `--field-manager=${manifest.manager}`] : []
      const apply = kubectl('apply', ...how, '-n', namespace, '-f', '-')
      updates.push(
        ...added.map((object) => `${createLine(object)} -n ${namespace}`),
        `${formatCommandLine(['echo', JSON.stringify(after)])} | ${apply}`,
      )
    }
    waits.push(kubectl('rollout', 'status', kind, name, '-n', namespace, '--timeout=9m'))
  }
  return [...updates, ...waits]
}
