// `mktemp`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { joined } from './paths'

const rules: OptionRules = {
  short: 'dqtup:',
  gnu: { long: { directory: 'd', quiet: 'q', 'dry-run': 'u', tmpdir: '::', suffix: ':' } },
  usage: '[-dt] [-p DIR] [TEMPLATE]',
}

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'

export function* mktemp(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, computer, variables, style } = process
  const isGnu = style === 'gnu'
  const [given] = options.operands
  const template = given ?? (isGnu ? 'tmp.XXXXXXXXXX' : 'tmp.XXXXXX')
  const isInTemporary =
    given === undefined || options.has('t') || options.has('p') || options.has('tmpdir')
  const usual = variables.get('TMPDIR') || '/tmp'
  const folder = options.value('p') ?? options.value('tmpdir') ?? usual
  const full = isInTemporary ? joined(folder, template) : template
  const suffix = options.value('suffix') ?? /[^X]*$/.exec(isGnu ? full : '')?.[0] ?? ''
  const head = options.has('suffix') ? full : full.slice(0, full.length - suffix.length)
  const marks = /X*$/.exec(head)?.[0].length ?? 0
  if (marks < (isGnu ? 3 : 6)) {
    const text = isGnu ? `too few X's in template '${template}'` : '(null): Invalid argument'
    if (!options.has('q')) yield* process.reportError(text)
    return 1
  }
  const random = Array.from({ length: marks }, () => letters[computer.random(letters.length)])
  const path = head.slice(0, -marks) + random.join('') + suffix
  if (!options.has('u')) {
    const isFolder = options.has('d')
    const made = isFolder ? files.makeDirectory(path, 0o700) : files.write(path, '', 0o600)
    if (!made.ok) {
      const what = `failed to create ${isFolder ? 'directory' : 'file'} via template '${full}'`
      const told = isGnu ? what : '(null)'
      if (!options.has('q')) yield* process.reportError(`${told}: ${errorText(made.error)}`)
      return 1
    }
  }
  yield* process.print(`${path}\n`)
  return 0
}
