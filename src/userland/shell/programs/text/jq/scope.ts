import type { JqError, Json } from './json'
import type { Definition, Node } from './syntax'

/** How a value was reached from the input; `none`: it was made. Undefined: nobody asks. */
interface Path {
  readonly before: Path | undefined
  readonly key: Json
}

export interface Point {
  readonly value: Json
  readonly path?: Path | 'none' | undefined
}

/** The input itself. */
export const start: Path = { before: undefined, key: null }

export function keysOf(path: Path): Json[] {
  const keys: Json[] = []
  for (let at = path; at.before; at = at.before) keys.push(at.key)
  return keys.reverse()
}

/** Names that a filter can use where it stands. */
export interface Scope {
  readonly name: string
  readonly value?: Json
  /** A function, and the names that its own body can use. */
  readonly definition?: Definition
  /** An argument: a filter with the names of where it was written. */
  readonly argument?: { readonly node: Node; readonly scope: Scope | undefined }
  /** A label: how much was to be done when it was set. */
  readonly mark?: number
  readonly next: Scope | undefined
}

/** Who gets an error, and what is given up then. */
export interface Guard {
  readonly mark: number
  readonly handle: (error: JqError) => void
}

/** Takes a result. It only lays down what is to be done with it: errors would hit the wrong guard. */
export type Sink = (point: Point) => void

export interface Place {
  readonly at: Point
  readonly scope: Scope | undefined
  readonly guard: Guard | undefined
}

export function find(scope: Scope | undefined, name: string): Scope | undefined {
  let at = scope
  while (at && at.name !== name) at = at.next
  return at
}
