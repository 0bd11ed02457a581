// `sysctl`, in the variants of busybox and procps.

import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { dropInPaths, parseAssignment, settingLines } from '../../../linux/configuration'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { forEachOperand } from './each-operand'

const rules: OptionRules = {
  short: 'neqwpaA',
  gnu: {
    short: 'Nbr:',
    long: { all: 'a', values: 'n', ignore: 'e', quiet: 'q', write: 'w', load: 'p', system: '' },
  },
  ignored: 'N b r',
  redundant: 'w',
  usage: '[-enq] { -a | -p [FILE]... | [-w] [KEY[=VALUE]]... }',
}
const defaultFile = '/etc/sysctl.conf'
const sysctlRoot = '/proc/sys'

export function* sysctl(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files } = process
  const { operands } = options
  const apply = (line: string) => applyLine(process, options, line)
  if (options.has('system') || options.has('p')) {
    const isSystem = options.has('system')
    const named = operands.length > 0 ? operands : [defaultFile]
    const all = [...dropInPaths(files, 'sysctl.d'), defaultFile].filter((path) =>
      files.exists(path),
    )
    const lines: string[] = []
    const code = yield* forEachOperand(process, isSystem ? all : named, function* (path) {
      const opened = files.open(path, 'read')
      if (!opened.ok) return `cannot open "${path}": ${errorText(opened.error)}`
      if (isSystem && !options.has('q')) yield* process.print(`* Applying ${path} ...\n`)
      for (const line of settingLines(files, path)) lines.push(line)
      return undefined
    })
    return (yield* forEachOperand(process, lines, apply)) || code
  }
  const names =
    options.has('a') || options.has('A') ? listParameters(process, sysctlRoot) : operands
  if (names.length === 0) return yield* reportUsageError(process, rules)
  return yield* forEachOperand(process, names, apply)
}

/** Prints or sets a parameter, or prints a directory of them. Returns an error, or undefined. */
function* applyLine(process: Process, options: Options, line: string): Task<string | undefined> {
  const { files } = process
  const isGnu = process.style === 'gnu'
  const { path, value, isOptional } = parseAssignment(line)
  const key = path.replaceAll('/', '.')
  const fullPath = `${sysctlRoot}/${path}`
  if (path.includes('..') || !files.exists(fullPath)) {
    if (options.has('e') || isOptional) return isGnu ? undefined : ''
    const gnuMessage = `cannot stat ${fullPath}: No such file or directory`
    return isGnu ? gnuMessage : `error: '${path}' is an unknown key`
  }
  if (value !== undefined) {
    const written = files.write(fullPath, `${value}\n`)
    const action = isGnu ? `setting key "${key}"` : `error setting key '${path}'`
    if (!written.ok) return `${action}: ${errorText(written.error)}`
    if (options.has('q')) return undefined
  }
  const read = files.read(fullPath)
  if (read.ok) yield* process.print(options.has('n') ? read.value : `${key} = ${read.value}`)
  for (const name of listParameters(process, fullPath)) yield* applyLine(process, options, name)
  return undefined
}

/**
 * Lists all kernel parameters under a directory, as paths relative to `/proc/sys`, such as
 * `vm/swappiness`.
 */
function listParameters({ files }: Process, directory: string): readonly string[] {
  const names = files.list(directory)
  return (names.ok ? names.value : []).flatMap((name) => {
    const path = `${directory}/${name}`
    const found = files.stat(path)
    if (found.ok && found.value.type === 'folder') return listParameters({ files } as Process, path)
    return path.slice(sysctlRoot.length + 1)
  })
}
