// Runs the scripts of a scenario's page. All run in bash, whatever their first line names.
import type { LineOutcome } from '#engine/lab/inspections/lines'
import type { LabChannel } from '#engine/lab/lab'
import type { GapEntry } from '#engine/sim/gap-record'
import { guessVariable } from '#engine/std/gap'
import { readTextOrNone } from '../format/files'
import type { Workshop } from '../format/workshop'
import { shellWord } from './install'
import { excerptOf, lineMinutesMax, runLine, type StartedLine, startLine } from './lines'

export interface ScriptResult {
  readonly verdict: 'passed' | 'failed' | 'not-simulated'
  /** The end of the script's output, or what isn't simulated. */
  readonly detail: string
  /** Undefined for a result that was stored. */
  readonly outcome?: LineOutcome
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
): Promise<StartedLine> =>
  startLine(lab, { session: `workshop-script-${key}`, line, guesses: true })

/** Killercoda types this script, so its variables stay. One that could end the shell gets its own. */
export function foregroundLine(workshop: Workshop, path: string): string {
  const mayExit = /\bexit\b|\bset +-\w*[eux]/.test(readTextOrNone(workshop, path))
  return `${guessVariable}=1 ${mayExit ? 'bash' : 'source'} ${shellWord(workshop, path)}`
}

/** Runs a step's `verify`. One whose result rests on a gap neither passes nor fails. */
export async function verify(
  lab: LabChannel,
  workshop: Workshop,
  path: string,
): Promise<ScriptResult> {
  const outcome = await runLine(lab, scriptLine(workshop, path))
  const { code, gaps, output } = outcome
  const gap = gaps.find((one) => spoilsCheck(one, code === 0))
  if (gap) return { verdict: 'not-simulated', detail: gap.notice, outcome }
  const endless = `${path} didn't end within ${lineMinutesMax} minutes of the cluster's time, so it was stopped.`
  return {
    verdict: code === 0 ? 'passed' : 'failed',
    detail: code === undefined ? endless : excerptOf(output),
    outcome,
  }
}

/** A failure also means nothing after a lost download, a test for a missing program, or a stand-in's response. */
function spoilsCheck({ handling, kind, name, pod, image }: GapEntry, hasPassed: boolean): boolean {
  if (handling === 'refused') return kind !== 'download' || !hasPassed
  return !hasPassed && handling === 'guessed' && kind === 'program' && (!pod || name === image)
}
