// Recognizes endless loops that only use CPU, such as `while true; do :; done`, so that the shell
// can stay busy without running them.
import type { ArithmeticFor, Command, CompoundList, While } from 'unbash'
import type { Shell } from './shell'

/** Matches a command substitution or a process substitution, but not an arithmetic expansion. */
const runsCommand = /\$\((?!\()|`|[<>]\(/
/** Matches a word that may change a variable. */
const assigns = /=|\+\+|--/
/** Matches an operand of `test` whose result depends on a variable or a file. */
const variesInTest = /[$`*?]|^-[a-zA-Z]$|^-(nt|ot|ef)$/

/**
 * Whether a loop that has completed an iteration will repeat it forever, with no effect that a
 * user or another process could observe.
 */
export function isBusyLoop(shell: Shell, loop: While | ArithmeticFor): boolean {
  if (shell.options.has('xtrace')) return false
  const hasEnd =
    loop.type === 'While' ? !everyCommand(shell, loop.clause, isConstant) : loop.test !== undefined
  if (hasEnd) return false
  // A trap, or the prompt after Ctrl+C, could show a variable that the loop counts up.
  const mayAssign = !shell.isInteractive && shell.traps.all.length === 0
  if (loop.type === 'ArithmeticFor' && loop.update && !mayAssign) return false
  return everyCommand(shell, loop.body, (command) => isSilent(command, mayAssign))
}

/** Whether a list has only simple commands that aren't functions, and all of them pass a test. */
function everyCommand(
  shell: Shell,
  { commands }: CompoundList,
  test: (command: Command) => boolean,
): boolean {
  return commands.every(
    ({ command, background }) =>
      !background &&
      command.type === 'Command' &&
      !shell.functions.has(command.name?.text ?? '') &&
      test(command),
  )
}

function isConstant({ name, prefix, args, redirects }: Command): boolean {
  return (
    /^(:|true|false|\[|test)$/.test(name?.text ?? '') &&
    prefix.length + redirects.length === 0 &&
    !args.some(({ text }) => variesInTest.test(text))
  )
}

function isSilent({ name, prefix, args, redirects }: Command, mayAssign: boolean): boolean {
  const words = [...prefix, ...args].flatMap((word) => ('text' in word ? word.text : []))
  if (words.some((text) => runsCommand.test(text) || (!mayAssign && assigns.test(text))))
    return false
  let discardsOutput = false
  for (const redirect of redirects) {
    if (redirect.type !== 'Redirect') return false
    const { descriptor, operator, target } = redirect
    const number = descriptor?.type === 'FileDescriptor' ? descriptor.value : 1
    if (number === 2 && operator === '>&') continue
    if (target?.text !== '/dev/null') return false
    discardsOutput ||= number === 1 && operator.includes('>')
  }
  return !name || /^(:|true|let)$/.test(name.text) || (name.text === 'echo' && discardsOutput)
}
