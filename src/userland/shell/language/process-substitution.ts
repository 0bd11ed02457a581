import type { ProcessSubstitutionPart } from 'unbash'
import { pipeStreams } from './descriptors'
import { fork } from './fork'
import type { Shell } from './shell'

/** The first number that bash gives to such a pipe. */
const lastNumber = 63

/** `<(command)` and `>(command)`: the path of a pipe from or to the command. */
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

/** The command that was given them is over. */
export function closeProcesses(shell: Shell): void {
  for (const number of shell.substituted) shell.descriptors.set(number, undefined)
  shell.substituted.length = 0
}
