import type { LabChannel } from '#engine/lab/lab'
import type { Gap } from '#engine/std/gap'
import { clusterTools } from '../format/first-words'
import { callsIn, opensShell } from '../format/needs'
import type { WorkshopCommand } from '../format/workshop'

/** Returns why each of a page's commands won't work on the user's computer, where that is known. */
export async function foreseeRefusals(
  lab: LabChannel,
  commands: readonly WorkshopCommand[],
): Promise<ReadonlyMap<WorkshopCommand, string>> {
  const refusals = [...(await foreseeGaps(lab, commands))].flatMap(([command, gaps]) => {
    const gap = gaps.find(({ handling }) => handling === 'refused')
    return gap ? [[command, gap.notice] as const] : []
  })
  return new Map(refusals)
}

/**
 * Returns the gaps that the words of a page's commands show, without running them. A command may
 * have placeholders. One without gaps is left out.
 */
export async function foreseeGaps(
  lab: LabChannel,
  commands: readonly WorkshopCommand[],
): Promise<ReadonlyMap<WorkshopCommand, readonly Gap[]>> {
  const all = commands.map(({ text }) => text).join('\n')
  const defined = [
    ...all.matchAll(/\b(?:alias|function) ([\w-]+)|^([\w-]+) ?\(\)|\bapt(?:-get)? (.*)/gm),
  ]
  const ownNames = new Set(defined.flatMap((match) => match.slice(1).join('').split(' ')))
  let isRemote = false
  const calls = commands.flatMap((command) => {
    const found = callsIn(command.text)
    // A pod or a node has other programs.
    if (/^(exit|logout)\b/.test(command.text) || clusterTools.has(found[0]?.[0] ?? ''))
      isRemote = false
    const local = isRemote ? [] : found.filter(([name = '']) => !ownNames.has(name))
    isRemote ||= opensShell(command.text)
    return local.map((words) => ({ command, words }))
  })
  const found = await lab.inspect({ kind: 'support', calls: calls.map(({ words }) => words) })
  const gaps = found?.kind === 'support' ? found.gaps : []
  const byCommand = new Map<WorkshopCommand, readonly Gap[]>()
  for (const [index, { command }] of calls.entries()) {
    const gap = gaps[index]
    if (gap) byCommand.set(command, [...(byCommand.get(command) ?? []), gap])
  }
  return byCommand
}
