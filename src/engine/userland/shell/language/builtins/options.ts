// The `set` and `shopt` builtins.
import { optionNames } from '../../../../api/machinery/not-simulated'
import type { Task } from '../../../../sim/task'
import { reportGap, reportUnsimulated, unknownGap } from '../../options'
import type { Process } from '../../process'
import { ShellError } from '../control'
import { quoteForShell } from '../quoting'
import type { Shell } from '../shell'
import { optionLetters } from '../special'
import type { Applet } from './applet'
import { type Builtin, parseBuiltinFlags } from './builtin'

/** The option names that `set -o` lists, in each shell's order. */
const names = {
  ash: 'errexit noglob ignoreeof monitor noexec xtrace verbose noclobber allexport notify nounset errtrace vi pipefail',
  dash: 'errexit noglob ignoreeof interactive monitor noexec stdin xtrace verbose vi emacs noclobber allexport notify nounset privileged nolog debug',
  bash: 'allexport braceexpand emacs errexit errtrace functrace hashall histexpand history ignoreeof interactive-comments keyword monitor noclobber noexec noglob nolog notify nounset onecmd physical pipefail posix privileged verbose vi xtrace',
} as const

const alwaysOn = ['braceexpand', 'hashall', 'interactive-comments']

/** The options of `set` and `shopt` that have no effect. */
const unsimulated = optionNames(`dotglob functrace globstar ignoreeof keyword lastpipe
  nocaseglob nocasematch noexec onecmd physical posix verbose vi`)

/** Prints the notice for the unsimulated options that are on, except for those in `before`. */
export function reportShellOptions(
  shell: Shell,
  process: Process,
  before: ReadonlySet<string> = new Set(),
): Task<void> {
  const added = unsimulated.filter((name) => shell.options.has(name) && !before.has(name))
  return reportUnsimulated(process, added, 'shell option')
}

function isKnown(shell: Shell, name: string): boolean {
  return names[shell.dialect].split(' ').includes(name)
}

/**
 * Applies leading options such as `-eu -o pipefail` and returns the remaining arguments. For an
 * unknown option, returns that option as a string instead.
 */
export function setOptions(shell: Shell, words: readonly string[]): readonly string[] | string {
  const rest = [...words]
  while (/^[-+]./.test(rest[0] ?? '')) {
    const word = rest.shift() as string
    if (word === '--') return rest
    const isOn = word.startsWith('-')
    for (const letter of word.slice(1)) {
      const name =
        letter === 'o' ? rest.shift() : letter === 'E' ? 'errtrace' : optionLetters[letter]
      if (letter === 'o' && name === undefined) return rest
      if (name === undefined || (letter === 'H' && !isKnown(shell, name)))
        return `${word[0]}${letter}`
      if (letter === 'o' && !isKnown(shell, name)) return `${word[0]}o ${name}`
      if (isOn) shell.options.add(name)
      else shell.options.delete(name)
    }
  }
  return rest
}

function* list(shell: Shell, process: Applet, asCommands: boolean): Task<number> {
  const width = shell.dialect === 'bash' ? 15 : 16
  if (shell.dialect === 'dash' && !asCommands) yield* process.print('Current option settings\n')
  for (const name of names[shell.dialect].split(' ')) {
    const isOn = shell.options.has(name) || alwaysOn.includes(name)
    const gap = shell.dialect === 'bash' ? '\t' : ''
    const line = asCommands
      ? `set ${isOn ? '-' : '+'}o ${name}`
      : `${name.padEnd(width)}${gap}${isOn ? 'on' : 'off'}`
    yield* process.print(`${line}\n`)
  }
  return 0
}

const shellOptions = [
  'checkwinsize',
  'dotglob',
  'expand_aliases',
  'extglob',
  'globstar',
  'histappend',
  'inherit_errexit',
  'lastpipe',
  'nocaseglob',
  'nocasematch',
  'nullglob',
]

export const options: { readonly [name: string]: Builtin } = {
  *set(shell, process) {
    const words = process.args.slice(1)
    const { dialect } = shell
    if (words.length === 0) {
      for (const name of shell.variables.names()) {
        const text = shell.variables.text(name)
        if (text === undefined) continue
        yield* process.print(`${name}=${quoteForShell(dialect, text, dialect !== 'bash')}\n`)
      }
      return 0
    }
    if (words.length === 1 && /^[-+]o$/.test(words[0] as string)) {
      return yield* list(shell, process, words[0] === '+o')
    }
    const before = new Set(shell.options)
    const rest = setOptions(shell, words)
    yield* reportShellOptions(shell, process, before)
    if (typeof rest === 'string') {
      const name = / (.*)/.exec(rest)?.[1]
      if (dialect === 'bash') {
        yield* shell.reportError(
          name ? `${name}: invalid option name` : `${rest}: invalid option`,
          'set',
        )
        if (!name) yield* shell.printError(setUsage)
        return name ? 1 : 2
      }
      const text = `${dialect === 'ash' ? 'illegal' : 'Illegal'} option ${rest}`
      if (dialect === 'dash' || !name) throw new ShellError(text, 2, false, 'set')
      yield* shell.reportError(text, 'set')
      return 1
    }
    if (rest.length > 0 || words.includes('--')) shell.parameters = rest
    return 0
  },

  *shopt(shell, process) {
    const { letters, operands: requested } = parseBuiltinFlags(process.args.slice(1))
    const known = letters.has('o') ? names.bash.split(' ') : shellOptions
    const before = new Set(shell.options)
    let code = 0
    for (const name of requested.length > 0 ? requested : known) {
      if (!known.includes(name)) {
        yield* shell.reportError(`${name}: invalid shell option name`, 'shopt')
        yield* reportGap(process, unknownGap('option', name))
        code = 1
      } else if (letters.has('s')) shell.options.add(name)
      else if (letters.has('u')) shell.options.delete(name)
      else {
        const isOn = shell.options.has(name)
        if (!letters.has('q')) yield* process.print(`${name.padEnd(15)}\t${isOn ? 'on' : 'off'}\n`)
        if (!isOn && requested.length > 0) code = 1
      }
    }
    yield* reportShellOptions(shell, process, before)
    return code
  },
}

const setUsage = 'set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]\n'
