import type { FileNode } from '../../../files/node'
import type { Options } from '../../getopt'
import type { Style } from '../../process'

/** Appends the type indicator of `ls -F` or `ls -p` (`/`, `@` or `*`) to a file name. */
export function marked(name: string, node: FileNode, options: Options, style: Style): string {
  const all = options.has('F') || options.has('classify') || options.has('file-type')
  if (node.type === 'folder') return all || options.has('p') ? `${name}/` : name
  if (!all) return name
  if (node.type === 'link') return options.has('l') && style === 'gnu' ? name : `${name}@`
  return node.type === 'file' && (node.mode & 0o111) !== 0 ? `${name}*` : name
}

/**
 * Colors a file name as `ls --color` does: directories blue, symlinks cyan, devices yellow and
 * executables green.
 */
export function colored(name: string, node: FileNode, style: Style): string {
  const isProgram = node.type === 'file' && (node.mode & 0o111) !== 0
  const colour = { folder: '34', link: '36', device: '33', file: isProgram ? '32' : undefined }[
    node.type
  ]
  if (style === 'gnu') return colour ? `\x1b[01;${colour}m${name}\x1b[0m` : name
  return `\x1b[${colour ? `1;${colour}` : '0;0'}m${name}\x1b[m`
}
