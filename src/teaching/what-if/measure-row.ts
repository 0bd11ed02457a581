import type { TrialPool } from './pool'
import type { Experiment, ReportRow, TrialMeasurement } from './report'
import type { Trial } from './trial'

/** Orders outcomes as `--max-outage` does. */
function harmOf({ outcome }: TrialMeasurement): number {
  const { finished, recovered, lostData, outageSeconds, servicesDown } = outcome
  if (!finished || !recovered || lostData.length > 0) return Infinity
  return Math.max(outageSeconds, ...Object.values(servicesDown))
}

/** Runs an experiment with each of its placements. The worse outcome counts. Rejects like the pool. */
export async function measureRow(pool: TrialPool, trial: Trial<'measure'>): Promise<ReportRow> {
  const run = async (experiment: Experiment) => ({
    experiment,
    outcome: await pool.run<'measure'>({ ...trial, experiment }),
  })
  const { alternative } = trial.experiment
  if (!alternative) return run(trial.experiment)
  const [a, b] = await Promise.all([run(trial.experiment), run(alternative)])
  return harmOf(b) > harmOf(a) ? { ...b, milder: a } : { ...a, milder: b }
}
