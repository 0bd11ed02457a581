import type { BlockDevice } from '../../../userland/files/block-device'
import type { Directory, FileNode } from '../../../userland/files/node'
import { FileTree, type PathSegments } from '../../../userland/files/tree'

/** Copies a disk's content to a new disk. Later writes to either disk don't affect the other. */
export function cloneDisk({ fileSystem, raw }: BlockDevice, target: BlockDevice): void {
  if (fileSystem) target.fileSystem = { ...fileSystem, tree: cloneTree(fileSystem.tree) }
  if (raw) target.raw = cloneTree(raw)
}

function cloneTree({ root, bytesMax }: FileTree): FileTree {
  const tree = new FileTree({ ...root, entries: new Map() }, bytesMax)
  /** The copy of each node, so that hard links share one copy. */
  const copies = new Map<FileNode, FileNode>()
  const pending: [Directory, PathSegments][] = [[root, []]]
  for (const [directory, path] of pending) {
    for (const [name, node] of directory.entries) {
      const isDirectory = node.type === 'folder'
      const copy = copies.get(node) ?? (isDirectory ? { ...node, entries: new Map() } : { ...node })
      copies.set(node, copy)
      tree.put(path, name, copy)
      if (isDirectory) pending.push([node, [...path, name]])
    }
  }
  return tree
}
