// The part of What if? that runs beside an engine.
import type { Trial, TrialResult, TrialType } from '../trial'
import type { TrialHost } from './host'
import { installApp } from './install'
import { measure } from './measure'
import { surveyApp } from './survey'

export function runTrial(host: TrialHost, trial: Trial): Promise<TrialResult<TrialType>> {
  if (trial.type === 'install') return installApp(host, trial)
  return trial.type === 'survey' ? surveyApp(host, trial) : measure(host, trial)
}
