// The column types and cell formatters that all table printers share.

import { compareText } from '../../std/go-text'
import type { PodTemplateSpec } from '../generated/core-v1'
import type { LabelSelector } from '../generated/meta-v1'
import { formatRequirements, selectorRequirements } from '../machinery/selectors'
import { humanDuration, parseTime } from '../machinery/time'
import type { KubeObject } from '../object'

export interface TableColumn {
  readonly name: string
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date'
  readonly format: string
  readonly description: string
  /** A column with priority 0 is always shown; one with priority 1 only with `-o wide`. */
  readonly priority: number
}

export type TableCell = string | number | boolean | null

/** The columns and cells of one kind's table. `now` is in microseconds since 1970. */
export interface Printer {
  readonly columns: readonly TableColumn[]
  cells(object: KubeObject, now: number): readonly TableCell[]
  conditions?(object: KubeObject):
    | readonly {
        readonly type: string
        readonly status: string
        readonly reason?: string
        readonly message?: string
      }[]
    | undefined
}

/**
 * Creates the printer of one kind. The cast is safe because `tableOf` passes only objects of that
 * kind.
 */
export function printer<T extends KubeObject>(
  columns: readonly TableColumn[],
  cells: (object: T, now: number) => readonly TableCell[],
): Printer {
  return { columns, cells: (object, now) => cells(object as T, now) }
}

export function text(name: string, description: string): TableColumn {
  return { name, type: 'string', format: '', description, priority: 0 }
}

export function integer(name: string, description: string): TableColumn {
  return { name, type: 'integer', format: '', description, priority: 0 }
}

export function flag(name: string, description: string): TableColumn {
  return { name, type: 'boolean', format: '', description, priority: 0 }
}

/** Marks a column to be shown only with `-o wide`. */
export function wide(column: TableColumn): TableColumn {
  return { ...column, priority: 1 }
}

export const NAME: TableColumn = {
  name: 'Name',
  type: 'string',
  format: 'name',
  description: 'The name of the object, unique among its kind in its namespace.',
  priority: 0,
}

export const AGE = text('Age', 'Time since the object was created.')

export const TEMPLATE_COLUMNS: readonly TableColumn[] = [
  wide(text('Containers', "Names of the template's containers.")),
  wide(text('Images', "Images of the template's containers.")),
]

export const SELECTOR = wide(text('Selector', 'Which pods the object selects.'))

export const NONE = '<none>'

/**
 * Formats the time since a timestamp. Returns `<unknown>` if the timestamp is missing or invalid.
 */
export function timeSince(timestamp: string | undefined | null, now: number): string {
  const micros = timestamp ? parseTime(timestamp) : undefined
  return micros === undefined ? '<unknown>' : humanDuration(now - micros)
}

export function age(object: KubeObject, now: number): string {
  return timeSince(object.metadata.creationTimestamp, now)
}

/**
 * Formats labels as `a=b,c=d`, sorted by key, or as `<none>`: apimachinery's `labels.FormatLabels`.
 */
export function labelsText(labels: { readonly [key: string]: string } | undefined): string {
  const entries = Object.entries(labels ?? {}).sort((a, b) => compareText(a[0], b[0]))
  return entries.length === 0 ? NONE : entries.map(([key, value]) => `${key}=${value}`).join(',')
}

/** Formats a label selector. Returns `whenEmpty` if the selector is empty or absent. */
export function selectorText(selector: LabelSelector | undefined, whenEmpty = NONE): string {
  const text = formatRequirements(selectorRequirements(selector) ?? [])
  return text === '' ? whenEmpty : text
}

export function containerNames(template: PodTemplateSpec | undefined): string {
  return template?.spec?.containers.map((container) => container.name).join(',') ?? ''
}

export function containerImages(template: PodTemplateSpec | undefined): string {
  return template?.spec?.containers.map((container) => container.image ?? '').join(',') ?? ''
}

/** Joins the first `max` items of a list and counts the rest: `a,b,c + 2 more...`. */
export function joinTruncated(list: readonly string[], max = 3): string {
  if (list.length <= max) return list.join(',')
  return `${list.slice(0, max).join(',')} + ${list.length - max} more...`
}

/** The printer of a kind that has no columns of its own. */
export const NAME_AND_AGE = printer<KubeObject>([NAME, AGE], (object, now) => [
  object.metadata.name,
  age(object, now),
])
