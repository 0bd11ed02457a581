import { type Task, wait } from '../../../../sim/task'
import type { Errno } from '../../../files/errno'
import type { FileNode } from '../../../files/node'
import { copyExtents } from '../../copy-extents'
import type { Process } from '../../process'
import { confirm } from './confirm'
import { joinPath } from './paths'
import { reportCannot } from './report-errors'

export interface FileCopyOptions {
  readonly isRecursive?: boolean
  /** Whether symlinks are copied as symlinks (`cp -P`). Otherwise their targets are copied. */
  readonly preservesSymlinks?: boolean
  /** Whether the copy keeps the source's owner, mode and modification time (`cp -p`). */
  readonly preservesAttributes?: boolean
  readonly isForced?: boolean
  readonly skipsExisting?: boolean
  readonly onlyIfNewer?: boolean
  readonly isInteractive?: boolean
  readonly isVerbose?: boolean
  /**
   * Creates symlinks (`cp -s`) or hard links (`cp -l`) instead of copies. Undefined means a normal
   * copy.
   */
  readonly linkType?: 'link' | 'hard link' | undefined
}

/**
 * Copies files and directories for `cp`, `mv` and `install`, and prints any errors to standard
 * error.
 */
export class FileCopier {
  readonly #process: Process
  readonly #options: FileCopyOptions
  readonly #isGnu: boolean
  /**
   * The resolved path of the current top-level source, used to detect copying a directory into
   * itself.
   */
  #sourceRoot = ''

  constructor(process: Process, options: FileCopyOptions) {
    this.#process = process
    this.#options = options
    this.#isGnu = process.style === 'gnu'
  }

