// The bytecode that the awk compiler emits and the interpreter runs.
import type { Expression } from '../../../../../std/regex/expression'
import type { AwkBinaryOperator } from './syntax'
import type { Scalar } from './value'

/** Where a variable is stored: the index of a function parameter, or an index into the globals. */
export interface Slot {
  readonly scope: 'global' | 'local'
  readonly number: number
}

/**
 * A branch to the instruction at index `to`. `go if` and `go unless` pop their condition. `each`
 * pushes the next key of a for-in loop, or jumps if there is none. `go unless read` jumps if the
 * last `getline` read no record, or the last `sub` or `gsub` replaced nothing.
 */
export interface Jump {
  readonly do: 'go' | 'go if' | 'go unless' | 'each' | 'go unless read'
  to: number
}

/**
 * An instruction of awk's stack-based interpreter. It pops its operands and pushes its result. The
 * less obvious opcodes are:
 * - `twin`: duplicate the top of the stack.
 * - `keys`: join array subscripts with SUBSEP.
 * - `step`: `++` or `--`.
 * - `join`: concatenate two strings.
 * - `walk`: push an iterator over an array's keys.
 */
export type AwkInstruction =
  | { readonly do: 'push'; readonly value: Scalar | Expression }
  | { readonly do: 'load' | 'array'; readonly slot: Slot }
  | { readonly do: 'load field' | 'load element' | 'drop' | 'twin' }
  | { readonly do: 'keys'; readonly count: number }
  | {
      readonly do: 'store'
      readonly target: 'variable' | 'element' | 'field'
      readonly slot: Slot | undefined
      readonly operator: AwkBinaryOperator | undefined
    }
  | {
      readonly do: 'step'
      readonly target: 'variable' | 'element' | 'field'
      readonly slot: Slot | undefined
      readonly by: 1 | -1
      /** Whether the operator is postfix, as in `x++`, which yields the value before the change. */
      readonly isPostfix: boolean
    }
  | { readonly do: 'binary'; readonly operator: AwkBinaryOperator }
  | { readonly do: 'join' | 'truth' | 'not' | 'minus' | 'plus' | 'in' }
  | { readonly do: 'match'; readonly isNegated: boolean }
  | Jump
  | { readonly do: 'walk' }
  | { readonly do: 'delete'; readonly isWholeArray: boolean }
  | {
      readonly do: 'getline'
      readonly from: 'main' | 'file' | 'command'
      readonly hasTarget: boolean
    }
  /**
   * `read` pushes the string that the last `getline`, `sub` or `gsub` produced, and `status` pushes
   * that call's return value.
   */
  | { readonly do: 'read' | 'status' }
  | { readonly do: 'builtin'; readonly name: string; readonly count: number }
  | { readonly do: 'call'; readonly routine: CompiledRoutine; readonly count: number }
  | {
      readonly do: 'print'
      readonly isFormatted: boolean
      readonly count: number
      readonly to: '>' | '>>' | '|' | undefined
    }
  | { readonly do: 'in range'; readonly number: number }
  | { readonly do: 'open range' | 'close range'; readonly number: number }
  | { readonly do: 'return' | 'exit' | 'next' | 'nextfile' | 'end' }

export interface CompiledRoutine {
  readonly name: string
  readonly parameters: readonly string[]
  /** The index of the function's first instruction. Set when its body is compiled. */
  entryPoint: number
}

/**
 * A compiled awk program. `begin`, `main` and `end` are the instruction indexes at which the BEGIN,
 * per-record and END rules start.
 */
export interface AwkBytecode {
  readonly instructions: readonly AwkInstruction[]
  readonly begin: number
  readonly main: number
  readonly end: number
  /** False if the program has only BEGIN rules, in which case awk does not read its input. */
  readonly readsRecords: boolean
  /** The slot index of each global variable, by name. */
  readonly globals: ReadonlyMap<string, number>
}
