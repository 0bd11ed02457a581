import type { Instruction } from '../../../lab/commands/dockerfile'
import { expandVariables, splitFlags } from './words'

export interface BuildStagePlan {
  /** The name from `FROM … AS name`, in lower case. Undefined if it has none. */
  readonly name: string | undefined
  /** The image or the stage that FROM names. Empty if FROM is malformed. */
  readonly base: string
  readonly instructions: readonly Instruction[]
}

/** Splits the instructions from the first FROM on into stages. */
export function planStages(
  all: readonly Instruction[],
  globals: ReadonlyMap<string, string>,
): BuildStagePlan[] {
  const starts = all.flatMap(({ name }, at) => (name === 'FROM' ? at : []))
  return starts.map((start, index) => {
    const instructions = all.slice(start, starts[index + 1])
    const { rest } = splitFlags(instructions[0]?.text ?? '')
    const [, base = '', name] = /^(\S+)(?:\s+as\s+(\S+))?$/i.exec(rest) ?? []
    return { name: name?.toLowerCase(), base: expandVariables(base, globals), instructions }
  })
}

/** Finds a stage by its name or its number. */
export const findStage = (
  stages: readonly BuildStagePlan[],
  name: string,
): BuildStagePlan | undefined =>
  stages.find((stage, index) => stage.name === name.toLowerCase() || `${index}` === name)

/** Returns the target and the stages that it needs, in their order. BuildKit skips the others. */
export function neededStages(
  stages: readonly BuildStagePlan[],
  target: BuildStagePlan,
): BuildStagePlan[] {
  const needed = new Set([target])
  for (const stage of needed) {
    const flags = stage.instructions.flatMap(({ text }) => splitFlags(text).all)
    const sources = flags.map((flag) => /\bfrom=([^,]+)/.exec(flag.join('='))?.[1] ?? '')
    const earlier = stages.slice(0, stages.indexOf(stage))
    for (const name of [stage.base, ...sources]) needed.add(findStage(earlier, name) ?? stage)
  }
  return stages.filter((stage) => needed.has(stage))
}
