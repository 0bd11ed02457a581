// `-o custom-columns`: kubectl's `CustomColumnsPrinter`.

import { findByPath } from '../../../api/json-path/evaluate'
import { JsonPathError, parseJsonPath } from '../../../api/json-path/syntax'
import type { KubeObject } from '../../../api/object'
import { textOf } from '../../../std/bytes'
import { goValue } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { relaxedPath } from './json-path'
import { withoutEscapes } from './table'

export interface CustomColumn {
  readonly heading: string
  readonly path: string
}

/**
 * Parses `-o custom-columns=…` or `-o custom-columns-file=…`. Undefined for any other output
 * format.
 */
export function customColumnsOf(call: Call): readonly CustomColumn[] | undefined {
  const output = call.flags.text('output')
  const [, name, inlineArgument] = /^(custom-columns(?:-file)?)(?:=([\s\S]*))?$/.exec(output) ?? []
  if (name === undefined) return undefined
  const argument = inlineArgument || call.flags.text('template')
  if (argument === '')
    throw new CliFailure('custom-columns format specified but no custom columns given')
  return name === 'custom-columns' ? parseColumns(argument) : readColumnsFile(call, argument)
}

function parseColumns(text: string): readonly CustomColumn[] {
  return text.split(',').map((part) => {
    const colon = part.indexOf(':')
    if (colon < 0) {
      throw new CliFailure(
        `unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`,
      )
    }
    return { heading: part.slice(0, colon), path: parseColumnPath(part.slice(colon + 1)) }
  })
}

/**
 * Reads a custom columns file, which has the headings on its first line and the JSONPaths on its
 * second.
 */
function readColumnsFile({ env }: Call, path: string): readonly CustomColumn[] {
  const read = env.files.read(path)
  if (!read.ok) {
    throw new CliFailure(
      `error reading template ${path}, open ${path}: no such file or directory\n`,
    )
  }
  const [first = '', second = ''] = textOf(read.value).split('\n')
  const splitFields = (line: string) => line.split(/\s+/).filter((field) => field !== '')
  const headings = splitFields(first)
  const paths = splitFields(second)
  if (headings.length !== paths.length) {
    throw new CliFailure(
      `number of headers (${headings.length}) and field specifications (${paths.length}) don't match`,
    )
  }
  return headings.map((heading, index) => ({
    heading,
    path: parseColumnPath(paths[index] as string),
  }))
}

function parseColumnPath(text: string): string {
  try {
    const path = relaxedPath(text)
    parseJsonPath(path)
    return path
  } catch (error) {
    throw error instanceof JsonPathError ? new CliFailure(error.message) : error
  }
}

/** Returns the cells of one object's row. A missing field is shown as `<none>`. */
export function customCells(columns: readonly CustomColumn[], object: KubeObject): string[] {
  return columns.map(({ path }) => {
    try {
      const values = findByPath(path, object, { allowsMissing: true })[0] ?? []
      return values.length === 0 ? '<none>' : values.map(cellText).join(',')
    } catch (error) {
      throw error instanceof JsonPathError ? new CliFailure(error.message) : error
    }
  })
}

const cellText = (value: unknown) => withoutEscapes(goValue(value))
