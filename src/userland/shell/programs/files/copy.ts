import { type Task, wait } from '../../../../sim/task'
import type { Errno } from '../../../files/errno'
import type { FileNode } from '../../../files/node'
import type { Process } from '../../process'
import { confirm } from './confirm'
import { cannot } from './faults'
import { joined } from './paths'

export interface CopyOptions {
  readonly isRecursive?: boolean
  /** Whether symlinks are copied as symlinks (`cp -P`). Otherwise their targets are copied. */
  readonly keepsLinks?: boolean
  /** Whether the copy keeps the source's owner, mode and modification time (`cp -p`). */
  readonly isExact?: boolean
  readonly isForced?: boolean
  readonly isNew?: boolean
  readonly isNewer?: boolean
  readonly asks?: boolean
  readonly isVerbose?: boolean
  /**
   * Creates symlinks (`cp -s`) or hard links (`cp -l`) instead of copies. Undefined means a normal
   * copy.
   */
  readonly as?: 'link' | 'hard link' | undefined
}

/**
 * Copies files and directories for `cp`, `mv` and `install`, and prints any errors to standard
 * error.
 */
export class Copying {
  readonly #process: Process
  readonly #options: CopyOptions
  readonly #isGnu: boolean
  /**
   * The resolved path of the current top-level source, used to detect copying a directory into
   * itself.
   */
  #origin = ''

  constructor(process: Process, options: CopyOptions) {
    this.#process = process
    this.#options = options
    this.#isGnu = process.style === 'gnu'
  }

