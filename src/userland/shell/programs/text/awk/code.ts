import type { Expression } from '../../../../regex/expression'
import type { Binary } from './syntax'
import type { Scalar } from './value'

/** Variables of a call are counted from its first argument, all others have places of their own. */
export interface Slot {
  readonly scope: 'global' | 'local'
  readonly number: number
}

export interface Jump {
  readonly do: 'go' | 'go if' | 'go unless' | 'each' | 'go unless read'
  to: number
}

/** What the machine does. Each takes its values from the stack and leaves its result there. */
export type Instruction =
  | { readonly do: 'push'; readonly value: Scalar | Expression }
  | { readonly do: 'load' | 'array'; readonly slot: Slot }
  | { readonly do: 'load field' | 'load element' | 'drop' | 'twin' }
  | { readonly do: 'keys'; readonly count: number }
  | {
      readonly do: 'store'
      readonly target: 'variable' | 'element' | 'field'
      readonly slot: Slot | undefined
      readonly operator: Binary | undefined
    }
  | {
      readonly do: 'step'
      readonly target: 'variable' | 'element' | 'field'
      readonly slot: Slot | undefined
      readonly by: 1 | -1
      readonly isAfter: boolean
    }
  | { readonly do: 'binary'; readonly operator: Binary }
  | { readonly do: 'join' | 'truth' | 'not' | 'minus' | 'plus' | 'in' }
  | { readonly do: 'match'; readonly isNegated: boolean }
  | Jump
  | { readonly do: 'walk' }
  | { readonly do: 'delete'; readonly isWhole: boolean }
  | { readonly do: 'getline'; readonly from: 'main' | 'file' | 'command'; readonly isKept: boolean }
  /** The text that was read or made last, and how that went. */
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
  /** Where it begins; known when all is compiled. */
  at: number
}

/** Instructions, and where the parts of the program begin among them. */
export interface Code {
  readonly instructions: readonly Instruction[]
  readonly begin: number
  readonly main: number
  readonly end: number
  /** Whether records are read at all. */
  readonly readsRecords: boolean
  readonly globals: ReadonlyMap<string, number>
}
