// `ln`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { baseName, joined } from './paths'

const rules: OptionRules = {
  short: 'sfnbtvTS:',
  gnu: {
    short: 'ri',
    long: {
      symbolic: 's',
      force: 'f',
      'no-dereference': 'n',
      verbose: 'v',
      'no-target-directory': 'T',
      relative: 'r',
    },
  },
  usage: '[-sfnbtv] [-S SUF] TARGET... LINK|DIR',
}

export function* ln(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const operands = [...options.operands]
  if (operands.length === 0) return yield* reportUsageError(process, rules, 'missing file operand')
  const { files, style } = process
  const isGnu = style === 'gnu'
  const to = operands.length > 1 ? (operands.pop() as string) : '.'
  const stays = options.has('n') || options.has('T')
  const place = files.stat(to, !stays)
  const isFolder = place.ok && place.value.type === 'folder' && !options.has('T')
  if (operands.length > 1 && !isFolder) {
    const why = isGnu ? (place.ok ? 'Not a directory' : errorText(place.error)) : 'File exists'
    yield* process.reportError(isGnu ? `target '${to}': ${why}` : `${to}: ${why}`)
    return 1
  }
  let code = 0
  for (const target of operands) {
    const name = !isFolder ? to : to === '.' ? baseName(target) : joined(to, baseName(target))
    const isSoft = options.has('s')
    const source = isSoft ? undefined : files.stat(target, false)
    let why: string | undefined
    if (source && !source.ok) {
      why = `${isGnu ? `failed to access '${target}'` : target}: ${errorText(source.error)}`
    } else if (isGnu && source?.ok && source.value.type === 'folder') {
      why = `${target}: hard link not allowed for directory`
    } else {
      if (options.has('f')) files.remove(name)
      const made = isSoft ? files.makeSymlink(target, name) : files.makeHardLink(target, name)
      const kind = isSoft ? 'symbolic' : 'hard'
      const arrow = isSoft ? '' : ` => '${target}'`
      const what = isGnu ? `failed to create ${kind} link '${name}'${arrow}` : name
      if (!made.ok) why = `${what}: ${errorText(made.error)}`
    }
    if (why !== undefined) {
      yield* process.reportError(why)
      code = 1
    } else if (options.has('v')) {
      yield* process.print(`'${name}' ${isSoft || !isGnu ? '->' : '=>'} '${target}'\n`)
    }
  }
  return code
}
