import type { Task } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import type { Process } from '../../process'
import { baseName, joinPath } from './paths'

interface Target {
  readonly from: string
  readonly to: string
}

/**
 * Pairs each source operand of `cp`, `mv` or `install` with its destination. Returns a usage
 * message if an operand is missing, or an exit code after printing an error if the destination
 * should be a directory and is not.
 */
export function* resolveTargets(
  process: Process,
  options: Options,
): Task<readonly Target[] | string | number> {
  const { files, style } = process
  const operands = [...options.operands]
  const directory = options.value('t')
  if (operands.length === 0) return 'missing file operand'
  if (directory === undefined && operands.length === 1) {
    return `missing destination file operand after '${operands[0]}'`
  }
  const to = directory ?? (operands.pop() as string)
  const intoDirectory = operands.map((from) => ({ from, to: joinPath(to, baseName(from)) }))
  const target = files.stat(to)
  const isDirectory = target.ok && target.value.type === 'folder'
  if (directory === undefined && operands.length === 1) {
    const [from = ''] = operands
    if (options.has('T')) return [{ from, to }]
    if (style === 'busybox' && !target.ok && target.error === 'ENOTDIR') {
      yield* process.reportError(`can't stat '${to}': Path has non-directory component`)
      return 1
    }
    const source = files.stat(from)
    const isDirectoryOntoExisting = source.ok && source.value.type === 'folder' && target.ok
    return isDirectory || (style === 'busybox' && isDirectoryOntoExisting)
      ? intoDirectory
      : [{ from, to }]
  }
  if (isDirectory || style === 'busybox') return intoDirectory
  const reason = target.ok ? 'Not a directory' : errorText(target.error)
  yield* process.reportError(`target '${to}': ${reason}`)
  return 1
}
