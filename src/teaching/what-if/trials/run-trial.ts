// The part of What if? that runs beside an engine.
import type { Trial, TrialResult, TrialType } from '../trial'
import { sameFailure } from './experiments'
import type { TrialHost } from './host'
import { installApp } from './install'
import { measure } from './measure'
import { surveyApp } from './survey'

export async function runTrial(host: TrialHost, trial: Trial): Promise<TrialResult<TrialType>> {
  if (trial.type === 'install') return installApp(host, trial)
  if (trial.type === 'measure') return measure(host, trial)
  const survey = await surveyApp(host, trial)
  if (trial.type === 'survey' || 'refusal' in survey) return survey
  const experiment = sameFailure(trial.experiment, trial.workload, survey)
  if (!experiment) return { refusal: `No such failure hits ${trial.workload} now.` }
  return { survey, experiment, outcome: await measure(host, { ...survey, experiment }) }
}
