import { optionEntries } from '../../../../api/machinery/not-simulated'
import type { Task } from '../../../../sim/task'
import { losslessTextOf } from '../../../../std/bytes'
import { reportUnsimulated } from '../../options'
import { dashEcho, echo } from '../../programs/shell/echo'
import { printfAs } from '../../programs/shell/printf'
import { testAs } from '../../programs/shell/test'
import type { Shell } from '../shell'
import type { Applet } from './applet'
import { type Builtin, failWith, parseBuiltinFlags } from './builtin'
import { directoryBuiltins } from './directories'
import { flow } from './flow'
import { getopts } from './getopts'
import { jobs } from './jobs'
import { kill } from './kill'
import { limitBuiltins } from './limits'
import { names } from './names'
import { options } from './options'
import { read } from './read'
import { completion, history } from './readline'
import { trap } from './trap'
import { variables } from './variables'

// biome-ignore lint/correctness/useYield: this builtin never waits
function* succeed() {
  return 0
}

// biome-ignore lint/correctness/useYield: this builtin never waits
function* fail() {
  return 1
}

const test: Builtin = (shell, process) =>
  testAs(process, shell.dialect, (name) => shell.isSet(name))

const builtins: { readonly [name: string]: Builtin } = {
  ...flow,
  ...directoryBuiltins,
  ...variables,
  ...options,
  ...read,
  ...getopts,
  ...jobs,
  ...kill,
  ...names,
  ...completion,
  ...limitBuiltins,
  ...trap,
  history,
  readarray: read.mapfile as Builtin,
  ':': succeed,
  true: succeed,
  false: fail,
  test,
  '[': test,
  echo: (shell, process) => (shell.dialect === 'dash' ? dashEcho(process) : echo(process)),

  *printf(shell, process) {
    const words = process.args.slice(1)
    if (shell.dialect === 'dash' && /^-[^-]/.test(words[0] ?? '')) {
      return yield* failWith(shell, process, ['badOption', (words[0] as string).slice(0, 2), 2])
    }
    if (shell.dialect === 'bash' && words.length === 0) {
      yield* shell.printError('printf: usage: printf [-v var] format [arguments]\n')
      return 2
    }
    const target = shell.dialect === 'bash' && words[0] === '-v' ? words[1] : undefined
    const args = target === undefined ? words : words.slice(2)
    const { bytes, code } = yield* printfAs(process, args, shell.dialect)
    if (target === undefined) yield* process.write(bytes)
    else shell.assign(target, undefined, losslessTextOf(bytes))
    return code
  },
}

const bashOnly = new Set([
  'builtin',
  'complete',
  'declare',
  'dirs',
  'disown',
  'history',
  'mapfile',
  'popd',
  'pushd',
  'readarray',
  'shopt',
  'typeset',
])
const missingInDash = new Set(['let', 'source'])

export function builtinNamed(shell: Shell, name: string): Builtin | undefined {
  if (!Object.hasOwn(builtins, name)) return undefined
  const isUnavailable =
    (shell.dialect !== 'bash' && bashOnly.has(name)) ||
    (shell.dialect === 'dash' && missingInDash.has(name))
  return isUnavailable ? undefined : builtins[name]
}

/** The option letters that these builtins of bash read, or whose effect already holds. */
const simulatedLetters = optionEntries(`declare=aAfFgilprux typeset=aAfFgilprux local=aAilrux
  export=fnp readonly=aAp unset=fv cd=LP hash=r type=pPt jobs=lp wait=fn`)

/** Prints the notice for the options that a builtin accepts without reading them. */
export function* reportBuiltinOptions(shell: Shell, process: Applet): Task<void> {
  const [name = '', ...words] = process.args
  const [simulated] = simulatedLetters.get(name) ?? []
  if (!simulated || shell.dialect !== 'bash') return
  const { letters } = parseBuiltinFlags(words)
  const ignored = [...letters].flatMap((letter) => (simulated.includes(letter) ? [] : `-${letter}`))
  yield* reportUnsimulated(process, ignored)
}

export const builtinNames = (shell: Shell): readonly string[] =>
  Object.keys(builtins).filter((name) => builtinNamed(shell, name))

/**
 * Whether a command is a POSIX special builtin, after which the assignments that precede it stay in
 * effect.
 */
export function isSpecialBuiltin(name: string): boolean {
  return special.has(name)
}

const special = new Set([
  'break',
  ':',
  '.',
  'continue',
  'eval',
  'exec',
  'exit',
  'export',
  'readonly',
  'return',
  'set',
  'shift',
  'times',
  'trap',
  'unset',
])
