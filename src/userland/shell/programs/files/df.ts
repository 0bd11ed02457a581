// `df`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import type { Mount } from '../../../files/walk'
import { hardwareOf } from '../../hardware'
import { kindOfMount, sourceOfMount } from '../../mount-lines'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { failed } from './faults'
import { busyboxSize, gnuSize } from './human-size'

const rules: OptionRules = {
  short: 'PkmhTaiB:t:',
  gnu: {
    short: 'Hlx:',
    long: {
      'human-readable': 'h',
      'print-type': 'T',
      all: 'a',
      inodes: 'i',
      portability: 'P',
      type: 't',
      'exclude-type': 'x',
      output: '::',
      total: '',
    },
  },
  usage: '[-PkmhTai] [-B SIZE] [-t TYPE] [FILESYSTEM]...',
}

/** Pseudo file systems, which use no disk space. `df` lists them only with `-a`. */
const without = new Set(['proc', 'sysfs', 'cgroup2', 'devpts', 'mqueue'])

export function* df(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, computer, style } = process
  const isGnu = style === 'gnu'
  let code = 0
  let mounts = computer.files.mounts.filter(
    (mount) => options.has('a') || !without.has(kindOfMount(mount)),
  )
  if (options.operands.length > 0) {
    mounts = []
    for (const path of options.operands) {
      const found = files.find(path)
      if (found.ok && found.value.node) mounts.push(found.value.mount)
      else code = yield* failed(process, '', path, found.ok ? 'ENOENT' : found.error)
    }
    if (mounts.length === 0) return 1
  }
  const kind = options.value('t')
  if (kind !== undefined) mounts = mounts.filter((mount) => kindOfMount(mount) === kind)
  const isHuman = options.has('h')
  const unit = options.has('m') ? 1 << 20 : 1 << 10
  const write = (bytes: number) => {
    if (isHuman) return isGnu ? gnuSize(bytes) : busyboxSize(bytes)
    return String(Math.ceil(bytes / unit))
  }
  const disk = hardwareOf(computer).diskBytes
  const hasKind = options.has('T')
  const rows = mounts.map((mount) => {
    const { size, used } = roomOf(mount, disk)
    const share = size === 0 ? '-' : `${Math.ceil((used / size) * 100)}%`
    const kinds = hasKind ? [kindOfMount(mount)] : []
    const sizes = [write(size), write(used), write(size - used), share]
    return [sourceOfMount(mount), ...kinds, ...sizes, mount.at || '/']
  })
  const sizeName = isHuman
    ? 'Size'
    : options.has('m')
      ? '1M-blocks'
      : options.has('P')
        ? '1024-blocks'
        : '1K-blocks'
  const free = isGnu && isHuman ? 'Avail' : 'Available'
  const names = ['Filesystem', ...(hasKind ? ['Type'] : []), sizeName, 'Used', free]
  const head = [...names, options.has('P') ? 'Capacity' : 'Use%', 'Mounted on']
  yield* process.print(
    isGnu ? gnuTable([head, ...rows], hasKind) : busyboxTable([head, ...rows], hasKind),
  )
  return code
}

/**
 * Returns a mount's size and usage in bytes. A volume with a size limit has that size; any other
 * mount has the size of the machine's disk.
 */
function roomOf({ tree }: Mount, disk: number): { size: number; used: number } {
  const size = Number.isFinite(tree.bytesMax) ? tree.bytesMax : disk
  return { size, used: Math.min(size, Math.max(0, tree.written)) }
}

function gnuTable(rows: readonly (readonly string[])[], hasKind: boolean): string {
  const least = hasKind ? [14, 4, 5, 5, 5, 4] : [14, 5, 5, 5, 4]
  const widths = least.map((width, i) => Math.max(width, ...rows.map((row) => row[i]?.length ?? 0)))
  const isName = (i: number) => i === 0 || (hasKind && i === 1)
  return rows
    .map((row) =>
      row
        .map((cell, i) => {
          const width = widths[i] ?? 0
          return isName(i) ? cell.padEnd(width) : cell.padStart(width)
        })
        .join(' '),
    )
    .map((line) => `${line}\n`)
    .join('')
}

function busyboxTable(rows: readonly (readonly string[])[], hasKind: boolean): string {
  const widths = [20, ...(hasKind ? [10] : []), 9, 9, 9, 4, 0]
  return rows
    .map((row) => {
      const cells = row.map((cell, i) => {
        const width = widths[i] ?? 0
        return i === 0 || (hasKind && i === 1) ? cell.padEnd(width) : cell.padStart(width)
      })
      return `${cells.join(' ')}\n`
    })
    .join('')
}
