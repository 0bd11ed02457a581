import type { Task } from '../../../../sim/task'
import type { FileNode } from '../../../files/node'
import type { Process } from '../../process'

export interface Found {
  readonly path: string
  readonly name: string
  readonly node: FileNode
  readonly depth: number
  /** What is in it is not looked at. */
  isPruned: boolean
}

export type Test = (found: Found) => Task<boolean>

/** What an expression asks for, and what it says of the search as a whole. */
export interface Search {
  test: Test
  depthMin: number
  depthMax: number
  /** What is in a folder comes before it. */
  isDeepFirst: boolean
  follows: boolean
  /** Nothing more is looked at. */
  isOver: boolean
  /** What is still to be done when all has been found; false: it failed. */
  readonly finishers: (() => Task<boolean>)[]
}

/** Words of an expression, taken one after the other. */
export interface Words {
  readonly process: Process
  readonly search: Search
  /** The value of a primary; the fault when there is none. */
  value(name: string): string
  next(): string | undefined
}

/** Says in its message what is wrong with an expression. */
export class ExpressionFault extends Error {}

// biome-ignore lint/correctness/useYield: it never has to wait
export const always: Test = function* () {
  return true
}
