import type { ProcessSubstitutionPart } from 'unbash'
import { pipeStreams } from './descriptors'
import { fork } from './fork'
import type { Shell } from './shell'

/** The first file descriptor that bash uses for process substitution. Further ones count down. */
const highestDescriptor = 63

/**
 * Starts the command of `<(command)` or `>(command)`, and returns the path of the pipe from or to
 * it.
 */
export function openProcessSubstitution(shell: Shell, part: ProcessSubstitutionPart): string {
  const { script, operator } = part
  const [from, to] = pipeStreams()
  const [shellEnd, childEnd] = operator === '<' ? [from, to] : [to, from]
  let number = highestDescriptor
  while (shell.descriptors.get(number)) number--
  childEnd.retain()
  const { source } = shell
  const run = (child: Shell) => child.withSource(source, () => child.run(script?.commands ?? []))
  fork(shell, run, { streams: [[operator === '<' ? 1 : 0, childEnd]] })
  shell.descriptors.set(number, shellEnd)
  childEnd.release()
  shell.substitutionDescriptors.push(number)
  return `/dev/fd/${number}`
}

/**
 * Closes the pipes of process substitutions, once the command that received their paths has
 * finished.
 */
export function closeProcessSubstitutions(shell: Shell): void {
  for (const number of shell.substitutionDescriptors) shell.descriptors.set(number, undefined)
  shell.substitutionDescriptors.length = 0
}
