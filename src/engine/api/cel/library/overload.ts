// How the libraries declare a function: cel-go's `decls.OverloadDecl`, with its binding and cost.
import type { Bytes } from '../../../std/bytes'
import type { CostMeter } from '../meter'
import { type CelType, DYN, isTypeVariable } from '../types'
import { type Boxed, isList, type MapValue, type Optional, typeNameOf, type Value } from '../values'

/** What the cost estimator knows about an operand. */
export interface CelOperand {
  readonly type: CelType
  /** The largest size that the operand can have. */
  readonly size: number
  /** The largest size of an item, if the operand is a list. */
  readonly itemSize: number
  /** Undefined unless the operand is a literal. */
  readonly literal: Value | undefined
}

/** The size of an operand that nothing bounds. */
export const UNKNOWN_SIZE = 2 ** 64

export interface Costs {
  /** The cost of a call, from the sizes of its operands. Undefined if the cost is 1. */
  readonly cost?: (a: number, b: number) => number
  /** The estimated cost. Undefined if it is `cost` for the operands' largest sizes. */
  readonly estimate?: (a: CelOperand, b: CelOperand, c?: CelOperand) => number
  /** The largest size of the result. Undefined if the estimator doesn't know it. */
  readonly resultSize?: (a: CelOperand, b: CelOperand, c?: CelOperand) => number
}

export interface Overload extends Costs {
  readonly name: string
  readonly isMethod: boolean
  /** The parameter types, the receiver first. */
  readonly params: readonly CelType[]
  readonly result: CelType
  run(args: readonly Value[], meter: CostMeter): Value
}

/** The cost of reading `size` characters: cel-go's `StringTraversalCostFactor`. */
export const traversal = (size: number): number => Math.ceil(size * 0.1)

/** The costs of a function that reads its first operand once. */
export const READS_STRING: Costs = { cost: traversal }

/**
 * The JavaScript type of each CEL type in a signature. A library adds the types that it defines.
 */
export interface NativeTypes {
  bool: boolean
  int: bigint
  double: number
  string: string
  uint: Boxed<bigint>
  bytes: Boxed<Bytes>
  duration: Boxed<bigint>
  timestamp: Boxed<bigint>
}

type Native<Name> = Name extends keyof NativeTypes
  ? NativeTypes[Name]
  : Name extends `list<${string}`
    ? readonly Value[]
    : Name extends `map<${string}`
      ? MapValue
      : Name extends `optional_type<${string}`
        ? Optional
        : Value

type NativeList<List> = List extends ''
  ? []
  : List extends `${infer First}, ${infer Rest}`
    ? [Native<First>, ...NativeList<Rest>]
    : [Native<List>]

type Arguments<Signature> = Signature extends `(${infer Receiver}) ${infer Rest}`
  ? [Native<Receiver>, ...Arguments<Rest>]
  : Signature extends `${string}(${infer List}) ${string}`
    ? NativeList<List>
    : never

/**
 * Declares an overload by a signature in Go's style: `size(list<T>) int` for a function, and
 * `(string) contains(string) bool` for a method. Single letters are type parameters.
 */
export function define<const Signature extends string>(
  signature: Signature,
  run: (args: Arguments<Signature>, meter: CostMeter) => Value,
  costs: Costs = {},
): Overload {
  const [, receiver, name = '', list = '', result = ''] =
    /^(?:\((\S+)\) )?([^(]+)\((.*)\) (\S+)$/.exec(signature)!
  const params = [...(receiver ? [receiver] : []), ...(list ? list.split(', ') : [])]
  return {
    name,
    isMethod: receiver !== undefined,
    params: params.map(parseType),
    result: parseType(result),
    run: run as unknown as Overload['run'],
    ...costs,
  }
}

/** Parses `map<K,list<V>>`. Only the last parameter may have parameters of its own. */
function parseType(text: string): CelType {
  const [, name = '', first, second] = /^([^<]+)(?:<(?:(\w+),)?(.+)>)?$/.exec(text)!
  return { name, params: [first, second].filter((param) => param !== undefined).map(parseType) }
}

/** Whether values have an overload's parameter types. Like cel-go, checks a list's first item. */
export function acceptsArguments({ params }: Overload, args: readonly Value[]): boolean {
  return params.every((param, i) => hasType(args[i]!, param))
}

function hasType(value: Value, type: CelType): boolean {
  if (type.name === DYN.name || isTypeVariable(type)) return true
  if (typeNameOf(value) !== type.name) return false
  return !isList(value) || value.length === 0 || hasType(value[0]!, type.params[0]!)
}
