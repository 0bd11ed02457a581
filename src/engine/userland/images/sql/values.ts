import { compareText } from '../../../std/go-text'
import { likeMatcher } from '../../../std/regex/glob'
import type { ClientSession, Sessions } from '../servers/sessions'
import { throwSqlError } from './error'
import type { SqlParser } from './parser'

export type SqlValue = string | number | boolean | null

/**
 * A row's values, keyed by every name that a statement can use for a column, such as `id` and
 * `t.id`.
 */
export type SqlRow = ReadonlyMap<string, SqlValue>

/**
 * A compiled SQL expression, which computes a value for a row. Aggregate functions such as `count`
 * use all rows of the row's group.
 */
export type SqlExpression = (row: SqlRow, group: readonly SqlRow[]) => SqlValue

/** The server and session values that SQL functions such as `version()` and `user()` return. */
export interface SqlContext {
  readonly version: string
  readonly user: string
  readonly database: string
  /** Returns the current time, formatted as `2026-01-01 00:00:00`. */
  readonly now: () => string
  readonly isMysql: boolean
  /** Returns a MySQL system variable, such as `hostname`. Undefined if it isn't simulated. */
  readonly variable?: (name: string) => SqlValue | undefined
  readonly sessions: Sessions
  /** The client's session. Undefined in an init script. */
  readonly client: ClientSession | undefined
}

type SqlFunction = (values: readonly SqlValue[], context: SqlContext) => SqlValue

const text = (value: SqlValue | undefined) =>
  value === null || value === undefined ? '' : String(value)

const sleep: SqlFunction = ([time], { client, isMysql }) => {
  if (client && Number(time) > 0) client.sleepSeconds += Number(time)
  return isMysql ? 0 : ''
}

const functions: { readonly [name: string]: SqlFunction } = {
  abs: ([a]) => Math.abs(Number(a)),
  char_length: ([a]) => text(a).length,
  coalesce: (values) => values.find((value) => value !== null) ?? null,
  concat: (values) => values.map(text).join(''),
  connection_id: () => 8,
  current_database: (_, { database }) => database,
  database: (_, { database }) => database || null,
  ifnull: ([a = null, b = null]) => a ?? b,
  length: ([a]) => text(a).length,
  lower: ([a]) => text(a).toLowerCase(),
  now: (_, { now }) => now(),
  pg_is_in_recovery: () => false,
  pg_sleep: sleep,
  round: ([a, b]) => Number(Number(a).toFixed(Number(b ?? 0))),
  sleep,
  upper: ([a]) => text(a).toUpperCase(),
  user: (_, { user }) => `${user}@localhost`,
  version: (_, { version }) => version,
}

const constants: { readonly [name: string]: string } = {
  current_date: 'now',
  current_timestamp: 'now',
  current_user: 'user',
}

function aggregate(name: string, inner: SqlExpression | undefined): SqlExpression | undefined {
  const valuesOf = (group: readonly SqlRow[]) =>
    group.map((row) => (inner ? inner(row, group) : 1)).filter((value) => value !== null)
  const sum = (values: readonly SqlValue[]) =>
    values.reduce<number>((total, value) => total + Number(value), 0)
  const kinds: { readonly [name: string]: (values: readonly SqlValue[]) => SqlValue } = {
    avg: (values) => (values.length === 0 ? null : sum(values) / values.length),
    count: (values) => values.length,
    max: (values) =>
      values.reduce<SqlValue>((a, b) => (a === null || compare(b, a) > 0 ? b : a), null),
    min: (values) =>
      values.reduce<SqlValue>((a, b) => (a === null || compare(b, a) < 0 ? b : a), null),
    sum: (values) => (values.length === 0 ? null : sum(values)),
  }
  const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined
  return kind && ((_, group) => kind(valuesOf(group)))
}

export function compare(a: SqlValue, b: SqlValue): number {
  if (a === b) return 0
  const [x, y] = [Number(a), Number(b)]
  if (a !== '' && b !== '' && !Number.isNaN(x) && !Number.isNaN(y)) return x - y
  return compareText(String(a), String(b))
}

function like(value: SqlValue, pattern: SqlValue, ignoresCase: boolean): boolean {
  return likeMatcher(text(pattern), ignoresCase)(text(value))
}

const comparisons: { readonly [operator: string]: (order: number) => boolean } = {
  '=': (order) => order === 0,
  '<>': (order) => order !== 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '>': (order) => order > 0,
  '<=': (order) => order <= 0,
  '>=': (order) => order >= 0,
}

/** A recursive descent parser for SQL expressions, with one method for each precedence level. */
export class ExpressionParser {
  readonly #parser: SqlParser
  readonly #context: SqlContext
  /** Whether any parsed expression contains an aggregate function. */
  hasAggregate = false

  constructor(parser: SqlParser, context: SqlContext) {
    this.#parser = parser
    this.#context = context
  }

