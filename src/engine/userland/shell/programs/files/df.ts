// `df`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import type { Mount } from '../../../files/walk'
import { type Hardware, hardwareOf } from '../../hardware'
import { kindOfMount, sourceOfMount } from '../../mount-lines'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { formatBusyboxSize, formatGnuSize } from './human-size'
import { reportPathError } from './report-errors'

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
  ignored: 'i B H l output total',
  redundant: 'k',
  usage: '[-PkmhTai] [-B SIZE] [-t TYPE] [FILESYSTEM]...',
}

/** Pseudo file systems, which use no disk space. `df` lists them only with `-a`. */
const pseudoFileSystems = new Set(['proc', 'sysfs', 'cgroup2', 'devpts', 'mqueue'])

const blockBytes = 4096
/** What a new ext4 file system uses for its root directory, `lost+found` and resize inode. */
const emptyDiskBytes = 6 * blockBytes

export function* df(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, computer, style } = process
  const isGnu = style === 'gnu'
  let code = 0
  let mounts = computer.files.mounts.filter(
    (mount) => !mount.isHidden && (options.has('a') || !pseudoFileSystems.has(kindOfMount(mount))),
  )
  if (options.operands.length > 0) {
    mounts = []
    for (const path of options.operands) {
      const found = files.find(path)
      if (found.ok && found.value.node) mounts.push(found.value.mount)
      else code = yield* reportPathError(process, '', path, found.ok ? 'ENOENT' : found.error)
    }
    if (mounts.length === 0) return 1
  }
  const type = options.value('t')
  if (type !== undefined) mounts = mounts.filter((mount) => kindOfMount(mount) === type)
  mounts = mounts.filter((mount) => !options.values('x').includes(kindOfMount(mount)))
  const isHuman = options.has('h')
  const unit = options.has('m') ? 1 << 20 : 1 << 10
  const formatSize = (bytes: number) => {
    if (isHuman) return isGnu ? formatGnuSize(bytes) : formatBusyboxSize(bytes)
    return String(Math.ceil(bytes / unit))
  }
  const hardware = hardwareOf(computer)
  const showsType = options.has('T')
  const rows = mounts.map((mount) => {
    const { size, used } = usageOf(mount, hardware)
    const usedPercent = size === 0 ? '-' : `${Math.ceil((used / size) * 100)}%`
    const typeColumn = showsType ? [kindOfMount(mount)] : []
    const sizes = [formatSize(size), formatSize(used), formatSize(size - used), usedPercent]
    return [sourceOfMount(mount), ...typeColumn, ...sizes, mount.at || '/']
  })
  const sizeHeading = isHuman
    ? 'Size'
    : options.has('m')
      ? '1M-blocks'
      : options.has('P')
        ? '1024-blocks'
        : '1K-blocks'
  const availableHeading = isGnu && isHuman ? 'Avail' : 'Available'
  const headings = [
    'Filesystem',
    ...(showsType ? ['Type'] : []),
    sizeHeading,
    'Used',
    availableHeading,
  ]
  const header = [...headings, options.has('P') ? 'Capacity' : 'Use%', 'Mounted on']
  yield* process.print(
    isGnu ? gnuTable([header, ...rows], showsType) : busyboxTable([header, ...rows], showsType),
  )
  return code
}

/**
 * Returns a mount's size and usage in bytes. A volume with a size limit has that size; any other
 * tmpfs has the size of the machine's memory, and all else is on the machine's disk.
 */
function usageOf(mount: Mount, hardware: Hardware): { size: number; used: number } {
  const { bytesMax, written } = mount.tree
  const { memoryBytes, diskBytes, diskUsedBytes } = hardware
  const used = mount.device
    ? Math.ceil(written / blockBytes) * blockBytes + emptyDiskBytes
    : written
  if (Number.isFinite(bytesMax)) return { size: bytesMax, used: Math.min(bytesMax, used) }
  if (kindOfMount(mount) === 'tmpfs') return { size: memoryBytes, used: written }
  if (mount.device) return { size: diskBytes, used: Math.min(diskBytes, written) }
  return { size: diskBytes, used: Math.min(diskBytes, diskUsedBytes) }
}

function gnuTable(rows: readonly (readonly string[])[], showsType: boolean): string {
  const minWidths = showsType ? [14, 4, 5, 5, 5, 4] : [14, 5, 5, 5, 4]
  const widths = minWidths.map((width, i) =>
    Math.max(width, ...rows.map((row) => row[i]?.length ?? 0)),
  )
  const isLeftAligned = (i: number) => i === 0 || (showsType && i === 1)
  return rows
    .map((row) =>
      row
        .map((cell, i) => {
          const width = widths[i] ?? 0
          return isLeftAligned(i) ? cell.padEnd(width) : cell.padStart(width)
        })
        .join(' '),
    )
    .map((line) => `${line}\n`)
    .join('')
}

function busyboxTable(rows: readonly (readonly string[])[], showsType: boolean): string {
  const widths = [20, ...(showsType ? [10] : []), 9, 9, 9, 4, 0]
  return rows
    .map((row) => {
      const cells = row.map((cell, i) => {
        const width = widths[i] ?? 0
        return i === 0 || (showsType && i === 1) ? cell.padEnd(width) : cell.padStart(width)
      })
      return `${cells.join(' ')}\n`
    })
    .join('')
}
