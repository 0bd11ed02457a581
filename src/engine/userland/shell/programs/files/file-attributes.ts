import { fileSize, fileUsage } from '../../../files/extents'
import type { FileNode } from '../../../files/node'
import { isBlockDevice, isSocket } from '../../../files/node'

/** Returns a file's size in bytes, as `stat` reports it. */
export function sizeOf(node: FileNode): number {
  if (node.isLive || node.type === 'device' || isBlockDevice(node)) return 0
  if (node.type === 'folder') return 4_096
  return node.type === 'link' ? node.target.length : fileSize(node)
}

/** Returns a file's disk usage in KiB, rounded up to 4 KiB blocks. */
export function diskKb(node: FileNode): number {
  if (node.type === 'link') return 0
  const isSparse = node.type === 'file' && node.extents !== undefined
  const bytes = isSparse ? fileUsage(node).allocatedBytes : sizeOf(node)
  return Math.ceil(bytes / 4_096) * 4
}

/**
 * Returns a file's hard link count. A directory has two, plus one for the `..` entry of each
 * subdirectory.
 */
export function linkCountOf(node: FileNode): number {
  if (node.type === 'file') return node.links ?? 1
  if (node.type !== 'folder') return 1
  let links = 2
  for (const child of node.entries.values()) if (child.type === 'folder') links++
  return links
}

const typeLetters = { file: '-', folder: 'd', link: 'l', device: 'c' }

/** Formats a file's type and permissions as `ls -l` does, such as `drwxr-xr-x`. */
export function formatFileMode(node: FileNode): string {
  const letter = isSocket(node) ? 's' : typeLetters[node.type]
  return (isBlockDevice(node) ? 'b' : letter) + formatPermissions(node.mode)
}

/**
 * Formats permission bits, such as `rwxr-xr-x`. The setuid, setgid and sticky bits appear in the
 * execute positions.
 */
export function formatPermissions(mode: number): string {
  const text = [...'rwxrwxrwx'].map((letter, i) => (mode & (0o400 >> i) ? letter : '-'))
  const special: [number, number, string][] = [
    [0o4000, 2, 's'],
    [0o2000, 5, 's'],
    [0o1000, 8, 't'],
  ]
  for (const [bit, index, letter] of special) {
    if (mode & bit) text[index] = text[index] === 'x' ? letter : letter.toUpperCase()
  }
  return text.join('')
}