  parse(): SqlExpression {
    let left = this.#and()
    while (this.#parser.take('or')) {
      const [a, b] = [left, this.#and()]
      left = (row, group) => Boolean(a(row, group)) || Boolean(b(row, group))
    }
    return left
  }

  #and(): SqlExpression {
    let left = this.#not()
    while (this.#parser.take('and')) {
      const [a, b] = [left, this.#not()]
      left = (row, group) => Boolean(a(row, group)) && Boolean(b(row, group))
    }
    return left
  }

  #not(): SqlExpression {
    if (!this.#parser.take('not')) return this.#comparison()
    const inner = this.#not()
    return (row, group) => !inner(row, group)
  }

  #comparison(): SqlExpression {
    const parser = this.#parser
    const left = this.#sum()
    if (parser.take('is')) {
      const isNegated = parser.take('not')
      parser.expect('null')
      return (row, group) => (left(row, group) === null) !== isNegated
    }
    const isNegated = parser.take('not')
    const negateIfNeeded = (test: SqlExpression): SqlExpression =>
      isNegated ? (row, group) => !test(row, group) : test
    const ignoresCase = parser.peek.text === 'ilike' || this.#context.isMysql
    if (parser.take('like') || parser.take('ilike')) {
      const pattern = this.#sum()
      return negateIfNeeded((row, group) =>
        like(left(row, group), pattern(row, group), ignoresCase),
      )
    }
    if (parser.take('in')) {
      parser.expect('(')
      const list = parser.list(() => this.parse())
      parser.expect(')')
      return negateIfNeeded((row, group) =>
        list.some((expression) => compare(left(row, group), expression(row, group)) === 0),
      )
    }
    if (parser.take('between')) {
      const low = this.#sum()
      parser.expect('and')
      const high = this.#sum()
      return negateIfNeeded((row, group) => {
        const value = left(row, group)
        return compare(value, low(row, group)) >= 0 && compare(value, high(row, group)) <= 0
      })
    }
    const test = comparisons[parser.peek.text]
    if (!test || parser.peek.kind !== 'sign') return left
    parser.next()
    const right = this.#sum()
    return (row, group) => {
      const [a, b] = [left(row, group), right(row, group)]
      return a === null || b === null ? null : test(compare(a, b))
    }
  }

  #sum(): SqlExpression {
    let left = this.#product()
    for (;;) {
      const operator = this.#parser.peek.text
      if (!/^(\+|-|\|\|)$/.test(operator)) return left
      this.#parser.next()
      const [a, b] = [left, this.#product()]
      left = (row, group) => {
        const [x, y] = [a(row, group), b(row, group)]
        if (x === null || y === null) return null
        return operator === '||'
          ? text(x) + text(y)
          : Number(x) + (operator === '+' ? Number(y) : -Number(y))
      }
    }
  }

  #product(): SqlExpression {
    let left = this.#atom()
    for (;;) {
      const operator = this.#parser.peek.text
      if (!/^[*/%]$/.test(operator)) return left
      this.#parser.next()
      const [a, b] = [left, this.#atom()]
      left = (row, group) => {
        const [x, y] = [Number(a(row, group)), Number(b(row, group))]
        if (operator === '*') return x * y
        if (y === 0)
          return this.#context.isMysql
            ? null
            : throwSqlError({ kind: 'other', text: 'division by zero' })
        if (operator === '%') return x % y
        const isIntegerDivision =
          Number.isInteger(x) && Number.isInteger(y) && !this.#context.isMysql
        return isIntegerDivision ? Math.trunc(x / y) : x / y
      }
    }
  }

  #atom(): SqlExpression {
    const parser = this.#parser
    const token = parser.next()
    let value = this.#primary(token)
    while (parser.take('::')) {
      const type = parser.name()
      const inner = value
      if (/^(int|numeric|float|real|double)/.test(type))
        value = (row, group) => Number(inner(row, group))
      else if (type === 'text') value = (row, group) => text(inner(row, group))
    }
    return value
  }

  #primary(token: SqlParser['peek']): SqlExpression {
    const parser = this.#parser
    const { kind, text: name, at } = token
    if (kind === 'text') return () => name
    if (kind === 'number') return () => Number(name)
    if (name === '-') {
      const inner = this.#atom()
      return (row, group) => -Number(inner(row, group))
    }
    if (name === '(') {
      const inner = this.parse()
      parser.expect(')')
      return inner
    }
    if (name === '@' && parser.take('@')) {
      const variable = parser.name()
      const { limits } = this.#context.sessions
      return () => limits.get(variable) ?? this.#context.variable?.(variable) ?? ''
    }
    if (kind !== 'word') return parser.throwSyntaxError(token)
    if (name === 'null' || name === 'default') return () => null
    if (name === 'true' || name === 'false') return () => name === 'true'
    const constant = Object.hasOwn(constants, name) ? constants[name] : undefined
    if (constant && parser.peek.text !== '(') {
      return constant === 'user' ? () => this.#context.user : () => this.#context.now()
    }
    if (parser.take('(')) return this.#call(name)
    return (row) => {
      const value = row.get(name) ?? row.get(name.split('.').at(-1) as string)
      return value === undefined ? throwSqlError({ kind: 'no column', name, at }) : value
    }
  }

  #call(name: string): SqlExpression {
    const parser = this.#parser
    const isStar = parser.take('*')
    parser.take('distinct')
    const args = isStar || parser.peek.text === ')' ? [] : parser.list(() => this.parse())
    parser.expect(')')
    const aggregated = aggregate(name, args[0])
    if (aggregated) {
      this.hasAggregate = true
      return aggregated
    }
    const sqlFunction = Object.hasOwn(functions, name) ? functions[name] : undefined
    if (!sqlFunction) {
      const text = this.#context.isMysql
        ? `FUNCTION ${name} does not exist`
        : `function ${name}() does not exist`
      return throwSqlError({ kind: 'other', text })
    }
    return (row, group) =>
      sqlFunction(
        args.map((arg) => arg(row, group)),
        this.#context,
      )
  }
}
