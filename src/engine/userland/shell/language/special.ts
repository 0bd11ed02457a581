import { seconds } from '../../../sim/time'
import { ignoredGap } from '../../../std/gap'
import type { Shell } from './shell'

/**
 * Returns a parameter that the shell maintains itself, such as `$?`, `$1` or `$RANDOM`. Undefined
 * for any other name.
 */
export function specialParameter(shell: Shell, name: string): string | undefined {
  if (/^\d+$/.test(name)) {
    return name === '0' ? shell.name : shell.parameters[Number(name) - 1]
  }
  const value = specialParameters[name]?.(shell)
  if (value !== undefined || shell.dialect === 'dash') return value
  const variable = shell.variables.find(name)
  return variable ? undefined : dynamicVariables[name]?.(shell)
}

type Read = (shell: Shell) => string | undefined

const specialParameters: { readonly [name: string]: Read } = {
  '#': (shell) => String(shell.parameters.length),
  '?': (shell) => String(shell.status),
  $: (shell) => String(shell.mainPid),
  '!': (shell) => (shell.lastBackground === undefined ? undefined : String(shell.lastBackground)),
  '-': flags,
}

const commandVariableGap = ignoredGap(
  'field',
  '$BASH_COMMAND',
  "Kubarium doesn't simulate $BASH_COMMAND, so it is empty",
)

/** Variables whose values the shell computes, unless a variable of the same name has been set. */
const dynamicVariables: { readonly [name: string]: Read } = {
  LINENO: (shell) => String(shell.line),
  RANDOM: (shell) => String(shell.process.computer.random(32_768)),
  SECONDS: (shell) =>
    String(Math.floor((shell.process.computer.now() - shell.startedAt) / seconds(1))),
  BASHPID: bashOnly((shell) => String(shell.process.pid)),
  EPOCHSECONDS: bashOnly((shell) => String(Math.floor(shell.process.computer.now() / seconds(1)))),
  FUNCNAME: bashOnly((shell) => shell.callers[0]),
  BASH_SOURCE: bashOnly((shell) => specialArray(shell, 'BASH_SOURCE')?.[0]),
  BASH_VERSINFO: bashOnly(() => '5'),
  OSTYPE: bashOnly(() => 'linux-gnu'),
  BASH_COMMAND: bashOnly(({ process }) => process.computer.recordGap(commandVariableGap) && ''),
  BASH_SUBSHELL: bashOnly((shell) => (shell.isSubshell ? '1' : '0')),
}

function bashOnly(read: Read): Read {
  return (shell) => (shell.dialect === 'bash' ? read(shell) : undefined)
}

/**
 * Returns an array that bash maintains itself, such as PIPESTATUS. Undefined for any other name.
 */
export function specialArray(shell: Shell, name: string): readonly string[] | undefined {
  if (shell.dialect !== 'bash') return undefined
  if (name === 'PIPESTATUS') return shell.pipeStatus
  if (name === 'FUNCNAME') return shell.callers
  if (name === 'BASH_VERSINFO') return ['5', '2', '15', '1', 'release']
  if (name !== 'BASH_SOURCE') return undefined
  const script = shell.mode === 'file' ? [shell.name] : []
  return shell.source.path === undefined ? script : [shell.source.path, ...script]
}

/** The long names of shell options, by option letter. */
export const optionLetters: { readonly [letter: string]: string } = {
  a: 'allexport',
  b: 'notify',
  C: 'noclobber',
  e: 'errexit',
  f: 'noglob',
  H: 'histexpand',
  m: 'monitor',
  n: 'noexec',
  u: 'nounset',
  v: 'verbose',
  x: 'xtrace',
}

/** The order in which each shell lists the option letters in `$-`. */
const flagOrder = { ash: 'ubaCvxsnmifec', dash: 'ubaCvxsnmife', bash: 'abefhimnuvxBCHsc' }

function flags(shell: Shell): string {
  return [...flagOrder[shell.dialect]]
    .filter((letter) => {
      if (letter === 'h' || letter === 'B') return true
      return shell.options.has(optionLetters[letter] ?? `-${letter}`)
    })
    .join('')
}
