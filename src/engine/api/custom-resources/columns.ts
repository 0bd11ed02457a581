// Prints a custom resource's `additionalPrinterColumns`: apiextensions-apiserver's `tableconvertor`.

import { sortedJson } from '../../std/go-text'
import type { CustomResourceColumnDefinition } from '../generated/apiextensions-v1'
import { findByPath } from '../json-path/evaluate'
import { JsonPathError, parseJsonPath } from '../json-path/syntax'
import { humanDuration, parseTime } from '../machinery/time'
import type { KubeObject } from '../object'
import { AGE, NAME, type Printer, type TableCell, type TableColumn } from '../tables/column'

const ageColumn: CustomResourceColumnDefinition = {
  name: 'Age',
  type: 'date',
  description: AGE.description,
  jsonPath: '.metadata.creationTimestamp',
}

/** As upstream, a column whose JSONPath doesn't parse is dropped, along with the later columns. */
export function customPrinter(declared: readonly CustomResourceColumnDefinition[] = []): Printer {
  const all = declared.length > 0 ? declared : [ageColumn]
  const broken = all.findIndex(
    ({ jsonPath }) => !unlessInvalid(() => parseJsonPath(`{${jsonPath}}`)),
  )
  const columns = broken < 0 ? all : all.slice(0, broken)
  return {
    columns: [NAME, ...columns.map(toColumn)],
    cells: (object, now) => [
      object.metadata.name,
      ...columns.map((column) => cellOf(column, object, now)),
    ],
  }
}

function unlessInvalid<T>(evaluate: () => T): T | undefined {
  try {
    return evaluate()
  } catch (error) {
    if (error instanceof JsonPathError) return undefined
    throw error
  }
}

function toColumn(column: CustomResourceColumnDefinition): TableColumn {
  const { name, format = '', priority = 0, jsonPath } = column
  const description =
    column.description || `Custom resource definition column (in JSONPath format): ${jsonPath}`
  return { name, type: column.type as TableColumn['type'], format, description, priority }
}

function cellOf(
  column: CustomResourceColumnDefinition,
  object: KubeObject,
  now: number,
): TableCell {
  const template = `{${column.jsonPath}}`
  const value = unlessInvalid(() => findByPath(template, object, { allowsMissing: true }))?.[0]?.[0]
  if (value === undefined || value === null) return null
  switch (column.type) {
    case 'string':
      return typeof value === 'object' ? sortedJson(value) : String(value)
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null
    case 'date':
      return typeof value === 'string' ? ageOf(value, now) : null
    default:
      return typeof value === column.type ? (value as TableCell) : null
  }
}

function ageOf(timestamp: string, now: number): string {
  if (timestamp === '') return '<unknown>'
  const time = parseTime(timestamp)
  return time === undefined ? '<invalid>' : humanDuration(now - time)
}
