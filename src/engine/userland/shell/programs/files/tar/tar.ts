// `tar`, in the variants of busybox and GNU tar. It creates, lists and extracts archives.
import type { Task } from '../../../../../sim/task'
import { type OptionRules, parseOptions } from '../../../options'
import type { Process } from '../../../process'
import { createArchive } from './tar-create'
import { extractArchive } from './tar-extract'

const rules: OptionRules = {
  short: 'cxtruzjJaf:vC:X:T:mpokOhPSkw',
  long: {
    exclude: ':',
    'strip-components': ':',
    'numeric-owner': '',
    overwrite: '',
    totals: '',
    'no-recursion': '',
    'to-command': ':',
    'exclude-from': 'X',
    'files-from': 'T',
    file: 'f',

    create: 'c',
    extract: 'x',
    list: 't',
    gzip: 'z',
    verbose: 'v',
    directory: 'C',
    touch: 'm',
    'same-permissions': 'p',
    'preserve-permissions': 'p',
    dereference: 'h',
    'to-stdout': 'O',
    'no-same-owner': 'o',
    'same-owner': '',
    'absolute-names': 'P',
    'keep-old-files': 'k',
  },
  gnu: {
    long: {
      get: 'x',
      append: 'r',
      'no-same-permissions': '',
      owner: ':',
      group: ':',
      mtime: ':',

      warning: ':',
      wildcards: '',
      anchored: '',
      'no-overwrite-dir': '',
      transform: ':',
      sort: ':',
      format: ':',
      'exclude-vcs': '',
      'one-file-system': '',
      'auto-compress': 'a',
    },
  },
  ignored: `j J a w totals to-command owner group mtime wildcards anchored no-overwrite-dir
    transform sort format exclude-vcs one-file-system`,
  redundant: 'S overwrite same-owner warning',
  usage: 'c|x|t [-ZzJjahmvokO] [-f TARFILE] [-C DIR] [FILE]...',
  usageExitCodes: { gnu: 2 },
}

export function* tar(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules, expandOldStyleOptions(process.args.slice(1)))
  if (typeof options === 'number') return options
  const operation = options.last('c', 'x', 't', 'r', 'u')
  if (operation === 'c') {
    if (options.operands.length > 0 || options.has('T'))
      return yield* createArchive(process, options)
    const isGnu = process.style === 'gnu'
    return yield* reportTarUsageError(
      process,
      isGnu ? 'Cowardly refusing to create an empty archive' : undefined,
    )
  }
  if (operation === 'x' || operation === 't')
    return yield* extractArchive(process, options, operation === 't')
  const text = "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options"
  return yield* reportTarUsageError(process, text)
}

/**
 * Prints a usage error and returns the exit code. Unlike other GNU programs, GNU tar suggests
 * `--usage` as well as `--help`.
 */
function* reportTarUsageError(process: Process, text: string | undefined): Task<number> {
  if (process.style === 'gnu') {
    yield* process.reportError(text ?? '')
    const name = process.args[0]
    yield* process.errors.write(`Try '${name} --help' or '${name} --usage' for more information.\n`)
    return 2
  }
  if (text === undefined) {
    yield* process.reportError('empty archive')
    return 1
  }
  yield* parseOptions(process, rules, ['--help'])
  return 1
}

/**
 * Converts tar's old option style, as in `tar xvf all.tar`, to dashed options. Letters that take a
 * value consume the following arguments in order.
 */
function expandOldStyleOptions(args: readonly string[]): readonly string[] {
  const [letters = '', ...rest] = args
  if (letters === '' || letters.startsWith('-')) return args
  const expanded = [...letters].flatMap((letter) =>
    'fCXTbI'.includes(letter) ? [`-${letter}`, rest.shift() ?? ''] : [`-${letter}`],
  )
  return [...expanded, ...rest]
}
