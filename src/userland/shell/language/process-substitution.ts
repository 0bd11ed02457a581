import type { ProcessSubstitutionPart } from 'unbash'
import { pipeStreams } from './descriptors'
import { fork } from './fork'
import type { Shell } from './shell'

/** The first file descriptor that bash uses for process substitution. Further ones count down. */
const lastNumber = 63

/**
 * Starts the command of `<(command)` or `>(command)`, and returns the path of the pipe from or to
 * it.
 */
export function openProcess(shell: Shell, part: ProcessSubstitutionPart): string {
  const { script, operator } = part
  const [from, to] = pipeStreams()
  const [mine, its] = operator === '<' ? [from, to] : [to, from]
  let number = lastNumber
  while (shell.descriptors.get(number)) number--
  its.hold()
  const { source } = shell
  const run = (child: Shell) => child.within(source, () => child.run(script?.commands ?? []))
  fork(shell, run, { streams: [[operator === '<' ? 1 : 0, its]] })
  shell.descriptors.set(number, mine)
  its.release()
  shell.substituted.push(number)
  return `/dev/fd/${number}`
}

/**
 * Closes the pipes of process substitutions, once the command that received their paths has
 * finished.
 */
export function closeProcesses(shell: Shell): void {
  for (const number of shell.substituted) shell.descriptors.set(number, undefined)
  shell.substituted.length = 0
}
