import type { Micros } from '../../sim/time'
import type { Bytes } from './bytes'
import { done, type FileResult, fail } from './errno'
import type { FileNode } from './node'
import type { FileTree } from './tree'

/** The largest file size, just below the maximum length of a JavaScript string. */
const sizeMax = 2 ** 29 - 2 ** 20

/**
 * An open file with its position. It keeps referring to the same file if the path is removed or
 * replaced.
 */
export class OpenFile {
  readonly node: FileNode
  readonly #tree: FileTree
  readonly #now: () => Micros
  #position = 0
  #appends = false

  constructor(node: FileNode, tree: FileTree, now: () => Micros) {
    this.node = node
    this.#tree = tree
    this.#now = now
  }

  /** Reads up to `max` bytes from the current position. Returns `''` at end of file. */
  read(max: number): Bytes {
    const { node } = this
    if (node.type === 'device') return node.device.read(max)
    if (node.type !== 'file') return ''
    const part = node.content.slice(this.#position, this.#position + max)
    this.#position += part.length
    return part
  }

  write(bytes: Bytes): FileResult {
    const { node } = this
    if (node.type === 'device' && node.device.isFull) return fail('ENOSPC')
    if (node.type === 'device') node.device.write(bytes)
    if (node.type !== 'file' || bytes === '') return done
    const { content } = node
    const index = this.#appends ? content.length : this.#position
    const gap = index > content.length ? '\0'.repeat(index - content.length) : ''
    if (index + bytes.length > sizeMax) return fail('EFBIG')
    const grown = Math.max(0, index + bytes.length - content.length)
    if (!this.#tree.grow(grown)) return fail('ENOSPC')
    // An append uses plain concatenation, which does not copy the existing content.
    node.content =
      index >= content.length
        ? content + gap + bytes
        : content.slice(0, index) + bytes + content.slice(index + bytes.length)
    node.modified = this.#now()
    this.#position = index + bytes.length
    return done
  }

  get size(): number {
    return this.node.type === 'file' ? this.node.content.length : 0
  }

  /** Sets the file's size, by cutting off the content or padding it with zeros. */
  truncate(size = 0): FileResult {
    const { node } = this
    if (node.type !== 'file') return done
    const { content } = node
    if (size > sizeMax) return fail('EFBIG')
    if (!this.#tree.grow(size - content.length)) return fail('ENOSPC')
    const missing = Math.max(0, size - content.length)
    node.content = content.slice(0, size) + '\0'.repeat(missing)
    node.modified = this.#now()
    return done
  }

  /** Sets the position of the next read or write, and leaves append mode. */
  seek(position: number): void {
    this.#position = position
    this.#appends = false
  }

  /** Switches to append mode (`O_APPEND`): every write goes to the current end of the file. */
  enableAppend(): void {
    this.#appends = true
  }
}
