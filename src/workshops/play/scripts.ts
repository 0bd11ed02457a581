// Runs the scripts of a scenario's page. All run in bash, whatever their first line names.
import type { LabChannel } from '../../lab/lab'
import { readTextOrNone } from '../format/files'
import type { Workshop } from '../format/workshop'
import { shellWord } from './install'
import { excerptOf, lineMinutesMax, refusalOf, runLine, type StartedLine, startLine } from './lines'

export interface CheckResult {
  readonly verdict: 'passed' | 'failed' | 'not-simulated'
  /** The end of the script's output, or what isn't simulated. */
  readonly detail: string
}

export function scriptLine(workshop: Workshop, path: string): string {
  const isOtherLanguage = /^#!.*(python|node|ruby|perl)/.test(readTextOrNone(workshop, path))
  const directory =
    path === workshop.setup ? `cd ${shellWord(workshop, workshop.scenario ?? '')}; ` : ''
  return `${directory}TERM=xterm ${isOtherLanguage ? '' : 'bash '}${shellWord(workshop, path)}`
}

/** Its shell stays open, so that the jobs it has started go on. `key` is unique in the run. */
export const startScript = (
  lab: LabChannel,
  line: string,
  key: string | number,
): Promise<StartedLine> => startLine(lab, `workshop-script-${key}`, line)

/** Killercoda types this script, so its variables stay. One that could end the shell gets its own. */
export function foregroundLine(workshop: Workshop, path: string): string {
  const mayExit = /\bexit\b|\bset +-\w*[eux]/.test(readTextOrNone(workshop, path))
  return `${mayExit ? 'bash' : 'source'} ${shellWord(workshop, path)}`
}

/** Runs a step's `verify`. One that reaches something that isn't simulated neither passes nor fails. */
export async function verify(
  lab: LabChannel,
  workshop: Workshop,
  path: string,
): Promise<CheckResult> {
  const outcome = await runLine(lab, scriptLine(workshop, path))
  const { code, output } = outcome
  const gap = refusalOf(outcome)
  const missing =
    gap ?? (code === 0 ? undefined : await findRequiredGap(lab, readTextOrNone(workshop, path)))
  if (missing) return { verdict: 'not-simulated', detail: missing }
  const endless = `${path} didn't end within ${lineMinutesMax} minutes of the cluster's time, so it was stopped.`
  return {
    verdict: code === 0 ? 'passed' : 'failed',
    detail: code === undefined ? endless : excerptOf(output),
  }
}

/** A script that first tests for a program fails without ever calling it. */
async function findRequiredGap(lab: LabChannel, script: string): Promise<string | undefined> {
  const tests = script.matchAll(/(?:^ *|if |! )(?:command -v|which|type|hash) ([a-z][\w-]*)/gm)
  const found = await lab.inspect({ kind: 'support', calls: [...tests].map(([, name]) => [name!]) })
  return found?.kind === 'support' ? found.gaps.find(Boolean) : undefined
}
