// The `umask`, `ulimit` and `times` builtins.
import { ShellError } from '../control'
import type { Builtin } from './builtin'

interface Limit {
  readonly letter: string
  readonly value: string
  readonly ash?: string
  readonly dash?: string
  readonly bash: readonly [name: string, unit: string]
}

/**
 * The default resource limits of a container, with the label that each shell's `ulimit -a` prints.
 */
const limits: readonly Limit[] = [
  {
    letter: 'c',
    value: 'unlimited',
    ash: 'core file size (blocks)',
    dash: 'coredump(blocks)',
    bash: ['core file size', 'blocks, '],
  },
  {
    letter: 'd',
    value: 'unlimited',
    ash: 'data seg size (kb)',
    dash: 'data(kbytes)',
    bash: ['data seg size', 'kbytes, '],
  },
  {
    letter: 'f',
    value: 'unlimited',
    ash: 'file size (blocks)',
    dash: 'file(blocks)',
    bash: ['file size', 'blocks, '],
  },
  {
    letter: 'l',
    value: '8192',
    ash: 'max locked memory (kb)',
    dash: 'locked memory(kbytes)',
    bash: ['max locked memory', 'kbytes, '],
  },
  {
    letter: 'm',
    value: 'unlimited',
    ash: 'max memory size (kb)',
    dash: 'memory(kbytes)',
    bash: ['max memory size', 'kbytes, '],
  },
  { letter: 'n', value: '1048576', ash: 'open files', dash: 'nofiles', bash: ['open files', ''] },
  {
    letter: 's',
    value: '8192',
    ash: 'stack size (kb)',
    dash: 'stack(kbytes)',
    bash: ['stack size', 'kbytes, '],
  },
  {
    letter: 't',
    value: 'unlimited',
    ash: 'cpu time (seconds)',
    dash: 'time(seconds)',
    bash: ['cpu time', 'seconds, '],
  },
  {
    letter: 'u',
    value: '1024',
    ash: 'max user processes',
    dash: 'process',
    bash: ['max user processes', ''],
  },
  {
    letter: 'v',
    value: 'unlimited',
    ash: 'virtual memory (kb)',
    dash: 'vmemory(kbytes)',
    bash: ['virtual memory', 'kbytes, '],
  },
]

/** Formats the permissions that a umask allows in symbolic form, such as `u=rwx,g=rx,o=`. */
function formatSymbolicMask(mask: number): string {
  const permissions = (shift: number) => {
    const left = ~(mask >> shift) & 7
    return (left & 4 ? 'r' : '') + (left & 2 ? 'w' : '') + (left & 1 ? 'x' : '')
  }
  return `u=${permissions(6)},g=${permissions(3)},o=${permissions(0)}`
}

function parseMask(text: string, before: number): number | undefined {
  if (/^[0-7]+$/.test(text)) return Number.parseInt(text, 8) & 0o777
  let mask = before
  for (const clause of text.split(',')) {
    const [, who = '', sign, permissions = ''] = /^([ugoa]*)([-+=])([rwx]*)$/.exec(clause) ?? []
    if (!sign) return undefined
    const bits =
      (permissions.includes('r') ? 4 : 0) |
      (permissions.includes('w') ? 2 : 0) |
      (permissions.includes('x') ? 1 : 0)
    for (const [letter, shift] of [
      ['u', 6],
      ['g', 3],
      ['o', 0],
    ] as const) {
      if (who !== '' && !who.includes('a') && !who.includes(letter)) continue
      if (sign === '=') mask = (mask & ~(7 << shift)) | ((~bits & 7) << shift)
      else if (sign === '+') mask &= ~(bits << shift)
      else mask |= bits << shift
    }
  }
  return mask
}

export const limitBuiltins: { readonly [name: string]: Builtin } = {
  *umask(shell, process) {
    const { files } = shell
    const [, first, second] = process.args
    const operand = first === '-S' ? second : first
    if (operand === undefined) {
      const octal = files.umask.toString(8).padStart(4, '0')
      yield* process.print(`${first === '-S' ? formatSymbolicMask(files.umask) : octal}\n`)
      return 0
    }
    const mask = parseMask(operand, files.umask)
    if (mask !== undefined) {
      files.umask = mask
      return 0
    }
    if (shell.dialect === 'bash') {
      yield* shell.reportError(`\`${operand[0]}': invalid symbolic mode operator`, 'umask')
      return 1
    }
    const word = shell.dialect === 'ash' ? 'illegal' : 'Illegal'
    throw new ShellError(`${word} mode: ${operand}`, 2, false, 'umask')
  },

  *ulimit(shell, process) {
    const words = process.args.slice(1).filter((word) => word !== '-H' && word !== '-S')
    const [option = '-f', value] = words
    const { dialect } = shell
    if (option.includes('a')) {
      for (const { letter, value: defaultValue, ash, dash, bash } of limits) {
        const current = shell.limits.get(letter) ?? defaultValue
        if (dialect === 'ash') yield* process.print(`${ash?.padEnd(32)}(-${letter}) ${current}\n`)
        else if (dialect === 'dash') yield* process.print(`${dash?.padEnd(20)} ${current}\n`)
        else {
          const unit = `(${bash[1]}-${letter})`
          yield* process.print(`${bash[0].padEnd(40 - unit.length)}${unit} ${current}\n`)
        }
      }
      return 0
    }
    const letter = option.startsWith('-') ? (option.at(-1) as string) : 'f'
    const limit = limits.find((candidate) => candidate.letter === letter)
    if (!limit) {
      yield* shell.reportError(
        `${dialect === 'bash' ? `-${letter}: invalid` : 'Illegal'} option${dialect === 'bash' ? '' : ` -${letter}`}`,
        'ulimit',
      )
      return 2
    }
    const next = option.startsWith('-') ? value : option
    if (next === undefined) yield* process.print(`${shell.limits.get(letter) ?? limit.value}\n`)
    else shell.limits.set(letter, next)
    return 0
  },

  *times(shell, process) {
    const digits = { ash: 3, dash: 6, bash: 3 }[shell.dialect]
    const time = (micros: number) => {
      const minutes = Math.floor(micros / 60_000_000)
      return `${minutes}m${((micros - minutes * 60_000_000) / 1_000_000).toFixed(digits)}s`
    }
    const cpuTime = process.computer.processes.find(process.pid)?.cpuTime ?? 0
    yield* process.print(`${time(cpuTime)} ${time(0)}\n${time(0)} ${time(0)}\n`)
    return 0
  },
}
