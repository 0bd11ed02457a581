import type { Parser } from './parser'
import type { Result, Table } from './tables'
import {
  compare,
  type Expression,
  Expressions,
  type Row,
  type Surroundings,
  type Value,
} from './values'

type Find = (name: string, at: number) => Table

interface Field {
  /**
   * The column's name. For an unaliased expression, it is PostgreSQL's name and MySQL's name,
   * separated by a NUL.
   */
  readonly name: string
  readonly value: Expression
}

const ends = ['from', 'where', 'group', 'order', 'limit', 'offset', 'having', 'union']

/** Parses and executes a `SELECT`, with joins, `GROUP BY`, `HAVING`, `ORDER BY` and `LIMIT`. */
export function select(about: Surroundings, parser: Parser, find: Find): Result {
  const isDistinct = parser.take('distinct')
  const expressions = new Expressions(parser, about)
  const wanted = parser.list(() => readField(parser, expressions))
  const source = parser.take('from')
    ? readSource(parser, about, find)
    : { names: [], rows: [new Map()] }
  let rows: readonly Row[] = source.rows
  if (parser.take('where')) {
    const test = new Expressions(parser, about).read()
    rows = rows.filter((row) => Boolean(test(row, [])))
  }
  const keys = parser.take('group', 'by')
    ? parser.list(() => new Expressions(parser, about).read())
    : []
  const fields = wanted.flatMap((field) => (field === '*' ? allOf(source.names) : field))
  const groups = groupsOf(rows, keys, expressions.hasAggregate)
  const having = parser.take('having') ? new Expressions(parser, about).read() : undefined
  const kept = having ? groups.filter((group) => having(group[0] ?? new Map(), group)) : groups
  let output = kept.map((group) => {
    const row = group[0] ?? new Map<string, Value>()
    const values = fields.map(({ value }) => value(row, group))
    // `ORDER BY` can refer to the aliases in the select list.
    const seen = new Map([
      ...row,
      ...fields.map(({ name }, i) => [name, values[i] as Value] as const),
    ])
    return { values, seen, group }
  })
  if (parser.take('order', 'by')) {
    const orders = parser.list(() => {
      const { kind, text } = parser.peek
      const value = new Expressions(parser, about).read()
      const isDown = parser.take('desc')
      parser.take('asc')
      return { value, isDown, place: kind === 'number' ? Number(text) : 0 }
    })
    output = output.toSorted((a, b) => {
      for (const { value, isDown, place } of orders) {
        const [x, y] = [a, b].map(
          (one) => (place > 0 ? one.values[place - 1] : value(one.seen, one.group)) ?? null,
        )
        const order = compare(x as Value, y as Value)
        if (order !== 0) return isDown ? -order : order
      }
      return 0
    })
  }
  let values = output.map((one) => one.values)
  if (isDistinct) {
    const seen = new Set<string>()
    values = values.filter((row) => !seen.has(JSON.stringify(row)) && seen.add(JSON.stringify(row)))
  }
  const limit = parser.take('limit') ? Number(parser.next().text) : values.length
  const offset = parser.take('offset') ? Number(parser.next().text) : 0
  parser.take(';')
  if (parser.peek.kind !== 'end') parser.fault(parser.peek)
  const shown = values.slice(offset, offset + limit)
  return {
    tag: `SELECT ${shown.length}`,
    changed: 0,
    columns: fields.map(({ name }) => name),
    rows: shown,
  }
}

function readField(parser: Parser, expressions: Expressions): Field | '*' {
  if (parser.take('*') || /\.\*$/.test(parser.peek.text)) {
    if (/\.\*$/.test(parser.peek.text)) parser.next()
    return '*'
  }
  const first = parser.peek
  const value = expressions.read()
  const written = parser.sql.slice(first.at, parser.peek.at).trim()
  const isName = first.kind === 'word' && /^[\w.]+$/.test(written)
  const called = /^(\w+)\s*\(/.exec(written)?.[1]?.toLowerCase()
  const usual = isName ? (first.text.split('.').at(-1) as string) : (called ?? '?column?')
  const isNamed =
    parser.take('as') || (parser.peek.kind === 'word' && !ends.includes(parser.peek.text))
  return {
    name: isNamed
      ? parser.next().text
      : usual === '?column?' || called
        ? `${usual}\0${written}`
        : usual,
    value,
  }
}

interface Source {
  readonly names: readonly string[]
  readonly rows: readonly Row[]
}

function readTable(parser: Parser, find: Find): Source {
  const { at } = parser.peek
  const name = parser.name()
  const table = find(name, at)
  const isNamed =
    parser.take('as') ||
    (parser.peek.kind === 'word' &&
      !/^(join|inner|left|on|cross)$/.test(parser.peek.text) &&
      !ends.includes(parser.peek.text))
  const alias = isNamed ? parser.name() : (name.split('.').at(-1) as string)
  const rows = table.rows.map((row) => {
    const entries = table.columns.flatMap((column, i): [string, Value][] => {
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

function readSource(parser: Parser, about: Surroundings, find: Find): Source {
  let source = readTable(parser, find)
  for (;;) {
    const isLeft = parser.take('left')
    if (isLeft) parser.take('outer')
    else parser.take('inner')
    const isCross = parser.take(',')
    if (!isCross && !parser.take('join')) return source
    const other = readTable(parser, find)
    const test = parser.take('on') ? new Expressions(parser, about).read() : () => true
    const empty: Row = new Map(
      other.names.flatMap((name) => [
        [name, null],
        [name.split('.')[1] as string, null],
      ]),
    )
    const rows = source.rows.flatMap((row) => {
      const joined = other.rows
        .map((second) => new Map([...second, ...row]))
        .filter((both) => test(both, []))
      return joined.length === 0 && isLeft ? [new Map([...empty, ...row])] : joined
    })
    source = { names: [...source.names, ...other.names], rows }
  }
}

function allOf(names: readonly string[]): readonly Field[] {
  return names.map((name) => ({
    name: name.split('.')[1] as string,
    value: (row) => row.get(name) ?? null,
  }))
}

/**
 * Groups rows by the `GROUP BY` keys. Without keys, each row is its own group, unless an aggregate
 * function makes all rows one group.
 */
function groupsOf(
  rows: readonly Row[],
  keys: readonly Expression[],
  hasAggregate: boolean,
): readonly (readonly Row[])[] {
  if (keys.length === 0) return hasAggregate ? [rows] : rows.map((row) => [row])
  const groups = new Map<string, Row[]>()
  for (const row of rows) {
    const key = JSON.stringify(keys.map((one) => one(row, [])))
    const group = groups.get(key)
    if (group) group.push(row)
    else groups.set(key, [row])
  }
  return [...groups.values()]
}
