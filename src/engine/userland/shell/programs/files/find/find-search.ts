// The types that the parser and the directory walk of `find` share.
import type { Task } from '../../../../../sim/task'
import type { FileNode } from '../../../../files/node'
import type { Process } from '../../../process'

/** A file that `find` is visiting. */
export interface FoundFile {
  readonly path: string
  readonly name: string
  readonly node: FileNode
  readonly depth: number
  /** Set by `-prune`: `find` does not descend into this directory. */
  isPruned: boolean
}

/** A test, an action or a whole expression of `find`, evaluated for one file. */
export type FindPredicate = (found: FoundFile) => Task<boolean>

/**
 * A parsed `find` expression: its predicate, its global options and the state that its actions
 * share.
 */
export interface FindSearch {
  test: FindPredicate
  depthMin: number
  depthMax: number
  /** Whether a directory's contents are evaluated before the directory itself (`-depth`). */
  isDepthFirst: boolean
  followsSymlinks: boolean
  /** Set by `-quit`: `find` visits no more files. */
  hasQuit: boolean
  /**
   * The `-exec … {} +` commands, which run after the directory walk. Each returns false if it
   * fails.
   */
  readonly deferredCommands: (() => Task<boolean>)[]
}

/** Reads the arguments of a `find` expression in order. */
export interface ExpressionReader {
  readonly process: Process
  readonly search: FindSearch
  /**
   * Consumes the argument of the primary `name`. Throws a `FindExpressionError` if it is missing.
   */
  value(name: string): string
  next(): string | undefined
}

/** An invalid `find` expression. The message is printed to the user. */
export class FindExpressionError extends Error {}

// biome-ignore lint/correctness/useYield: a predicate is a task, but a constant never waits
export const alwaysTrue: FindPredicate = function* () {
  return true
}
