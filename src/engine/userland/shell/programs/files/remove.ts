import { type Task, wait } from '../../../../sim/task'
import type { Process } from '../../process'
import { confirm } from './confirm'
import { joinPath } from './paths'
import { reportCannot } from './report-errors'

interface RemoveOptions {
  readonly isRecursive?: boolean
  readonly isForced?: boolean
  readonly isInteractive?: boolean
  readonly isVerbose?: boolean
  /** Whether an empty directory is removed even without recursion (`rm -d`). */
  readonly removesEmptyDirectories?: boolean
}

/** Removes a file or a directory tree, as `rm` does. Returns false after printing an error. */
export function* removeAll(process: Process, path: string, options: RemoveOptions): Task<boolean> {
  const pause = process.busy()
  if (pause) yield* wait(pause)
  const { files, style } = process
  const isGnu = style === 'gnu'
  const found = files.stat(path.replace(/(?<=.)\/+$/, ''), false)
  if (!found.ok) {
    if (options.isForced && (found.error === 'ENOENT' || found.error === 'ENOTDIR')) return true
    return !(yield* reportCannot(process, 'remove', path, found.error))
  }
  const isDirectory = found.value.type === 'folder'
  if (isDirectory && !options.isRecursive && !options.removesEmptyDirectories) {
    const text = isGnu ? `cannot remove '${path}': Is a directory` : `'${path}' is a directory`
    yield* process.reportError(text)
    return false
  }
  if (isDirectory && options.isRecursive) {
    if (options.isInteractive && !(yield* confirm(process, `descend into directory '${path}'?`)))
      return true
    const names = files.list(path)
    if (!names.ok)
      return !(yield* reportCannot(process, isGnu ? 'remove' : 'open', path, names.error))
    let succeeded = true
    for (const name of names.value) {
      if (!(yield* removeAll(process, joinPath(path, name), options))) succeeded = false
    }
    if (!succeeded) return false
  }
  const kind = isDirectory
    ? 'directory'
    : found.value.type === 'link'
      ? 'symbolic link'
      : 'regular file'
  const action = isGnu || isDirectory ? `remove ${kind}` : 'remove'
  if (options.isInteractive && !(yield* confirm(process, `${action} '${path}'?`))) return true
  const removed = files.remove(path)
  if (!removed.ok) return !(yield* reportCannot(process, 'remove', path, removed.error))
  if (options.isVerbose) {
    const message = isDirectory ? `removed directory${isGnu ? '' : ':'}` : 'removed'
    yield* process.print(`${message} '${path}'\n`)
  }
  return true
}
