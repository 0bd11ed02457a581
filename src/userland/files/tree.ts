import { Future } from '../../sim/task'
import type { FileNode, Folder } from './node'
import { newFolder } from './node'

/** Names from the root of a tree to a node in it. */
export type Steps = readonly string[]

/**
 * The files of one place: a container's own, a volume, a machine's disk. It begins as a shared tree,
 * such as an image, and copies of it what is about to be changed, so that a thousand containers of an
 * image cost what they write.
 */
export class FileTree {
  #root: Folder
  /** What is not shared: made or copied by this tree. */
  readonly #own = new WeakSet<FileNode>()
  /** Bytes that it may hold beyond those it began with. */
  readonly bytesMax: number
  /** By the paths of folders: who waits for a change there. */
  #watched: Map<string, Future<void>> | undefined
  #written = 0
  /** Only of those that somebody asked for. */
  #numbers: WeakMap<FileNode, number> | undefined
  #lastNumber = 1

  constructor(base: Folder = newFolder(), bytesMax = Number.POSITIVE_INFINITY) {
    this.#root = base
    this.bytesMax = bytesMax
  }

  get root(): Folder {
    return this.#root
  }

  /** Bytes that were written into it and are still there. */
  get written(): number {
    return this.#written
  }

  /** Puts another tree in the place of all that is here: a ConfigMap has changed. */
  replace(base: Folder): void {
    this.#root = base
    this.#written = 0
    this.#tellOfChange([])
  }

  /**
   * Resolves when something in a folder is next made, changed or taken away: the kernel's inotify. Who
   * watches the whole tree is also told when it is replaced, and of writes to files that are open.
   */
  nextChange(folder: Steps = []): Future<void> {
    const path = folder.join('/')
    this.#watched ??= new Map()
    const known = this.#watched.get(path)
    if (known) return known
    const change = new Future<void>()
    this.#watched.set(path, change)
    return change
  }

  #tellOfChange(steps: Steps): void {
    if (!this.#watched?.size) return
    const changed = `${steps.join('/')}/`
    for (const [folder, change] of this.#watched) {
      if (folder !== '' && !changed.startsWith(`${folder}/`)) continue
      this.#watched.delete(folder)
      change.resolve()
    }
  }

  /** The inode's number: the same for all names of a file, and for as long as it is there. */
  numberOf(node: FileNode): number {
    this.#numbers ??= new WeakMap()
    const known = this.#numbers.get(node)
    if (known !== undefined) return known
    this.#numbers.set(node, ++this.#lastNumber)
    return this.#lastNumber
  }

  /** As it is now; not to be changed. */
  node(steps: Steps): FileNode | undefined {
    let node: FileNode | undefined = this.#root
    for (const name of steps) node = node?.type === 'folder' ? node.entries.get(name) : undefined
    return node
  }

  /** The same node, free to be changed: nobody else sees it. */
  ownNode(steps: Steps): FileNode | undefined {
    this.#tellOfChange(steps)
    this.#root = this.#ownOf(this.#root) as Folder
    let node: FileNode = this.#root
    for (const name of steps) {
      if (node.type !== 'folder') return undefined
      const child = node.entries.get(name)
      if (!child) return undefined
      const own = this.#ownOf(child)
      if (own !== child) node.entries.set(name, own)
      node = own
    }
    return node
  }

  /** Puts a node into a folder that exists. */
  put(folder: Steps, name: string, node: FileNode): void {
    const parent = this.ownNode(folder)
    if (parent?.type !== 'folder') return
    this.#count(parent.entries.get(name), -1)
    this.#count(node, 1)
    parent.entries.set(name, node)
    this.#own.add(node)
  }

  remove(folder: Steps, name: string): void {
    const parent = this.ownNode(folder)
    if (parent?.type !== 'folder') return
    this.#count(parent.entries.get(name), -1)
    parent.entries.delete(name)
  }

  /** False when there is no room for so many bytes more. */
  grow(bytes: number): boolean {
    if (bytes > 0 && this.#written + bytes > this.bytesMax) return false
    this.#tellOfChange([])
    this.#written += bytes
    return true
  }

  #ownOf(node: FileNode): FileNode {
    if (this.#own.has(node) || node.isAlive) return node
    const copy: FileNode =
      node.type === 'folder' ? { ...node, entries: new Map(node.entries) } : { ...node }
    this.#own.add(copy)
    const number = this.#numbers?.get(node)
    if (number !== undefined) this.#numbers?.set(copy, number)
    if (copy.type === 'file') this.#count(copy, 1)
    return copy
  }

  #count(node: FileNode | undefined, sign: 1 | -1): void {
    if (!node || (sign < 0 && !this.#own.has(node))) return
    if (node.type === 'file') this.#written += sign * node.content.length
    else if (node.type === 'folder') {
      for (const child of node.entries.values()) this.#count(child, sign)
    }
  }
}
