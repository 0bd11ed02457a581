// The functions that a lesson's checks have in addition to those of Kubernetes' CEL.
import { fromJson, toJson } from '../../api/cel/json-values'
import { define, type Overload, READS_STRING } from '../../api/cel/library/overload'
import type { CostMeter } from '../../api/cel/meter'
import { type Boxed, boxBytes, fail, type Value } from '../../api/cel/values'
import { decodeBase64, encodeBase64 } from '../../std/base64'
import type { CheckHistory } from './history'
import { type QueryName, queries } from './queries'
import { splitWords } from './words'

interface CommandRun {
  readonly code: number
  /** Standard output and standard error, in the order in which they were written. */
  readonly output: string
}

/** What a check reads. A method throws an `ErrorValue` to fail the check. */
export interface CheckSources {
  /** Calls one of `queries`. Charges the meter for what it reads. */
  query(name: QueryName, args: readonly string[], meter: CostMeter): Value
  /** Begins to sample a history. Returns the earlier one instead, if one has the same key. */
  track(key: string, history: CheckHistory): CheckHistory
  /** Returns the step's latest finished command that begins so. Undefined if there is none. */
  ran(words: readonly string[]): CommandRun | undefined
  lab(): Value
}

/** The cost of parsing a call's argument and finding what it names. */
const lookUpCosts = { cost: (length = 0) => 100 + length }

export function sourceFunctions(sources: CheckSources): readonly Overload[] {
  const ran = (prefix: string) =>
    sources.ran(splitWords(prefix)) ??
    fail(`no command that begins with "${prefix}" has finished in this step`)
  return [
    ...[...queries].flatMap(([name, { overloads, result }]) =>
      overloads.map((params) =>
        define(
          `${name}(${params}) ${result}` as '_(T) T',
          (args, meter) => {
            const types = params.split(', ')
            const texts = args.map((arg, at) =>
              types[at] === 'dyn' ? JSON.stringify(toJson(arg, meter)) : String(arg),
            )
            return sources.query(name as QueryName, texts, meter)
          },
          lookUpCosts,
        ),
      ),
    ),
    define('ran(string) dyn', ([prefix]) => fromJson(ran(prefix)), lookUpCosts),
  ]
}

const numberOperators: readonly (readonly [string, (a: number, b: number) => Value])[] = [
  ['_+_(A, B) double', (a, b) => a + b],
  ['_-_(A, B) double', (a, b) => a - b],
  ['_*_(A, B) double', (a, b) => a * b],
  ['_/_(A, B) double', (a, b) => a / b],
  ['_==_(A, B) bool', (a, b) => a === b],
  ['_!=_(A, B) bool', (a, b) => a !== b],
]

/** JSON has one type of number, so an author can't know which fields CEL reads as an `int`. */
const mixedNumbers = (): readonly Overload[] =>
  numberOperators.flatMap(([signature, apply]) =>
    ['int, double', 'double, int'].map((params) =>
      define(signature.replace('A, B', params) as '_(T, T) T', ([a, b]) =>
        apply(Number(a), Number(b)),
      ),
    ),
  )

const orderings: readonly (readonly [string, (a: bigint, b: bigint) => boolean])[] = [
  ['_<_', (a, b) => a < b],
  ['_<=_', (a, b) => a <= b],
  ['_>_', (a, b) => a > b],
  ['_>=_', (a, b) => a >= b],
]

/** A quantity's identity is its value in billionths. */
const billionthsOf = ({ identity }: Boxed) => identity as bigint

const quantityOrderings = (): readonly Overload[] =>
  orderings.map(([name, holds]) =>
    define(`${name as '_'}(kubernetes.Quantity, kubernetes.Quantity) bool`, ([a, b]) =>
      holds(billionthsOf(a), billionthsOf(b)),
    ),
  )

/** Mixed arithmetic, `<` for quantities, and cel-go's `encoders` extension, for Secrets. */
export const convenienceFunctions = (): readonly Overload[] => [
  ...mixedNumbers(),
  ...quantityOrderings(),
  define('base64.decode(string) bytes', ([text]) => boxBytes(decodeBase64(text)), READS_STRING),
  define('base64.encode(bytes) string', ([{ value }]) => encodeBase64(value), READS_STRING),
]
