import { Future } from '../../sim/task'
import { type FileUsage, fileUsage } from './extents'
import type { Directory, FileNode, RegularFile } from './node'
import { newDirectory } from './node'

/** The names on the path from the root of a tree to one of its nodes. */
export type PathSegments = readonly string[]

/** The disk or memory that a tree shares with other trees. */
export interface Space {
  readonly availableBytes: number
  /** Adds to the bytes in use, or subtracts if `bytes` is negative. */
  charge(bytes: number): void
}

/**
 * The most bytes of a tree that are kept in the browser's memory. Extents of zeros and random bytes
 * don't count.
 */
const storedBytesMax = 128 * 2 ** 20

/**
 * A copy-on-write file tree: a container's root file system, a volume or a machine's disk. It
 * starts from a shared base, such as an image, and copies a node only before changing it, so that a
 * thousand containers of one image use memory only for what they write.
 */
export class FileTree {
  #root: Directory
  /** The nodes that this tree created or copied, and does not share with other trees. */
  readonly #unshared = new WeakSet<FileNode>()
  /** The most bytes that the tree may hold in addition to its base. */
  bytesMax: number
  /** The active swap files, which can't be written or removed. Undefined if there never was one. */
  swapFiles: Set<FileNode> | undefined
  /** The pending `nextChange` futures, by directory path. Undefined until the first watch. */
  #watched: Map<string, Future<void>> | undefined
  #written = 0
  #stored = 0
  #space: Space | undefined
  /** The number of directory entries for each file that counts toward `written`. */
  #linkCounts: WeakMap<FileNode, number> | undefined
  /** The inode numbers assigned so far. A node gets its number on first request. */
  #numbers: WeakMap<FileNode, number> | undefined
  #lastNumber = 1
  #version = 0

  constructor(base: Directory = newDirectory(), bytesMax = Number.POSITIVE_INFINITY) {
    this.#root = base
    this.bytesMax = bytesMax
  }

  get root(): Directory {
    return this.#root
  }

  /** A number that increases with every change to the tree. */
  get version(): number {
    return this.#version
  }

  /** The number of bytes that were written to the tree and are still stored in it. */
  get written(): number {
    return this.#written
  }

  /** The bytes that can still be written to the tree. */
  get availableBytes(): number {
    const own = Math.max(0, this.bytesMax - this.#written)
    return Math.min(own, this.#space?.availableBytes ?? own)
  }

  /** Charges the tree's files to a space from now on, including those that it already has. */
  chargeTo(space: Space): this {
    this.#space = space
    if (this.#written > 0) space.charge(this.#written)
    return this
  }

  /** Replaces the whole content of the tree, such as when a mounted ConfigMap has changed. */
  replace(base: Directory): void {
    this.#root = base
    this.#account({ allocatedBytes: this.#written, storedBytes: this.#stored }, -1)
    this.#linkCounts = undefined
    this.#notifyWatchers([])
  }

  /**
   * Resolves the next time an entry under a directory is created, changed or removed, like Linux's
   * inotify. A watch on the root also fires when the tree is replaced and when an open file is
   * written.
   */
  nextChange(directory: PathSegments = []): Future<void> {
    const path = directory.join('/')
    this.#watched ??= new Map()
    const existing = this.#watched.get(path)
    if (existing) return existing
    const change = new Future<void>()
    this.#watched.set(path, change)
    return change
  }

  #notifyWatchers(segments: PathSegments): void {
    this.#version++
    if (!this.#watched?.size) return
    const changed = `${segments.join('/')}/`
    for (const [directory, change] of this.#watched) {
      if (directory !== '' && !changed.startsWith(`${directory}/`)) continue
      this.#watched.delete(directory)
      change.resolve()
    }
  }

  /**
   * Returns a node's inode number, which is the same for all its hard links and stable while the
   * node exists.
   */
  inodeNumber(node: FileNode): number {
    this.#numbers ??= new WeakMap()
    const existing = this.#numbers.get(node)
    if (existing !== undefined) return existing
    this.#numbers.set(node, ++this.#lastNumber)
    return this.#lastNumber
  }

  /**
   * Returns the node at a path, or undefined if there is none. The node may be shared, so the
   * caller must not modify it.
   */
  node(segments: PathSegments): FileNode | undefined {
    let node: FileNode | undefined = this.#root
    for (const name of segments) node = node?.type === 'folder' ? node.entries.get(name) : undefined
    return node
  }

  /**
   * Returns the node at a path for modification, after copying it and its ancestors if they are
   * shared. Undefined if there is no such node.
   */
  writableNode(segments: PathSegments): FileNode | undefined {
    this.#notifyWatchers(segments)
    this.#root = this.#unshare(this.#root) as Directory
    let node: FileNode = this.#root
    for (const name of segments) {
      if (node.type !== 'folder') return undefined
      const child = node.entries.get(name)
      if (!child) return undefined
      const writable = this.#unshare(child)
      if (writable !== child) node.entries.set(name, writable)
      node = writable
    }
    return node
  }

  /** Adds or replaces an entry in an existing directory. */
  put(directory: PathSegments, name: string, node: FileNode): void {
    const parent = this.writableNode(directory)
    if (parent?.type !== 'folder') return
    this.#count(parent.entries.get(name), -1)
    this.#count(node, 1)
    parent.entries.set(name, node)
    this.#unshared.add(node)
  }

  remove(directory: PathSegments, name: string): void {
    const parent = this.writableNode(directory)
    if (parent?.type !== 'folder') return
    this.#count(parent.entries.get(name), -1)
    parent.entries.delete(name)
  }

  hasRoomFor({ allocatedBytes, storedBytes }: FileUsage): boolean {
    const fitsMemory = storedBytes <= 0 || this.#stored + storedBytes <= storedBytesMax
    return fitsMemory && allocatedBytes <= this.availableBytes
  }

  /** Accounts for a change in a file's size. A file that was removed while open doesn't count. */
  grow(file: RegularFile, growth: FileUsage): void {
    this.#notifyWatchers([])
    if (this.#linkCounts?.get(file)) this.#account(growth, 1)
  }

  #account({ allocatedBytes, storedBytes }: FileUsage, sign: 1 | -1): void {
    this.#written += sign * allocatedBytes
    this.#stored += sign * storedBytes
    if (allocatedBytes !== 0) this.#space?.charge(sign * allocatedBytes)
  }

  #unshare(node: FileNode): FileNode {
    if (this.#unshared.has(node) || node.isLive) return node
    const copy: FileNode =
      node.type === 'folder' ? { ...node, entries: new Map(node.entries) } : { ...node }
    this.#unshared.add(copy)
    const number = this.#numbers?.get(node)
    if (number !== undefined) this.#numbers?.set(copy, number)
    if (copy.type === 'file') this.#count(copy, 1)
    return copy
  }

  #count(node: FileNode | undefined, sign: 1 | -1): void {
    if (node?.type === 'folder' && (sign > 0 || this.#unshared.has(node))) {
      for (const child of node.entries.values()) this.#count(child, sign)
    }
    if (node?.type !== 'file') return
    this.#linkCounts ??= new WeakMap()
    const before = this.#linkCounts.get(node) ?? 0
    if (before + sign < 0) return
    this.#linkCounts.set(node, before + sign)
    if (before === 0 || before + sign === 0) this.#account(fileUsage(node), sign)
  }
}
