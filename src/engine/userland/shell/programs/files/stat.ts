// `stat`, in the variants of busybox and GNU coreutils.

import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { errorText } from '../../../files/errno'
import type { FileNode } from '../../../files/node'
import { deviceNumbersOf, isBlockDevice, isSocket } from '../../../files/node'
import type { ResolvedPath } from '../../../files/walk'
import { Accounts } from '../../accounts'
import { formatDate } from '../../dates'
import { kindOfMount } from '../../mount-lines'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { diskKb, formatFileMode, linkCountOf, sizeOf } from './file-attributes'

const rules: OptionRules = {
  short: 'ltfLc:',
  gnu: { long: { format: 'c', printf: ':', dereference: 'L', 'file-system': 'f', terse: 't' } },
  ignored: 'l',
  usage: '[-ltf] [-c FMT] FILE...',
}

export function* stat(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.operands.length === 0)
    return yield* reportUsageError(process, rules, 'missing operand')
  const { files, style } = process
  const isGnu = style === 'gnu'
  let code = 0
  for (const path of options.operands) {
    const found = files.find(path, options.has('L') || options.has('f'))
    const node = found.ok ? found.value.node : undefined
    if (!found.ok || !node) {
      const reason = errorText(found.ok ? 'ENOENT' : found.error)
      const message = options.has('f')
        ? `cannot read file system information for '${path}'`
        : `${isGnu ? 'cannot statx' : "can't stat"} '${path}'`
      yield* process.reportError(`${message}: ${reason}`)
      code = 1
      continue
    }
    if (options.has('f')) {
      const kind = fileSystemNames[kindOfMount(found.value.mount)] ?? 'UNKNOWN'
      const format =
        options.value('c') ?? '  File: "%n"\n    ID: 0        Namelen: 255     Type: %T'
      yield* process.print(`${format.replaceAll('%n', path).replaceAll('%T', kind)}\n`)
      continue
    }
    const formatter = new StatFormatter(process, path, found.value, node)
    const printf = options.value('printf')
    const format =
      options.value('c') ?? (options.has('t') ? terseFormat : defaultFormat(node, isGnu))
    yield* process.print(
      printf === undefined
        ? `${formatter.expand(format)}\n`
        : expandEscapes(formatter.expand(printf)),
    )
  }
  return code
}

const fileSystemNames: { readonly [kind: string]: string } = {
  overlay: 'overlayfs',
  ext4: 'ext2/ext3',
  tmpfs: 'tmpfs',
  proc: 'proc',
  sysfs: 'sysfs',
  cgroup2: 'cgroup2fs',
}

const terseFormat = '%n %s %b %f %u %g %D %i %h %t %T %X %Y %Z %W %o'

function defaultFormat(node: FileNode, isGnu: boolean): string {
  const name = node.type === 'link' ? '%n -> %l' : '%n'
  const device = node.type === 'device' || isBlockDevice(node) ? ' Device type: %t,%T' : ''
  return [
    `  File: ${name}`,
    '  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F',
    `Device: ${isGnu ? '0,48' : '30h/48d'}\tInode: %-10i  Links: ${device ? '%-5h' : '%h'}${device}`,
    'Access: (%04a/%10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)',
    'Access: %x',
    'Modify: %y',
    `Change: %z${isGnu ? '\n Birth: %w' : ''}`,
  ].join('\n')
}

function expandEscapes(text: string): string {
  return text.replace(
    /\\([nt0\\])/g,
    (_, letter: string) => ({ n: '\n', t: '\t', 0: '\0' })[letter] ?? '\\',
  )
}

/** Expands the `%` directives of a `stat` format for one file. */
export class StatFormatter {
  readonly #values: { readonly [letter: string]: string | number }
  readonly #isGnu: boolean

  constructor({ files, style }: Process, path: string, { mount }: ResolvedPath, node: FileNode) {
    const accounts = new Accounts(files)
    const isGnu = style === 'gnu'
    this.#isGnu = isGnu
    const time = formatDate(node.modified, '%F %T.%N %z')
    const unixTime = Math.floor(node.modified / seconds(1))
    const [major = 0, minor = 0] = deviceNumbersOf(node) ?? []
    const quoted = isGnu || node.type === 'link' ? `'${path}'` : path
    const target = node.type === 'link' ? node.target : ''
    this.#values = {
      a: node.mode.toString(8),
      A: formatFileMode(node),
      b: diskKb(node) * 2,
      B: 512,
      d: 48,
      D: '30',
      f: (typeBits[node.type] | node.mode).toString(16),
      F: describeType(node),
      h: linkCountOf(node),

      g: node.gid,
      G: accounts.groupName(node.gid),
      u: node.uid,
      U: accounts.userName(node.uid),
      i: mount.tree.inodeNumber(node),
      l: target,
      m: mount.at || '/',
      n: path,
      o: 4_096,
      N: target ? `${quoted} -> '${target}'` : quoted,
      s: sizeOf(node),
      t: major.toString(16),
      T: minor.toString(16),
      w: time,
      W: unixTime,
      x: time,
      X: unixTime,
      y: time,
      Y: unixTime,
      z: time,
      Z: unixTime,
      '%': '%',
    }
  }

  expand(format: string): string {
    return format.replace(
      /%([-0]?)(\d*)([a-zA-Z%])/g,
      (_, flag: string, width: string, letter: string) => {
        const value = String(this.#values[letter] ?? (this.#isGnu ? '?' : letter))
        if (flag === '-') return value.padEnd(Number(width))
        return value.padStart(Number(width), flag === '0' ? '0' : ' ')
      },
    )
  }
}

const typeBits = { file: 0x8000, folder: 0x4000, link: 0xa000, device: 0x2000 }

function describeType(node: FileNode): string {
  if (isSocket(node)) return 'socket'
  if (isBlockDevice(node)) return 'block special file'
  if (node.type === 'file') return sizeOf(node) === 0 ? 'regular empty file' : 'regular file'
  return { folder: 'directory', link: 'symbolic link', device: 'character special file' }[node.type]
}
