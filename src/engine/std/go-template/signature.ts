// Declares template functions with their Go parameter types, which the executor checks.
import type { Dict, GoValue } from './values'

/** What a function receives for each parameter type. Any other name is the type of a struct. */
interface Parameters {
  /** `interface{}`: a missing value arrives as null. */
  any: GoValue
  /** `reflect.Value`: a missing value arrives as undefined. */
  value: GoValue
  string: string
  int: number
  float64: number
  bool: boolean
  map: Dict
  slice: readonly GoValue[]
}

type Argument<Name> = Name extends keyof Parameters ? Parameters[Name] : Dict

type Arguments<Signature> = Signature extends `${infer First} ${infer Rest}`
  ? [Argument<First>, ...Arguments<Rest>]
  : Signature extends `...${infer Name}`
    ? [Argument<Name>[]]
    : Signature extends ''
      ? []
      : [Argument<Signature>]

export interface TemplateFunction {
  readonly parameters: readonly string[]
  /** The type of further arguments, which `run` gets as one list. Undefined if there are none. */
  readonly variadic: string | undefined
  run(...args: GoValue[]): GoValue
}

export type Functions = { readonly [name: string]: TemplateFunction }

/** Declares a function. `signature` lists its parameter types, such as `int string ...any`. */
export function func<Signature extends string>(
  signature: Signature,
  run: (...args: Arguments<Signature>) => GoValue,
): TemplateFunction {
  const [fixed = '', variadic] = signature.split('...')
  return { parameters: fixed.match(/\S+/g) ?? [], variadic, run: run as TemplateFunction['run'] }
}
