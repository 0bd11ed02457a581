// The output formats of `--write-out`: the printers of `etcdctl` and `etcdutl`.

import type { ResponseHeader } from '../../../control-plane/etcd/rpc'
import type { Task } from '../../../sim/task'
import { type Bytes, bytesOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { CliFailure } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import { exitCodes } from './command-line'

export interface EtcdctlTable {
  readonly titles: readonly string[]
  readonly rows: readonly (readonly unknown[])[]
}

/** A response in each format. */
export interface EtcdOutput {
  readonly json: unknown
  /** Undefined if the simple format is the table's rows, separated by commas. */
  readonly simple?: Bytes
  readonly table?: EtcdctlTable
  readonly fields?: Bytes
}

/** Returns the value of `--write-out`, and ends the command if it is unknown. */
export function formatOf({ flags }: MachineCall): string {
  const format = flags.get('write-out') ?? 'simple'
  if (['simple', 'json', 'table', 'fields', 'protobuf'].includes(format)) return format
  throw new CliFailure('unsupported output format', exitCodes.badFeature)
}

export function* printOutput(call: MachineCall, output: EtcdOutput): Task<void> {
  const format = formatOf(call)
  const bytes = render(format, output)
  if (bytes === undefined) {
    const message =
      format === 'table'
        ? 'table not supported as output format'
        : refusedGap(
            'option',
            `--write-out=${format}`,
            `Kubarium doesn't simulate the format ${format} for this command`,
          )
    throw new CliFailure(message, exitCodes.badFeature)
  }
  yield* call.process.write(bytes)
}

function render(format: string, { json, simple, table, fields }: EtcdOutput): Bytes | undefined {
  if (format === 'json') return bytesOf(`${toJson(json)}\n`)
  if (format === 'table') return table && bytesOf(formatTable(table))
  if (format === 'fields') return fields
  if (format !== 'simple') return undefined
  return simple ?? bytesOf(table?.rows.map((row) => `${row.join(', ')}\n`).join('') ?? '')
}

/** Like `JSON.stringify`, but writes 64-bit IDs as numbers. */
function toJson(value: unknown): string {
  if (typeof value === 'bigint') return `${value}`
  if (Array.isArray(value)) return `[${value.map(toJson).join()}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const entries = Object.entries(value).filter(([, field]) => field !== undefined)
  return `{${entries.map(([name, field]) => `"${name}":${toJson(field)}`).join()}}`
}

/** Leaves out the fields with zero values, as Go's `omitempty` does. */
export function omitEmpty(fields: object): object {
  const isEmpty = (value: unknown) => !value || (Array.isArray(value) && value.length === 0)
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)))
}

export const idToNumber = (id: string): bigint => BigInt(`0x${id}`)

export function headerJson({ clusterId, memberId, revision, raftTerm }: ResponseHeader): object {
  return omitEmpty({
    cluster_id: idToNumber(clusterId),
    member_id: idToNumber(memberId),
    revision,
    raft_term: raftTerm,
  })
}

export function formatFields(fields: object): Bytes {
  return Object.entries(fields)
    .map(([name, value]) => `"${name}" : ${value}\n`)
    .join('')
}

export function headerFields({ clusterId, memberId, revision, raftTerm }: ResponseHeader): Bytes {
  const ids = { ClusterID: idToNumber(clusterId), MemberID: idToNumber(memberId) }
  return formatFields({ ...ids, Revision: revision, RaftTerm: raftTerm })
}

function formatTable({ titles, rows }: EtcdctlTable): string {
  const cells = rows.map((row) => row.map(String))
  const widths = titles.map((title, index) =>
    Math.max(title.length, ...cells.map((row) => row[index]?.length ?? 0)),
  )
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`
  const line = (row: readonly string[]) =>
    `|${row.map((cell, index) => ` ${cell.padStart(widths[index] ?? 0)} `).join('|')}|\n`
  const centered = titles.map((title, index) =>
    title.padEnd(Math.ceil(((widths[index] ?? 0) + title.length) / 2)),
  )
  return border + line(centered) + border + cells.map(line).join('') + border
}

/** Formats a size like go-humanize's `Bytes`: `20 kB`, `2.1 GB`. */
export function formatBytes(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB']
  const exponent = Math.min(Math.floor((`${bytes}`.length - 1) / 3), units.length - 1)
  const value = Math.round((bytes / 1_000 ** exponent) * 10) / 10
  return `${value.toFixed(value < 10 && exponent > 0 ? 1 : 0)} ${units[exponent]}`
}
