import type { FileNode } from '../../../files/node'

/** What `stat` says of its size. */
export function sizeOf(node: FileNode): number {
  if (node.isLive || node.type === 'device') return 0
  if (node.type === 'folder') return 4_096
  return node.type === 'link' ? node.target.length : node.content.length
}

/** What it takes on the disk, in KiB: whole blocks of 4. */
export function diskKb(node: FileNode): number {
  if (node.type === 'link') return 0
  return Math.ceil(sizeOf(node) / 4_096) * 4
}

/** Each subfolder has a name for its parent: `..`. */
export function linksOf(node: FileNode): number {
  if (node.type === 'file') return node.links ?? 1
  if (node.type !== 'folder') return 1
  let links = 2
  for (const child of node.entries.values()) if (child.type === 'folder') links++
  return links
}

const letters = { file: '-', folder: 'd', link: 'l', device: 'c' }

/** `drwxr-xr-x` */
export function modeText(node: FileNode): string {
  return letters[node.type] + rightsText(node.mode)
}

/** `rwxr-xr-x`; the special bits stand where they change the right to execute. */
export function rightsText(mode: number): string {
  const text = [...'rwxrwxrwx'].map((letter, i) => (mode & (0o400 >> i) ? letter : '-'))
  const special: [number, number, string][] = [
    [0o4000, 2, 's'],
    [0o2000, 5, 's'],
    [0o1000, 8, 't'],
  ]
  for (const [bit, at, letter] of special) {
    if (mode & bit) text[at] = text[at] === 'x' ? letter : letter.toUpperCase()
  }
  return text.join('')
}
