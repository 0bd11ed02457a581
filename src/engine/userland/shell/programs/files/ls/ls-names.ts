import type { FileNode } from '../../../../files/node'
import type { Options } from '../../../getopt'
import type { Style } from '../../../process'

/** Appends the type indicator of `ls -F` or `ls -p` (`/`, `@` or `*`) to a file name. */
export function appendIndicator(
  name: string,
  node: FileNode,
  options: Options,
  style: Style,
): string {
  const classifies = options.has('F') || options.has('classify') || options.has('file-type')
  if (node.type === 'folder') return classifies || options.has('p') ? `${name}/` : name
  if (!classifies) return name
  if (node.type === 'link') return options.has('l') && style === 'gnu' ? name : `${name}@`
  return node.type === 'file' && (node.mode & 0o111) !== 0 ? `${name}*` : name
}

/**
 * Colors a file name as `ls --color` does: directories blue, symlinks cyan, devices yellow and
 * executables green.
 */
export function colorName(name: string, node: FileNode, style: Style): string {
  const isExecutable = node.type === 'file' && (node.mode & 0o111) !== 0
  const color = { folder: '34', link: '36', device: '33', file: isExecutable ? '32' : undefined }[
    node.type
  ]
  if (style === 'gnu') return color ? `\x1b[01;${color}m${name}\x1b[0m` : name
  return `\x1b[${color ? `1;${color}` : '0;0'}m${name}\x1b[m`
}
