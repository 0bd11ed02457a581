import { type Micros, seconds } from '../../../../../sim/time'
import type { FileNode } from '../../../../files/node'
import { deviceNumbersOf } from '../../../../files/node'
import { Accounts } from '../../../accounts'
import { formatDate } from '../../../dates'
import type { Options } from '../../../getopt'
import type { Process } from '../../../process'
import { diskKb, formatFileMode, linkCountOf, sizeOf } from '../file-attributes'
import { formatBusyboxSize, formatGnuSize } from '../human-size'

/** A file that `ls` lists, with the name to print for it. */
export interface ListingEntry {
  readonly name: string
  readonly path: string
  readonly node: FileNode
}

type FormatName = (name: string, node: FileNode) => string

/**
 * Formats the lines of `ls -l`. GNU sizes each column to its contents; busybox uses fixed widths.
 */
export class LongFormat {
  readonly #process: Process
  readonly #options: Options
  readonly #isGnu: boolean

  constructor(process: Process, options: Options) {
    this.#process = process
    this.#options = options
    this.#isGnu = process.style === 'gnu'
  }

  formatTotal(kb: number): string {
    if (!this.#options.has('h')) return String(kb)
    if (this.#isGnu) return kb === 0 ? '0' : formatGnuSize(kb * 1_024)
    return formatBusyboxSize(kb * 1_024)
      .replace(/\.\d/, '')
      .padEnd(7)
  }

  /** Returns the inode (`-i`) and block count (`-s`) columns that precede each entry. */
  prefixes(entries: readonly ListingEntry[]): string[] {
    const options = this.#options
    const column = (values: readonly string[], width: number) => {
      const widest = this.#isGnu ? Math.max(...values.map(({ length }) => length)) : width
      return values.map((value) => `${value.padStart(widest)} `)
    }
    const inodes = options.has('i') ? column(entries.map(this.#inode), 7) : []
    const sizes = entries.map(({ node }) =>
      options.has('h') && this.#isGnu ? formatGnuSize(diskKb(node) * 1_024) : String(diskKb(node)),
    )
    const blocks = options.has('s') ? column(sizes, 6) : []
    return entries.map((_, i) => (inodes[i] ?? '') + (blocks[i] ?? ''))
  }

  formatLines(entries: readonly ListingEntry[], formatName: FormatName): string {
    const prefixes = this.prefixes(entries)
    const rows = this.#isGnu ? this.#gnuRows(entries) : this.#busyboxRows(entries)
    return entries
      .map(({ name, node }, i) => {
        const target = node.type === 'link' ? ` -> ${node.target}` : ''
        return `${prefixes[i]}${rows[i]} ${this.#formatDate(node.modified)} ${formatName(name, node)}${target}\n`
      })
      .join('')
  }

  #inode = ({ path }: ListingEntry): string => {
    const found = this.#process.files.find(path, this.#options.has('L'))
    if (!found.ok || !found.value.node) return '?'
    return String(found.value.mount.tree.inodeNumber(found.value.node))
  }

  #busyboxRows(entries: readonly ListingEntry[]): readonly string[] {
    const accounts = new Accounts(this.#process.files)
    const cell = (name: string) => name.slice(0, 8).padEnd(8)
    return entries.map(({ node }) => {
      const { uid, gid } = node
      const isNumeric = this.#options.has('n')
      const user = cell(isNumeric ? String(uid) : accounts.userName(uid))
      const group = cell(isNumeric ? String(gid) : accounts.groupName(gid))
      const isHuman = this.#options.has('h')
      const size = isHuman
        ? formatBusyboxSize(sizeOf(node)).padStart(7)
        : String(sizeOf(node)).padStart(9)
      const numbers = deviceNumbersOf(node)
      const sizeColumn = numbers ? numbers.map((part) => String(part).padStart(4)).join(',') : size
      return `${formatFileMode(node)} ${String(linkCountOf(node)).padStart(4)} ${user} ${group} ${sizeColumn}`
    })
  }

  #gnuRows(entries: readonly ListingEntry[]): readonly string[] {
    const accounts = new Accounts(this.#process.files)
    const options = this.#options
    const isNumeric = options.has('n')
    const devices = entries.flatMap(({ node }) => deviceNumbersOf(node) ?? [])
    const minorWidth = Math.max(0, ...devices.map((part) => String(part).length))
    const cells = entries.map(({ node }) => {
      const { uid, gid } = node
      const numbers = deviceNumbersOf(node)
      const size = options.has('h') ? formatGnuSize(sizeOf(node)) : String(sizeOf(node))
      return [
        formatFileMode(node),
        String(linkCountOf(node)).padStart(0),
        ...(options.has('g') ? [] : [isNumeric ? String(uid) : accounts.userName(uid)]),
        ...(options.has('G') || options.has('o')
          ? []
          : [isNumeric ? String(gid) : accounts.groupName(gid)]),
        numbers ? `${numbers[0]}, ${String(numbers[1]).padStart(minorWidth)}` : size,
      ]
    })
    const widths = (cells[0] ?? []).map((_, column) =>
      Math.max(...cells.map((row) => row[column]?.length ?? 0)),
    )
    return cells.map((row) =>
      row
        .map((cell, column) => {
          const width = widths[column] ?? 0
          const isNumber = column === 1 || column === row.length - 1
          return isNumber ? cell.padStart(width) : cell.padEnd(width)
        })
        .join(' '),
    )
  }

  #formatDate(modified: Micros): string {
    const style = this.#options.value('time-style')
    if (this.#options.has('full-time') || style === 'full-iso') {
      return formatDate(modified, this.#isGnu ? '%F %T.%N %z' : '%F %T %z')
    }
    if (style === 'long-iso') return formatDate(modified, '%F %R')
    if (style?.startsWith('+')) return formatDate(modified, style.slice(1))
    return formatListingDate(modified, this.#process.computer.now())
  }
}

/**
 * Formats a date as `ls -l` does: with the time of day if it is within the last six months, and
 * with the year otherwise.
 */
export function formatListingDate(time: Micros, now: Micros): string {
  const age = now - time
  const isRecent = age > -seconds(900) && age < seconds(15_778_476)
  return formatDate(time, isRecent ? '%b %e %H:%M' : '%b %e  %Y')
}
