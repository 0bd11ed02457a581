import type { Micros } from '../../sim/time'
import type { Bytes } from '../../std/bytes'
import { done, type FileResult, fail } from './errno'
import {
  allocate,
  contentOf,
  dataExtent,
  extentsOf,
  type FileUsage,
  fileSize,
  fileUsage,
  overwrite,
  setExtents,
  sliceExtents,
  usageOf,
} from './extents'
import type { Extent, FileNode, RegularFile } from './node'
import { isBlockDevice } from './node'
import type { Mount } from './walk'

/** The largest file size, as on ext4. */
const sizeMax = 2 ** 44
/** A file of at most this size keeps all its bytes in `content`, even zeros. */
export const inlineBytesMax = 65_536
/** The most extents of a file. It bounds the cost of a write. */
const extentsMax = 4_096

/**
 * An open file with its position. It keeps referring to the same file if the path is removed or
 * replaced.
 */
export class OpenFile {
  readonly node: FileNode
  readonly #mount: Mount
  readonly #now: () => Micros
  #position = 0
  #appends = false

  constructor(node: FileNode, mount: Mount, now: () => Micros) {
    this.node = node
    this.#mount = mount
    this.#now = now
  }

  get size(): number {
    return this.node.type === 'file' ? fileSize(this.node) : 0
  }

  /** The free space of the file's file system, in bytes. */
  get availableBytes(): number {
    if (isBlockDevice(this.node)) return Math.max(0, this.size - this.#position)
    return this.#mount.tree.availableBytes
  }

  /** Reads up to `max` bytes from the current position. Returns `''` at end of file. */
  read(max: number): Bytes {
    const { node } = this
    if (node.type === 'device') return node.device.read(max)
    if (node.type !== 'file' || this.#mount.device?.hasFailed) return ''
    const end = this.#position + max
    const part = node.extents
      ? sliceExtents(extentsOf(node), this.#position, end).map(contentOf).join('')
      : node.content.slice(this.#position, end)
    this.#position += part.length
    return part
  }

  /** Reads a regular file's next extent, of up to `max` bytes. Undefined at end of file. */
  readExtent(max: number): Extent | undefined {
    const { node } = this
    if (node.type !== 'file' || this.#mount.device?.hasFailed) return undefined
    const [extent] = sliceExtents(extentsOf(node), this.#position, this.#position + max)
    this.#position += extent?.length ?? 0
    return extent
  }

  write(bytes: Bytes): FileResult {
    const { node } = this
    if (node.type === 'device' && node.device.isFull) return fail('ENOSPC')
    if (node.type === 'device') node.device.write(bytes)
    return bytes === '' ? done : this.writeExtent(dataExtent(bytes))
  }

  /** Writes an extent to a regular file, without generating its bytes. */
  writeExtent(extent: Extent): FileResult {
    const store = this.node.type === 'file' && this.node.store
    if (store) return extent.kind === 'data' ? store(extent.bytes) : fail('EINVAL')
    const position = this.#appends ? this.size : this.#position
    const end = position + extent.length
    const result = this.#change(end, (file) => overwrite(extentsOf(file), position, extent))
    if (result.ok) this.#position = end
    return result
  }

  /** Sets the file's size, by cutting off the content or adding a hole. */
  truncate(size = 0): FileResult {
    if (isBlockDevice(this.node)) return done
    const end: Extent = { kind: 'hole', length: 0 }
    // Emptying a file doesn't read its content.
    const kept = (file: RegularFile) => (size === 0 ? [] : sliceExtents(extentsOf(file), 0, size))
    return this.#change(size, (file) => overwrite(kept(file), size, end))
  }

  /** Reserves disk space for a range of the file, like `fallocate(2)`. */
  allocate(offset: number, length: number): FileResult {
    const end = offset + length
    return this.#change(end, (file) => allocate(extentsOf(file), offset, end))
  }

  /** Replaces a regular file's extents, if the result fits. `end` is the last position written. */
  #change(end: number, change: (file: RegularFile) => readonly Extent[]): FileResult {
    const { node } = this
    if (node.type !== 'file') return done
    const { device } = this.#mount
    if (device?.hasFailed) return fail('EIO')
    if (node.blockNumbers && end > this.size) return fail('ENOSPC')
    if (end > sizeMax) return fail('EFBIG')
    const after = inlineIfSmall(change(node))
    if (after.length > extentsMax) return fail('EFBIG')
    const [old, next] = [fileUsage(node), usageOf(after)]
    const allocatedBytes = next.allocatedBytes - old.allocatedBytes
    const storedBytes = next.storedBytes - old.storedBytes
    return this.#store(node, after, { allocatedBytes, storedBytes })
  }

  #store(file: RegularFile, extents: readonly Extent[], growth: FileUsage): FileResult {
    const { tree, device, reserveMemory } = this.#mount
    if (!tree.hasRoomFor(growth)) return fail('ENOSPC')
    // A process that the OOM killer has ended never receives the result.
    if (growth.allocatedBytes > 0 && reserveMemory?.(tree, growth.allocatedBytes) === false)
      return done
    device?.recordWrite()
    tree.grow(file, growth)
    setExtents(file, extents)
    file.modified = this.#now()
    return done
  }

  /** Sets the position of the next read or write, and leaves append mode. */
  seek(position: number): void {
    this.#position = position
    this.#appends = false
  }

  /** Switches to append mode (`O_APPEND`): every write goes to the current end of the file. */
  enableAppend(): void {
    this.#appends = !isBlockDevice(this.node)
  }
}

function inlineIfSmall(extents: readonly Extent[]): readonly Extent[] {
  const size = extents.reduce((sum, { length }) => sum + length, 0)
  const isInline = extents.every(({ kind }) => kind === 'data')
  return isInline || size > inlineBytesMax ? extents : [dataExtent(extents.map(contentOf).join(''))]
}
