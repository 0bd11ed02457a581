// What the subcommands of `crictl` share: lookups, filters and output formats. Upstream has them in
// cmd/crictl/util.go of kubernetes-sigs/cri-tools.

import type { ContainerStatus, Cri, SandboxStatus } from '../../../node/runtime/cri'
import type { MachineHost } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { Expression } from '../../../std/regex/expression'
import { toYaml } from '../../../std/yaml-text'
import type { Options } from '../../../userland/shell/getopt'
import type { OptionRules } from '../../../userland/shell/options'
import type { Process } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'

export interface CrictlCall {
  readonly process: Process
  readonly host: MachineHost
  readonly cri: Cri
  readonly options: Options
}

export interface CrictlCommand {
  readonly rules: OptionRules
  run(call: CrictlCall): Task<void>
}

export type CrictlLabels = { readonly [name: string]: string | undefined }

const truncatedIdLength = 13
const sizeUnits = ['B', 'kB', 'MB', 'GB', 'TB']

export const truncateId = (id: string): string =>
  id.replace(/^.*sha256:/, '').slice(0, truncatedIdLength)

/** Formats bytes like `HumanSizeWithPrecision` in docker/go-units. */
export function formatSize(bytes: number, digits: number): string {
  const power = Math.min(sizeUnits.length - 1, Math.floor((String(bytes).length - 1) / 3))
  return `${Number((bytes / 1_000 ** power).toPrecision(digits))}${sizeUnits[power]}`
}

/** Formats the time since `then` like `HumanDuration` in docker/go-units. */
export function formatAge(then: Micros, now: Micros): string {
  const elapsed = Math.floor((now - then) / seconds(1))
  const [minutes, hours] = [Math.floor(elapsed / 60), Math.round(elapsed / 3_600)]
  if (elapsed < 1) return 'Less than a second ago'
  if (elapsed < 60) return elapsed === 1 ? '1 second ago' : `${elapsed} seconds ago`
  if (minutes < 60) return minutes === 1 ? 'About a minute ago' : `${minutes} minutes ago`
  if (hours < 48) return hours === 1 ? 'About an hour ago' : `${hours} hours ago`
  const days = Math.floor(hours / 24)
  const [unit, length] =
    days < 14
      ? ['days', 1]
      : days < 60
        ? ['weeks', 7]
        : days < 730
          ? ['months', 30]
          : ['years', 365]
  return `${Math.floor(days / length)} ${unit} ago`
}

const newestFirst = <T extends { readonly createdAt: Micros }>(items: readonly T[]): T[] =>
  items.toSorted((a, b) => b.createdAt - a.createdAt)

export const containersOf = (cri: Cri): readonly ContainerStatus[] =>
  newestFirst(cri.podUids().flatMap((uid) => cri.pod(uid).containers))

export const sandboxesOf = (cri: Cri): readonly SandboxStatus[] =>
  newestFirst(cri.podUids().flatMap((uid) => cri.pod(uid).sandboxes))

/** Returns the item whose ID starts with `prefix`. Throws unless there is exactly one. */
export function findById<T extends { readonly id: string }>(
  items: readonly T[],
  prefix: string | undefined,
  kind: 'container' | 'sandbox',
): T {
  if (!prefix) throw new CliFailure('ID cannot be empty')
  const [found, other] = items.filter(({ id }) => id.startsWith(prefix))
  if (found && !other) return found
  const [code, reason] = other
    ? ['Unknown', `multiple IDs found with provided prefix: ${prefix}`]
    : ['NotFound', 'not found']
  throw new CliFailure(
    `rpc error: code = ${code} desc = an error occurred when try to find ${kind} "${prefix}": ${reason}`,
  )
}

/** Returns the operands. Throws if there are none. */
export function requireOperands({ options }: CrictlCall): readonly string[] {
  if (options.operands.length === 0) throw new CliFailure('ID cannot be empty')
  return options.operands
}

/** Whether text matches a flag's regular expression. An invalid one matches nothing. */
export function matchesPattern(pattern: string | undefined, text = ''): boolean {
  if (!pattern) return true
  const regex = Expression.compile(pattern, { kind: 're2' })
  return regex instanceof Expression && regex.test(text)
}

export function matchesLabels(options: Options, labels: CrictlLabels): boolean {
  return options.values('label').every((entry) => {
    const [name = '', value, extra] = entry.split('=')
    if (value !== undefined && extra === undefined) return labels[name] === value
    throw new CliFailure(`incorrectly specified label: ${entry}`)
  })
}

/** Returns the limit that `--latest` or `--last` sets. Undefined if neither is set. */
export const limitOf = (options: Options): number | undefined =>
  options.has('l') ? 1 : Number(options.value('n')) || undefined

/** Prints an object in the format that `--output` selects, by default JSON. */
export function* printObject({ process, options }: CrictlCall, object: object): Task<void> {
  const format = options.value('o') ?? 'json'
  const json = JSON.stringify(object, null, 2)
  if (format === 'json') yield* process.print(`${json}\n`)
  else if (format === 'yaml') yield* process.print(`${toYaml(JSON.parse(json))}\n`)
  else if (format === 'go-template' && options.has('template')) {
    yield* process.print(`${expandTemplate(options.value('template') ?? '', object)}\n`)
  } else throw new CliFailure(`unsupported output format "${format}"`)
}

function expandTemplate(template: string, object: object): string {
  return template.replace(/\{\{([^{}]*)\}\}/g, (_, action: string) => {
    const path = action.trim()
    if (!/^(\.\w+)+$/.test(path)) {
      throw new CliFailure(
        refusedGap(
          'operand',
          `{{${path}}}`,
          "Kubarium doesn't simulate template actions other than {{.a.b}}",
        ),
      )
    }
    let value: unknown = object
    for (const name of path.slice(1).split('.')) {
      value = new Map(Object.entries(value ?? {})).get(name)
    }
    return typeof value === 'object' ? JSON.stringify(value) : String(value ?? '<no value>')
  })
}

export const hasTableOutput = (options: Options): boolean =>
  (options.value('o') ?? 'table') === 'table'

export const printLines = ({ process }: CrictlCall, lines: readonly string[]): Task<void> =>
  process.print(lines.map((line) => `${line}\n`).join(''))
