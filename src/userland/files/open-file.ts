import type { Micros } from '../../sim/time'
import type { Bytes } from './bytes'
import { done, type FileResult, fail } from './errno'
import type { FileNode } from './node'
import type { FileTree } from './tree'

/** A JavaScript text can be little longer. */
const sizeMax = 2 ** 29 - 2 ** 20

/** A file that a process has open: it stays the same file when its name goes or leads elsewhere. */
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

  /** `''` at the end. */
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
    const at = this.#appends ? content.length : this.#position
    const gap = at > content.length ? '\0'.repeat(at - content.length) : ''
    if (at + bytes.length > sizeMax) return fail('EFBIG')
    const grown = Math.max(0, at + bytes.length - content.length)
    if (!this.#tree.grow(grown)) return fail('ENOSPC')
    // What is added at the end is joined without a copy of all before.
    node.content =
      at >= content.length
        ? content + gap + bytes
        : content.slice(0, at) + bytes + content.slice(at + bytes.length)
    node.modified = this.#now()
    this.#position = at + bytes.length
    return done
  }

  get size(): number {
    return this.node.type === 'file' ? this.node.content.length : 0
  }

  /** Cuts it off, or fills it up with zeros. */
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

  /** Where the next bytes are read or written. */
  seek(position: number): void {
    this.#position = position
    this.#appends = false
  }

  /** All that is written goes to the end, wherever that is by then. */
  toEnd(): void {
    this.#appends = true
  }
}
