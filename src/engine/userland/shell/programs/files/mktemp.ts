// `mktemp`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { joinPath } from './paths'

const rules: OptionRules = {
  short: 'dqtup:',
  gnu: { long: { directory: 'd', quiet: 'q', 'dry-run': 'u', tmpdir: '::', suffix: ':' } },
  operandsMax: 1,
  usage: '[-dt] [-p DIR] [TEMPLATE]',
}

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'

export function* mktemp(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, computer, variables, style } = process
  const isGnu = style === 'gnu'
  const [operand] = options.operands
  const template = operand ?? (isGnu ? 'tmp.XXXXXXXXXX' : 'tmp.XXXXXX')
  const isInTempDirectory =
    operand === undefined || options.has('t') || options.has('p') || options.has('tmpdir')
  const defaultDirectory = variables.get('TMPDIR') || '/tmp'
  const directory = options.value('p') ?? options.value('tmpdir') ?? defaultDirectory
  const fullTemplate = isInTempDirectory ? joinPath(directory, template) : template
  const suffix = options.value('suffix') ?? /[^X]*$/.exec(isGnu ? fullTemplate : '')?.[0] ?? ''
  const stem = options.has('suffix')
    ? fullTemplate
    : fullTemplate.slice(0, fullTemplate.length - suffix.length)
  const placeholderCount = /X*$/.exec(stem)?.[0].length ?? 0
  if (placeholderCount < (isGnu ? 3 : 6)) {
    const text = isGnu ? `too few X's in template '${template}'` : '(null): Invalid argument'
    if (!options.has('q')) yield* process.reportError(text)
    return 1
  }
  const random = Array.from(
    { length: placeholderCount },
    () => alphabet[computer.random(alphabet.length)],
  )
  const path = stem.slice(0, -placeholderCount) + random.join('') + suffix
  if (!options.has('u')) {
    const isDirectory = options.has('d')
    const created = isDirectory ? files.makeDirectory(path, 0o700) : files.write(path, '', 0o600)
    if (!created.ok) {
      const gnuMessage = `failed to create ${isDirectory ? 'directory' : 'file'} via template '${fullTemplate}'`
      const message = isGnu ? gnuMessage : '(null)'
      if (!options.has('q')) yield* process.reportError(`${message}: ${errorText(created.error)}`)
      return 1
    }
  }
  yield* process.print(`${path}\n`)
  return 0
}
