import { type Task, wait } from '../../../../sim/task'
import type { Process } from '../../process'
import { confirm } from './confirm'
import { cannot } from './faults'
import { joined } from './paths'

interface RemoveOptions {
  readonly isRecursive?: boolean
  readonly isForced?: boolean
  readonly asks?: boolean
  readonly isVerbose?: boolean
  /** Whether an empty directory is removed even without recursion (`rm -d`). */
  readonly takesFolders?: boolean
}

/** Removes a file or a directory tree, as `rm` does. Returns false after printing an error. */
export function* removeAll(process: Process, path: string, options: RemoveOptions): Task<boolean> {
  const rest = process.busy()
  if (rest) yield* wait(rest)
  const { files, style } = process
  const isGnu = style === 'gnu'
  const found = files.stat(path.replace(/(?<=.)\/+$/, ''), false)
  if (!found.ok) {
    if (options.isForced && (found.error === 'ENOENT' || found.error === 'ENOTDIR')) return true
    return !(yield* cannot(process, 'remove', path, found.error))
  }
  const isFolder = found.value.type === 'folder'
  if (isFolder && !options.isRecursive && !options.takesFolders) {
    const text = isGnu ? `cannot remove '${path}': Is a directory` : `'${path}' is a directory`
    yield* process.reportError(text)
    return false
  }
  if (isFolder && options.isRecursive) {
    if (options.asks && !(yield* confirm(process, `descend into directory '${path}'?`))) return true
    const names = files.list(path)
    if (!names.ok) return !(yield* cannot(process, isGnu ? 'remove' : 'open', path, names.error))
    let isFine = true
    for (const name of names.value) {
      if (!(yield* removeAll(process, joined(path, name), options))) isFine = false
    }
    if (!isFine) return false
  }
  const kind = isFolder
    ? 'directory'
    : found.value.type === 'link'
      ? 'symbolic link'
      : 'regular file'
  const what = isGnu || isFolder ? `remove ${kind}` : 'remove'
  if (options.asks && !(yield* confirm(process, `${what} '${path}'?`))) return true
  const removed = files.remove(path)
  if (!removed.ok) return !(yield* cannot(process, 'remove', path, removed.error))
  if (options.isVerbose) {
    const told = isFolder ? `removed directory${isGnu ? '' : ':'}` : 'removed'
    yield* process.print(`${told} '${path}'\n`)
  }
  return true
}