  /** Copies a file or a directory tree. Returns false if any part of it could not be copied. */
  *copy(from: string, to: string, isOperand = true): Task<boolean> {
    const process = this.#process
    const { files } = process
    const options = this.#options
    const source = files.stat(from, !options.preservesSymlinks)
    if (!source.ok) return !(yield* reportCannot(process, 'stat', from, source.error))
    const node = source.value
    const target = files.stat(to, !options.preservesSymlinks)
    if (!target.ok && target.error !== 'ENOENT' && !to.endsWith('/')) {
      return !(yield* reportCannot(process, 'stat', to, target.error))
    }
    if (isOperand) this.#sourceRoot = resolvedPathOf(process, from)
    const existing = target.ok ? target.value : undefined
    if (existing === node && (node.type !== 'folder' || !this.#isGnu)) {
      yield* process.reportError(`'${from}' and '${to}' are the same file`)
      return false
    }
    if (node.type === 'folder' && !options.isRecursive) {
      const hint = this.#isGnu ? '-r not specified; ' : ''
      yield* process.reportError(`${hint}omitting directory '${from}'`)
      return false
    }
    if (existing && node.type !== 'folder') {
      if (options.skipsExisting) return true
      if (options.onlyIfNewer && existing.modified >= node.modified) return true
      if (existing.type === 'folder') {
        const text = this.#isGnu
          ? `cannot overwrite directory '${to}' with non-directory`
          : `'${to}' is a directory`
        yield* process.reportError(text)
        return false
      }
      if (options.isInteractive && !(yield* confirm(process, `overwrite '${to}'?`))) return true
    }
    const isCopied =
      node.type === 'folder'
        ? yield* this.#copyDirectory(from, to, existing)
        : yield* this.#copyFile(node, from, to)
    if (isCopied && options.preservesAttributes) this.#copyAttributes(node, to)
    return isCopied
  }

  *#copyDirectory(from: string, to: string, existing: FileNode | undefined): Task<boolean> {
    const process = this.#process
    const { files } = process
    if (`${resolvedPathOf(process, to)}/`.startsWith(`${this.#sourceRoot}/`)) {
      const text = this.#isGnu
        ? `cannot copy a directory, '${from}', into itself, '${to}'`
        : `recursion detected, omitting directory '${to}'`
      yield* process.reportError(text)
      return false
    }
    if (existing && existing.type !== 'folder') {
      const text = this.#isGnu
        ? `cannot overwrite non-directory '${to}' with directory '${from}'`
        : `target '${to}' is not a directory`
      yield* process.reportError(text)
      return false
    }
    const created = existing ? undefined : files.makeDirectory(to)
    if (created && !created.ok)
      return !(yield* reportCannot(process, 'create directory', to, created.error))
    if (this.#isGnu && created) yield* this.#printVerbose(from, to)
    const names = files.list(from)
    if (!names.ok) {
      const action = this.#isGnu ? 'access' : 'open'
      return !(yield* reportCannot(process, action, from, names.error))
    }
    let succeeded = true
    for (const name of names.value) {
      if (!(yield* this.copy(joinPath(from, name), joinPath(to, name), false))) succeeded = false
    }
    if (!this.#isGnu) yield* this.#printVerbose(from, to)
    if (created) files.changeMode(to, this.#modeOf(from))
    return succeeded
  }

  *#copyFile(node: FileNode, from: string, to: string): Task<boolean> {
    const process = this.#process
    const failure = yield* this.#write(node, from, to)
    if (failure) {
      const isSource = failure.at === from
      const action = isSource ? 'open' : this.#isGnu ? 'create regular file' : 'create'
      if (isSource && this.#isGnu) {
        yield* process.reportError(`cannot open '${from}' for reading: Permission denied`)
      } else if (failure.error === 'ELOOP') {
        yield* process.reportError(`not writing through dangling symlink '${to}'`)
      } else if (failure.error === 'ENOSPC') {
        const text = this.#isGnu ? `error writing '${to}'` : 'write error'
        yield* process.reportError(`${text}: No space left on device`)
      } else yield* reportCannot(process, action, failure.at, failure.error)
      return false
    }
    yield* this.#printVerbose(from, to)
    return true
  }

  *#write(
    node: FileNode,
    from: string,
    to: string,
  ): Task<{ at: string; error: Errno } | undefined> {
    const { files } = this.#process
    const { linkType, isForced } = this.#options
    if (linkType || node.type === 'link') {
      if (isForced || node.type === 'link') files.remove(to)
      const target = node.type === 'link' ? node.target : from
      const created =
        linkType === 'hard link' ? files.makeHardLink(from, to) : files.makeSymlink(target, to)
      return created.ok ? undefined : { at: to, error: created.error }
    }
    const mode = node.mode & 0o777 & ~0o022
    if (node.type === 'file' && node.extents) return yield* this.#writeLarge(from, to, mode)
    const content = files.read(from)
    if (!content.ok) return { at: from, error: content.error }
    const pause = this.#process.busy(1 + (content.value.length >> 6))
    if (pause) yield* wait(pause)
    if (to.endsWith('/') && !files.exists(to)) {
      return { at: to, error: this.#isGnu ? 'ENOTDIR' : 'EISDIR' }
    }
    if (this.#isGnu && files.stat(to, false).ok && !files.exists(to)) {
      return { at: to, error: 'ELOOP' }
    }
    let written = files.write(to, content.value, mode)
    if (!written.ok && written.error === 'EACCES' && isForced && files.remove(to).ok) {
      written = files.write(to, content.value, mode)
    }
    return written.ok ? undefined : { at: to, error: written.error }
  }

  *#writeLarge(
    from: string,
    to: string,
    mode: number,
  ): Task<{ at: string; error: Errno } | undefined> {
    const { files } = this.#process
    const source = files.open(from, 'read')
    if (!source.ok) return { at: from, error: source.error }
    const target = files.open(to, 'write', mode)
    if (!target.ok) return { at: to, error: target.error }
    const request = { from: source.value, to: target.value, keepsHoles: this.#isGnu }
    const error = (yield* copyExtents(this.#process, request))?.error
    return error && { at: to, error }
  }

  #copyAttributes(node: FileNode, to: string): void {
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

  *#printVerbose(from: string, to: string): Task<void> {
    if (this.#options.isVerbose) yield* this.#process.print(`'${from}' -> '${to}'\n`)
  }
}

/**
 * Returns a path with its symlinks resolved. The last component need not exist. Returns the path
 * unchanged if it cannot be resolved.
 */
export function resolvedPathOf({ files }: Process, path: string): string {
  const found = files.find(path)
  return found.ok ? found.value.path : path
}
