import { groupBy } from '../../../std/group-by'
import type { SqlParser } from './parser'
import type { SqlResult, SqlTable } from './tables'
import {
  compare,
  ExpressionParser,
  type SqlContext,
  type SqlExpression,
  type SqlRow,
  type SqlValue,
} from './values'

type TableLookup = (name: string, at: number) => SqlTable

interface Field {
  /**
   * The column's name. For an unaliased expression, it is PostgreSQL's name and MySQL's name,
   * separated by a NUL.
   */
  readonly name: string
  readonly value: SqlExpression
}

const clauseKeywords = ['from', 'where', 'group', 'order', 'limit', 'offset', 'having', 'union']

/** Parses and executes a `SELECT`, with joins, `GROUP BY`, `HAVING`, `ORDER BY` and `LIMIT`. */
export function select(context: SqlContext, parser: SqlParser, findTable: TableLookup): SqlResult {
  const isDistinct = parser.take('distinct')
  const expressions = new ExpressionParser(parser, context)
  const selectList = parser.list(() => parseField(parser, expressions))
  const source = parser.take('from')
    ? parseFrom(parser, context, findTable)
    : { names: [], rows: [new Map()] }
  let rows: readonly SqlRow[] = source.rows
  if (parser.take('where')) {
    const test = new ExpressionParser(parser, context).parse()
    rows = rows.filter((row) => Boolean(test(row, [])))
  }
  const fields = selectList.flatMap((field) => (field === '*' ? expandStar(source.names) : field))
  const keys = parser.take('group', 'by')
    ? parser.list(() => {
        const field = parser.peek.kind === 'number' && fields[Number(parser.next().text) - 1]
        return field ? field.value : new ExpressionParser(parser, context).parse()
      })
    : []
  const groups = groupRows(rows, keys, expressions.hasAggregate)
  const having = parser.take('having') ? new ExpressionParser(parser, context).parse() : undefined
  const matchingGroups = having
    ? groups.filter((group) => having(group[0] ?? new Map(), group))
    : groups
  let output = matchingGroups.map((group) => {
    const row = group[0] ?? new Map<string, SqlValue>()
    const values = fields.map(({ value }) => value(row, group))
    // `ORDER BY` can refer to the aliases in the select list.
    const seen = new Map([
      ...row,
      ...fields.map(({ name }, i) => [name, values[i] as SqlValue] as const),
    ])
    return { values, seen, group }
  })
  if (parser.take('order', 'by')) {
    const orders = parser.list(() => {
      const { kind, text } = parser.peek
      const value = new ExpressionParser(parser, context).parse()
      const isDescending = parser.take('desc')
      parser.take('asc')
      return { value, isDescending, position: kind === 'number' ? Number(text) : 0 }
    })
    output = output.toSorted((a, b) => {
      for (const { value, isDescending, position } of orders) {
        const [x, y] = [a, b].map(
          (item) =>
            (position > 0 ? item.values[position - 1] : value(item.seen, item.group)) ?? null,
        )
        const order = compare(x as SqlValue, y as SqlValue)
        if (order !== 0) return isDescending ? -order : order
      }
      return 0
    })
  }
  let values = output.map((item) => item.values)
  if (isDistinct) {
    const seen = new Set<string>()
    values = values.filter((row) => !seen.has(JSON.stringify(row)) && seen.add(JSON.stringify(row)))
  }
  const limit = parser.take('limit') ? Number(parser.next().text) : values.length
  const offset = parser.take('offset') ? Number(parser.next().text) : 0
  parser.take(';')
  if (parser.peek.kind !== 'end') parser.throwSyntaxError(parser.peek)
  const resultRows = values.slice(offset, offset + limit)
  return {
    tag: `SELECT ${resultRows.length}`,
    changed: 0,
    columns: fields.map(({ name }) => name),
    rows: resultRows,
  }
}

function parseField(parser: SqlParser, expressions: ExpressionParser): Field | '*' {
  if (parser.take('*') || /\.\*$/.test(parser.peek.text)) {
    if (/\.\*$/.test(parser.peek.text)) parser.next()
    return '*'
  }
  const first = parser.peek
  const value = expressions.parse()
  const sourceText = parser.sql.slice(first.at, parser.peek.at).trim()
  const isColumnName = first.kind === 'word' && /^[\w.]+$/.test(sourceText)
  const functionName = /^(\w+)\s*\(/.exec(sourceText)?.[1]?.toLowerCase()
  const defaultName = isColumnName
    ? (first.text.split('.').at(-1) as string)
    : (functionName ?? '?column?')
  const hasAlias =
    parser.take('as') || (parser.peek.kind === 'word' && !clauseKeywords.includes(parser.peek.text))
  return {
    name: hasAlias
      ? parser.next().text
      : defaultName === '?column?' || functionName
        ? `${defaultName}\0${sourceText}`
        : defaultName,
    value,
  }
}

interface Source {
  readonly names: readonly string[]
  readonly rows: readonly SqlRow[]
}

function parseTable(parser: SqlParser, findTable: TableLookup): Source {
  const { at } = parser.peek
  const name = parser.name()
  const table = findTable(name, at)
  const hasAlias =
    parser.take('as') ||
    (parser.peek.kind === 'word' &&
      !/^(join|inner|left|on|cross)$/.test(parser.peek.text) &&
      !clauseKeywords.includes(parser.peek.text))
  const alias = hasAlias ? parser.name() : (name.split('.').at(-1) as string)
  const rows = table.rows.map((row) => {
    const entries = table.columns.flatMap((column, i): [string, SqlValue][] => {
      const value = row[i] ?? null
      return [
        [column.name, value],
        [`${alias}.${column.name}`, value],
      ]
    })
    return new Map(entries)
  })
  return { names: table.columns.map((column) => `${alias}.${column.name}`), rows }
}

function parseFrom(parser: SqlParser, context: SqlContext, findTable: TableLookup): Source {
  let source = parseTable(parser, findTable)
  for (;;) {
    const isLeft = parser.take('left')
    if (isLeft) parser.take('outer')
    else parser.take('inner')
    const isCross = parser.take(',')
    if (!isCross && !parser.take('join')) return source
    const other = parseTable(parser, findTable)
    const test = parser.take('on') ? new ExpressionParser(parser, context).parse() : () => true
    const empty: SqlRow = new Map(
      other.names.flatMap((name) => [
        [name, null],
        [name.split('.')[1] as string, null],
      ]),
    )
    const rows = source.rows.flatMap((row) => {
      const joined = other.rows
        .map((second) => new Map([...second, ...row]))
        .filter((combined) => test(combined, []))
      return joined.length === 0 && isLeft ? [new Map([...empty, ...row])] : joined
    })
    source = { names: [...source.names, ...other.names], rows }
  }
}

function expandStar(names: readonly string[]): readonly Field[] {
  return names.map((name) => ({
    name: name.split('.')[1] as string,
    value: (row) => row.get(name) ?? null,
  }))
}

/**
 * Groups rows by the `GROUP BY` keys. Without keys, each row is its own group, unless an aggregate
 * function makes all rows one group.
 */
function groupRows(
  rows: readonly SqlRow[],
  keys: readonly SqlExpression[],
  hasAggregate: boolean,
): readonly (readonly SqlRow[])[] {
  if (keys.length === 0) return hasAggregate ? [rows] : rows.map((row) => [row])
  const groups = groupBy(rows, (row) => JSON.stringify(keys.map((key) => key(row, []))))
  return [...groups.values()]
}
