import { manifestOf } from '#engine/import-export/manifests/manifest-of'
import { validateInput } from '#engine/lab/runs/input-checks'
import type { RestoreProblem, RestoreReport, RunOutcome } from '#engine/lab/runs/outcome'
import { hasBooted, type RestoreTarget, type RunHistory, type RunInput } from '#engine/lab/runs/run'
import { seconds } from '#engine/sim/time'
import type { Player } from '../player'
import { bootTimeout } from '../timeouts'
import { AdaptedReplay } from './adapted-replay'
import type { CatchUp } from './catch-up'
import { repairFiles } from './repair-files'
import { repairFaults, repairFleet } from './repair-machines'
import { repairObjects } from './repair-objects'

/**
 * Brings a new cluster to the end state of a stored run whose inputs can't be replayed exactly.
 * Plays the inputs at their times, or later if the cluster isn't ready for them, with generated
 * names mapped. Then repairs the differences from the stored outcome. Every step is journaled like
 * any other input.
 */
export async function restore(
  player: Player,
  past: RunHistory,
  target: RestoreTarget,
): Promise<RestoreReport> {
  const { cluster } = player
  const chosen = target.objects.filter(({ metadata }) => !metadata.generateName)
  const replay = new AdaptedReplay(
    player,
    chosen.map(({ metadata }) => metadata.name),
  )
  const { catchUp, names, translator } = replay
  const { inputs, refused: rejected } = validate(past.inputs)

  await player.runFor(bootTimeout, () => cluster.ready() && cluster.hasAddOns())
  if (!hasBooted(past)) player.play({ command: { type: 'speed', speed: 0 } })
  await replay.play({ inputs, time: past.time, state: target.state })
  await catchUp.wait(target.state?.pending ?? { objects: Number.POSITIVE_INFINITY, commands: 0 })

  const outcome = translator.translate(withoutIntactFiles(target, player))
  const failedBefore = new Set(outcome.state?.failed)
  const age = outcome.state ? {} : { mayBeOld: true as const }
  const failed = [...cluster.actions.failures]
    .filter(([what]) => !failedBefore.has(what))
    .map(([what, why]) => ({ what, why, ...age }))
  const missing = await repair(player, outcome, catchUp)
  return { problems: [...missing, ...rejected, ...failed], renamed: names.renamed }
}

/**
 * Removes from the restore target the files that the replay reproduced byte for byte. Replacing
 * generated names in those files would only introduce differences.
 */
function withoutIntactFiles(target: RestoreTarget, { cluster }: Player): RestoreTarget {
  if (!target.state) return target
  const files = target.state.files.filter(({ path, content }) => {
    return content === undefined || content !== cluster.readHomeFile(path)
  })
  return { ...target, state: { ...target.state, files } }
}

/**
 * Splits stored inputs into those that this version can read, and a problem for each of the others.
 */
function validate(all: readonly RunInput[]) {
  const inputs: RunInput[] = []
  const rejected: RestoreProblem[] = []
  for (const [index, input] of all.entries()) {
    const error = validateInput(input, 'input')
    if (error === undefined) {
      inputs.push(input)
    } else {
      const what = `UntimedInput ${index + 1}, after ${Math.round(input.at / seconds(1))} s`
      // Strip the list of known commands from the validation error, because it would clutter the
      // restore report.
      rejected.push({ what, why: error.replace(/^input: |; known: .*/g, '') })
    }
  }
  return { inputs, refused: rejected }
}

/**
 * Brings the replayed cluster's machines, objects, files and injected faults to their stored end
 * state. Faults come last, because they may keep the cluster from working.
 */
async function repair(
  player: Player,
  { objects, state }: RunOutcome,
  catchUp: CatchUp,
): Promise<readonly RestoreProblem[]> {
  // Version 1 of the run file format stored complete objects, so strip the fields that controllers
  // wrote.
  if (!state) return repairObjects(player, { objects: objects.map(manifestOf) })
  repairFleet(player, state.machines)
  await catchUp.wait(state.pending)
  const problems = await repairObjects(player, { objects, state })
  await catchUp.wait(state.pending)
  problems.push(...(await repairFiles(player, state)))
  return [...problems, ...(await repairFaults(player, state.machines))]
}
