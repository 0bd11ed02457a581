import { isPlainObject } from '../../../lab/checks'
import { validateInput } from '../../../lab/input-checks'
import type { Outcome, RestoreProblem, RestoreReport } from '../../../lab/outcome'
import {
  type Action,
  hasBooted,
  type Input,
  isSpeed,
  type RestoreTarget,
  type RunHistory,
} from '../../../lab/run'
import { seconds } from '../../../sim/time'
import { manifestOf } from '../../../transfer/manifests/manifest-of'
import type { Player } from '../player'
import { bootTimeout } from '../timeouts'
import { CatchUp, nothingPending } from './catch-up'
import { Counterparts } from './counterparts'
import { joinTypedNames } from './keystrokes'
import { repairFiles } from './repair-files'
import { repairFaults, repairFleet } from './repair-machines'
import { repairObjects } from './repair-objects'
import { isDownload } from './stored-downloads'
import { InputTranslator } from './translate'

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
  const objects = () => cluster.objects()
  const chosen = target.objects.filter(({ metadata }) => !metadata.generateName)
  const names = new Counterparts(
    objects,
    chosen.map(({ metadata }) => metadata.name),
  )
  const translator = new InputTranslator(objects, names, cluster.spec)
  const catchUp = new CatchUp(player)
  const { inputs, refused: rejected } = validate(past.inputs)

  await player.runFor(bootTimeout, () => cluster.ready() && cluster.hasAddOns())
  if (!hasBooted(past)) player.play({ command: { type: 'speed', speed: 0 } })
  await playInputs(player, { inputs: joinTypedNames(inputs), time: past.time }, catchUp, translator)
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
function validate(all: readonly Input[]) {
  const inputs: Input[] = []
  const rejected: RestoreProblem[] = []
  for (const [index, input] of all.entries()) {
    const error = validateInput(input, 'input')
    if (error === undefined) {
      if (!isDownload(input)) inputs.push(input)
    } else {
      const what = `Action ${index + 1}, after ${Math.round(input.at / seconds(1))} s`
      // Strip the list of known commands from the validation error, because it would clutter the
      // restore report.
      rejected.push({ what, why: error.replace(/^input: |; known: .*/g, '') })
    }
  }
  return { inputs, refused: rejected }
}

async function playInputs(
  player: Player,
  { inputs, time }: RunHistory,
  catchUp: CatchUp,
  translator: InputTranslator,
): Promise<void> {
  const { sim } = player.cluster
  const lastMention = lastMentions(inputs)
  /** How far the replay lags behind the recorded times of the inputs. */
  let delay = 0
  for (const [index, { at, pending, ...stored }] of inputs.entries()) {
    // The simulation handles an input one microsecond after it is submitted, so submit it that much
    // earlier. A speed change is not a simulation event and applies immediately.
    const due = at + delay - (isSpeed(stored) ? 0 : 1)
    if (due > sim.now) await player.runFor(due - sim.now)
    await catchUp.wait(pending ?? nothingPending, stored)
    delay += sim.now - due
    player.play(translate(stored, translator, (machine) => lastMention(machine) >= index))
  }
  await player.runFor(Math.max(0, time + delay - sim.now))
}

/** Returns a function that finds the index of the last input that mentions a machine, or -1. */
function lastMentions(inputs: readonly Input[]): (machine: string) => number {
  const indexes = new Map<string, number>()
  return (machine) => {
    const index =
      indexes.get(machine) ??
      inputs.findLastIndex((input) => JSON.stringify(input).includes(machine))
    indexes.set(machine, index)
    return index
  }
}

function translate(
  action: Action,
  translator: InputTranslator,
  isMentionedLater: (machine: string) => boolean,
): Action {
  if (!('request' in action) || !isPlainObject(action.request.body)) {
    return translator.translate(action, isMentionedLater)
  }
  // Drop the preconditions, which refer to the original cluster, and translate the body as one
  // manifest.
  const { preconditions: _, ...body } = action.request.body
  const serialized = { ...action.request, body: JSON.stringify(body) }
  const request = translator.translate(serialized, isMentionedLater)
  return { request: { ...request, body: JSON.parse(request.body) } }
}

/**
 * Brings the replayed cluster's machines, objects, files and injected faults to their stored end
 * state. Faults come last, because they may keep the cluster from working.
 */
async function repair(
  player: Player,
  { objects, state }: Outcome,
  catchUp: CatchUp,
): Promise<readonly RestoreProblem[]> {
  // Version 1 of the run file format stored complete objects, so strip the fields that controllers
  // wrote.
  if (!state) return repairObjects(player, { objects: objects.map(manifestOf) })
  repairFleet(player, state.machines)
  await catchUp.wait(state.pending)
  const problems = await repairObjects(player, { objects, state })
  await catchUp.wait(state.pending)
  problems.push(...(await repairFiles(player, state.files)))
  return [...problems, ...(await repairFaults(player, state.machines))]
}
