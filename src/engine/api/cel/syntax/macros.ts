// The macros of cel-go's `parser`, and of its optional, list and two-variable extensions.
import type { Value } from '../values'
import { ACCUMULATOR, type Expr, type ExprOf, Issue, qualifiedName } from './ast'

type Call = ExprOf<'call'>
type Loop = Pick<ExprOf<'comprehension'>, 'initial' | 'step'> & Partial<ExprOf<'comprehension'>>

/** Creates the nodes of one expansion, all at the macro's offset. */
class Builder {
  readonly at: number
  readonly accumulator: Expr

  constructor(at: number) {
    this.at = at
    this.accumulator = this.ident(ACCUMULATOR)
  }

  ident(name: string): Expr {
    return { is: 'ident', at: this.at, name }
  }

  literal(value: Value): Expr {
    return { is: 'literal', at: this.at, value }
  }

  call(name: string, ...args: Expr[]): Expr {
    return { is: 'call', at: this.at, name, args }
  }

  method(target: Expr, name: string, ...args: Expr[]): Expr {
    return { is: 'call', at: this.at, name, target, args }
  }

  list(...items: Expr[]): Expr {
    return { is: 'list', at: this.at, items: items.map((value) => ({ value, isOptional: false })) }
  }

  /** A loop step that is skipped for the items that fail `filter`, if there is one. */
  filtered(step: Expr, filter: Expr | undefined): Expr {
    return filter ? this.call('_?_:_', filter, step, this.accumulator) : step
  }

  loop(range: Expr, variables: readonly string[], parts: Loop): Expr {
    const defaults = { condition: this.literal(true), result: this.accumulator }
    return { is: 'comprehension', at: this.at, range, variables, ...defaults, ...parts }
  }

  /** Evaluates `body` with `name` bound to `value`. */
  bind(name: string, value: Expr, body: Expr): Expr {
    return { is: 'bind', at: this.at, name, value, body }
  }
}

/** The arguments of a loop macro: `range.name(variables…, filter, body)`. */
interface LoopCall {
  readonly range: Expr
  readonly variables: readonly string[]
  /** Undefined if the call has no filter. */
  readonly filter: Expr | undefined
  readonly body: Expr
}

type Expander = (b: Builder, call: LoopCall) => Expr

const all: Expander = (b, { range, variables, body }) =>
  b.loop(range, variables, {
    initial: b.literal(true),
    condition: b.call('@not_strictly_false', b.accumulator),
    step: b.call('_&&_', b.accumulator, body),
  })

const exists: Expander = (b, { range, variables, body }) =>
  b.loop(range, variables, {
    initial: b.literal(false),
    condition: b.call('@not_strictly_false', b.call('!_', b.accumulator)),
    step: b.call('_||_', b.accumulator, body),
  })

const existsOne: Expander = (b, { range, variables, body }) =>
  b.loop(range, variables, {
    initial: b.literal(0n),
    step: b.filtered(b.call('_+_', b.accumulator, b.literal(1n)), body),
    result: b.call('_==_', b.accumulator, b.literal(1n)),
  })

const map: Expander = (b, { range, variables, filter, body }) =>
  b.loop(range, variables, {
    initial: b.list(),
    step: b.filtered(b.call('@append', b.accumulator, b.list(body)), filter),
  })

const filter: Expander = (b, call) =>
  map(b, { ...call, filter: call.body, body: b.ident(call.variables[0]!) })

const insertEntries = (b: Builder, call: LoopCall, entry: readonly Expr[]): Expr =>
  b.loop(call.range, call.variables, {
    initial: { is: 'map', at: b.at, entries: [] },
    step: b.filtered(b.call('cel.@mapInsert', b.accumulator, ...entry), call.filter),
  })

const transformMap: Expander = (b, call) =>
  insertEntries(b, call, [b.ident(call.variables[0]!), call.body])

const transformMapEntry: Expander = (b, call) => insertEntries(b, call, [call.body])

const sortBy: Expander = (b, call) => {
  const input = b.ident('@input')
  const keys = map(b, { ...call, range: input })
  return b.bind('@input', call.range, b.method(input, '@sortByAssociatedKeys', keys))
}

const optFlatMap: Expander = (b, { range, variables, body }) => {
  const input = b.ident('@input')
  const mapped = b.bind(variables[0]!, b.method(input, 'value'), body)
  const result = b.call('_?_:_', b.method(input, 'hasValue'), mapped, b.call('optional.none'))
  return b.bind('@input', range, result)
}

const optMap: Expander = (b, call) =>
  optFlatMap(b, { ...call, body: b.call('optional.of', call.body) })

/** The loop macros by name and argument count, each with its number of variables. */
const MACROS = new Map<string, readonly [Expander, number]>([
  ['all/2', [all, 1]],
  ['all/3', [all, 2]],
  ['exists/2', [exists, 1]],
  ['exists/3', [exists, 2]],
  ['exists_one/2', [existsOne, 1]],
  ['exists_one/3', [existsOne, 2]],
  ['existsOne/3', [existsOne, 2]],
  ['map/2', [map, 1]],
  ['map/3', [map, 1]],
  ['filter/2', [filter, 1]],
  ['transformList/3', [map, 2]],
  ['transformList/4', [map, 2]],
  ['transformMap/3', [transformMap, 2]],
  ['transformMap/4', [transformMap, 2]],
  ['transformMapEntry/3', [transformMapEntry, 2]],
  ['transformMapEntry/4', [transformMapEntry, 2]],
  ['sortBy/2', [sortBy, 1]],
  ['optMap/2', [optMap, 1]],
  ['optFlatMap/2', [optFlatMap, 1]],
])

/**
 * Expands a call if it is a macro, and otherwise returns it. Throws an `Issue` if it is misused.
 */
export function expandMacro(call: Call, hasBindings: boolean): Expr {
  const { name, target, args, at } = call
  if (!target) return name === 'has' && args.length === 1 ? presenceTest(args[0]!, at) : call
  const isBind = hasBindings && name === 'bind' && qualifiedName(target) === 'cel'
  if (isBind && args.length === 3 && args[0]?.is === 'ident') {
    return new Builder(at).bind(args[0].name, args[1]!, args[2]!)
  }
  const macro = MACROS.get(`${name}/${args.length}`)
  if (!macro) return call
  const [expand, count] = macro
  const variables = args.slice(0, count).map((arg) => {
    if (arg.is === 'ident') return arg.name
    const isMapping = name === 'map' || name === 'filter'
    throw new Issue(
      isMapping ? 'argument is not an identifier' : 'argument must be a simple name',
      arg.at,
    )
  })
  if (variables[0] === variables[1]) {
    throw new Issue(`duplicate variable name: ${variables[0]}`, args[1]!.at)
  }
  const filter = args.length > count + 1 ? args[count] : undefined
  return expand(new Builder(at), { range: target, variables, filter, body: args.at(-1)! })
}

function presenceTest(arg: Expr, at: number): Expr {
  if (arg.is === 'select' && arg.mode !== 'optional') return { ...arg, at, mode: 'presence' }
  throw new Issue('invalid argument to has() macro', arg.at)
}
