import type { RecordedRun } from '#engine/lab/runs/run'
import { plainText } from '../format/plain-text'
import { replayAttempt } from '../play/replay-attempt'
import { originOf, playStart, specForStart } from '../play/start'
import { waitForStep } from '../play/step'
import { type Verifier, withEngine } from './verifier'

/**
 * Plays a run that earned `steps` in another revision on the verifier's `Start`, with its checks.
 * Returns a note for each of those steps that stays open.
 */
export async function recheck(
  run: RecordedRun,
  steps: readonly number[],
  verifier: Verifier,
): Promise<readonly string[]> {
  const { lesson } = verifier
  if (steps[0] === undefined) return []
  const { start } = originOf(lesson, steps[0])
  const engine = verifier.startEngine(specForStart(start, run.spec.seed))
  const statuses = await withEngine(engine, verifier, async (lab) => {
    if (await playStart(lab, start)) return undefined
    await replayAttempt(lab, lesson, run)
    await waitForStep(lab)
    return (await lab.state()).steps
    // The run is already verified, so a failure here only changes the note.
  }).catch(() => void verifier.signal?.throwIfAborted())
  return steps.flatMap((step) => {
    const status = statuses?.find((other) => other.step === step)
    if (!status) return `Step ${step + 1} couldn't be replayed with today's checks.`
    if (status.doneAt !== undefined) return []
    const open = lesson.steps[step]!.goals.filter((_, goal) => !status.goals[goal]?.holds)
    const goals = open.map(({ sentence }) => ` Not met: “${plainText(sentence)}”.`)
    return `Today's checks don't hold in step ${step + 1}.${goals.join('')}`
  })
}
