import type { RunOutcome } from '#engine/lab/runs/outcome'
import { isSpeed, type RunHistory, type UntimedInput } from '#engine/lab/runs/run'
import { isPlainObject } from '#engine/std/plain-object'
import type { Player } from '../player'
import { CatchUp, nothingPending } from './catch-up'
import { Counterparts } from './counterparts'
import { drawnValuesOf } from './drawn-values'
import { joinTypedNames } from './keystrokes'
import { isDownload } from './stored-downloads'
import { InputTranslator } from './translate'

/**
 * Plays inputs that can't be replayed exactly: at their times, or later if the cluster isn't ready
 * for them, and with the original cluster's names mapped to their counterparts.
 */
export class AdaptedReplay {
  readonly names: Counterparts
  readonly translator: InputTranslator
  readonly catchUp: CatchUp
  readonly #player: Player

  /** `fixedNames` mean the same in both clusters, and are never mapped. */
  constructor(player: Player, fixedNames: readonly string[]) {
    const objects = () => player.cluster.objects()
    this.#player = player
    this.names = new Counterparts(objects, fixedNames)
    this.translator = new InputTranslator(objects, this.names, player.cluster.spec)
    this.catchUp = new CatchUp(player)
  }

  /** `before` is awaited when an input is due, and may run the clock. */
  async play(
    history: RunHistory & Pick<RunOutcome, 'state'>,
    before?: (action: UntimedInput) => unknown,
  ): Promise<void> {
    const player = this.#player
    const { sim } = player.cluster
    const inputs = joinTypedNames(history.inputs.filter((input) => !isDownload(input)))
    const lastMention = lastMentions(inputs.map(({ drawn: _, ...input }) => input))
    /** How far the replay lags behind the recorded times of the inputs. */
    let delay = 0
    for (const [index, { at, pending, drawn, ...stored }] of inputs.entries()) {
      // The simulation handles an input one microsecond after it is submitted, so submit it that
      // much earlier. A speed change is not a simulation event and applies immediately.
      const due = at + delay - (isSpeed(stored) ? 0 : 1)
      if (due > sim.now || sim.modules.isWaiting) await player.runFor(Math.max(0, due - sim.now))
      await before?.(stored)
      await this.catchUp.wait(pending ?? nothingPending, stored)
      delay += sim.now - due
      if (drawn) this.names.match(drawn, drawnValuesOf(player.cluster))
      const input = translate(stored, this.translator, (machine) => lastMention(machine) >= index)
      player.play(history.state?.failsUnsimulated ? input : withGuesses(input))
    }
    await player.runFor(Math.max(0, history.time + delay - sim.now))
  }
}

/**
 * Makes an input's commands succeed if their programs aren't simulated, as they did up to version
 * 1.4. The journal keeps the mark, so that later replays do the same.
 */
function withGuesses(input: UntimedInput): UntimedInput {
  if ('open' in input) return { ...input, open: { ...input.open, guesses: true } }
  if (!('command' in input) || input.command.type !== 'typeLine') return input
  return { ...input, command: { ...input.command, guesses: true } }
}

/** Returns a function that finds the index of the last input that mentions a machine, or -1. */
function lastMentions(inputs: readonly UntimedInput[]): (machine: string) => number {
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
  action: UntimedInput,
  translator: InputTranslator,
  isMentionedLater: (machine: string) => boolean,
): UntimedInput {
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
