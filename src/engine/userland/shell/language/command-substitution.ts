import type { CommandExpansionPart, Script, Word } from 'unbash'
import { type Task, wait } from '../../../sim/task'
import { losslessTextOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import { pipeStreams } from './descriptors'
import { fork } from './fork'
import type { Shell } from './shell'
import { ShellSource } from './source'

/** The most output that a command substitution may capture. */
const bytesMax = 16 << 20

/** Runs a command substitution, `$(…)`, and returns its output without trailing newlines. */
export function* substituteCommand(shell: Shell, { script }: CommandExpansionPart): Task<string> {
  if (!script || script.commands.length === 0) return ''
  const inputFile = shell.dialect === 'bash' ? fileIn(script) : undefined
  if (inputFile) return yield* contentOf(shell, inputFile)
  const [from, to] = pipeStreams()
  from.retain()
  to.retain()
  const source = script.source === undefined ? shell.source : new ShellSource(script.source)
  const run = (subshell: Shell) => {
    // Unlike the other shells, bash turns `set -e` off in a substitution.
    const { dialect, options } = subshell
    if (dialect === 'bash' && !options.has('inherit_errexit') && !options.has('posix'))
      options.delete('errexit')
    return subshell.withSource(source, () => subshell.run(script.commands))
  }
  const child = fork(shell, run, { streams: [[1, to]] })
  to.release()
  let bytes = ''
  for (;;) {
    const more = yield* from.read()
    if (more === '') break
    bytes += more
    if (bytes.length > bytesMax) {
      child.kill()
      throw shell.newError('tooLarge', '', 2)
    }
  }
  from.release()
  return finishSubstitution(shell, yield* wait(child.exited), bytes.replaceAll('\0', ''))
}

function finishSubstitution(shell: Shell, code: number, bytes: string): string {
  shell.substitutionStatus = code
  shell.status = code
  return losslessTextOf(bytes).replace(/\n+$/, '')
}

/** Bash's `$(< file)`, which reads the file without running a command. */
function* contentOf(shell: Shell, target: Word): Task<string> {
  const path = yield* shell.expandText(target)
  const content = shell.files.read(path)
  if (content.ok) return finishSubstitution(shell, 0, content.value)
  yield* shell.reportError(`${path}: ${errorText(content.error)}`)
  return finishSubstitution(shell, 1, '')
}

/** Returns the file name if a script consists only of `< file`, otherwise undefined. */
function fileIn({ commands }: Script): Word | undefined {
  const [only, second] = commands
  if (second || only?.command.type !== 'Command' || only.command.name) return undefined
  const { prefix, redirects } = only.command
  const [redirect] = redirects
  const isPlain = prefix.length === 1 && redirect?.type === 'Redirect' && redirect.operator === '<'
  return isPlain ? redirect.target : undefined
}