  /** Copies a file or a directory tree. Returns false if any part of it could not be copied. */
  *copy(from: string, to: string, isTop = true): Task<boolean> {
    const process = this.#process
    const { files } = process
    const options = this.#options
    const source = files.stat(from, !options.keepsLinks)
    if (!source.ok) return !(yield* cannot(process, 'stat', from, source.error))
    const node = source.value
    const target = files.stat(to, !options.keepsLinks)
    if (!target.ok && target.error !== 'ENOENT' && !to.endsWith('/')) {
      return !(yield* cannot(process, 'stat', to, target.error))
    }
    if (isTop) this.#origin = pathOf(process, from)
    const before = target.ok ? target.value : undefined
    if (before === node && (node.type !== 'folder' || !this.#isGnu)) {
      yield* process.reportError(`'${from}' and '${to}' are the same file`)
      return false
    }
    if (node.type === 'folder' && !options.isRecursive) {
      const hint = this.#isGnu ? '-r not specified; ' : ''
      yield* process.reportError(`${hint}omitting directory '${from}'`)
      return false
    }
    if (before && node.type !== 'folder') {
      if (options.isNew) return true
      if (options.isNewer && before.modified >= node.modified) return true
      if (before.type === 'folder') {
        const text = this.#isGnu
          ? `cannot overwrite directory '${to}' with non-directory`
          : `'${to}' is a directory`
        yield* process.reportError(text)
        return false
      }
      if (options.asks && !(yield* confirm(process, `overwrite '${to}'?`))) return true
    }
    const isDone =
      node.type === 'folder'
        ? yield* this.#copyFolder(from, to, before)
        : yield* this.#copyFile(node, from, to)
    if (isDone && options.isExact) this.#keepFacts(node, to)
    return isDone
  }

  *#copyFolder(from: string, to: string, before: FileNode | undefined): Task<boolean> {
    const process = this.#process
    const { files } = process
    if (`${pathOf(process, to)}/`.startsWith(`${this.#origin}/`)) {
      const text = this.#isGnu
        ? `cannot copy a directory, '${from}', into itself, '${to}'`
        : `recursion detected, omitting directory '${to}'`
      yield* process.reportError(text)
      return false
    }
    if (before && before.type !== 'folder') {
      const text = this.#isGnu
        ? `cannot overwrite non-directory '${to}' with directory '${from}'`
        : `target '${to}' is not a directory`
      yield* process.reportError(text)
      return false
    }
    const made = before ? undefined : files.makeDirectory(to)
    if (made && !made.ok) return !(yield* cannot(process, 'create directory', to, made.error))
    if (this.#isGnu && made) yield* this.#tell(from, to)
    const names = files.list(from)
    if (!names.ok) {
      const what = this.#isGnu ? 'access' : 'open'
      return !(yield* cannot(process, what, from, names.error))
    }
    let isFine = true
    for (const name of names.value) {
      if (!(yield* this.copy(joined(from, name), joined(to, name), false))) isFine = false
    }
    if (!this.#isGnu) yield* this.#tell(from, to)
    if (made) files.changeMode(to, this.#modeOf(from))
    return isFine
  }

  *#copyFile(node: FileNode, from: string, to: string): Task<boolean> {
    const process = this.#process
    const fault = yield* this.#write(node, from, to)
    if (fault) {
      const isSource = fault.at === from
      const what = isSource
        ? this.#isGnu
          ? 'open'
          : 'open'
        : this.#isGnu
          ? 'create regular file'
          : 'create'
      if (isSource && this.#isGnu) {
        yield* process.reportError(`cannot open '${from}' for reading: Permission denied`)
      } else if (fault.error === 'ELOOP') {
        yield* process.reportError(`not writing through dangling symlink '${to}'`)
      } else if (fault.error === 'ENOSPC') {
        const text = this.#isGnu ? `error writing '${to}'` : 'write error'
        yield* process.reportError(`${text}: No space left on device`)
      } else yield* cannot(process, what, fault.at, fault.error)
      return false
    }
    yield* this.#tell(from, to)
    return true
  }

  *#write(
    node: FileNode,
    from: string,
    to: string,
  ): Task<{ at: string; error: Errno } | undefined> {
    const { files } = this.#process
    const { as, isForced } = this.#options
    if (as || node.type === 'link') {
      if (isForced || node.type === 'link') files.remove(to)
      const target = node.type === 'link' ? node.target : from
      const made = as === 'hard link' ? files.makeHardLink(from, to) : files.makeSymlink(target, to)
      return made.ok ? undefined : { at: to, error: made.error }
    }
    const content = files.read(from)
    if (!content.ok) return { at: from, error: content.error }
    const rest = this.#process.busy(1 + (content.value.length >> 6))
    if (rest) yield* wait(rest)
    if (to.endsWith('/') && !files.exists(to)) {
      return { at: to, error: this.#isGnu ? 'ENOTDIR' : 'EISDIR' }
    }
    if (this.#isGnu && files.stat(to, false).ok && !files.exists(to)) {
      return { at: to, error: 'ELOOP' }
    }
    const mode = node.mode & 0o777 & ~0o022
    let written = files.write(to, content.value, mode)
    if (!written.ok && written.error === 'EACCES' && isForced && files.remove(to).ok) {
      written = files.write(to, content.value, mode)
    }
    return written.ok ? undefined : { at: to, error: written.error }
  }

  #keepFacts(node: FileNode, to: string): void {
    const { files } = this.#process
    const isLink = node.type === 'link'
    files.changeOwner(to, node.uid, node.gid, !isLink)
    if (!isLink) files.changeMode(to, node.mode)
    if (!isLink || this.#isGnu) files.touch(to, node.modified, !isLink)
  }

  #modeOf(from: string): number {
    const found = this.#process.files.stat(from)
    return found.ok ? found.value.mode & ~0o022 : 0o755
  }

  *#tell(from: string, to: string): Task<void> {
    if (this.#options.isVerbose) yield* this.#process.print(`'${from}' -> '${to}'\n`)
  }
}

/**
 * Returns a path with its symlinks resolved. The last component need not exist. Returns the path
 * unchanged if it cannot be resolved.
 */
export function pathOf({ files }: Process, path: string): string {
  const found = files.find(path)
  return found.ok ? found.value.path : path
}
