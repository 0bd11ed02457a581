import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import type { Process } from '../../process'
import { baseName, joined } from './paths'

interface Target {
  readonly from: string
  readonly to: string
}

/**
 * Pairs each source operand of `cp`, `mv` or `install` with its destination. Returns a usage
 * message if an operand is missing, or an exit code after printing an error if the destination
 * should be a directory and is not.
 */
export function* targetsOf(
  process: Process,
  options: Options,
): Task<readonly Target[] | string | number> {
  const { files, style } = process
  const operands = [...options.operands]
  const folder = options.value('t')
  if (operands.length === 0) return 'missing file operand'
  if (folder === undefined && operands.length === 1) {
    return `missing destination file operand after '${operands[0]}'`
  }
  const to = folder ?? (operands.pop() as string)
  const into = operands.map((from) => ({ from, to: joined(to, baseName(from)) }))
  const target = files.stat(to)
  const isFolder = target.ok && target.value.type === 'folder'
  if (folder === undefined && operands.length === 1) {
    const [from = ''] = operands
    if (options.has('T')) return [{ from, to }]
    if (style === 'busybox' && !target.ok && target.error === 'ENOTDIR') {
      yield* process.reportError(`can't stat '${to}': Path has non-directory component`)
      return 1
    }
    const source = files.stat(from)
    const isForFolder = source.ok && source.value.type === 'folder' && target.ok
    return isFolder || (style === 'busybox' && isForFolder) ? into : [{ from, to }]
  }
  if (isFolder || style === 'busybox') return into
  const why = target.ok ? 'Not a directory' : errorText(target.error)
  yield* process.reportError(`target '${to}': ${why}`)
  return 1
}
