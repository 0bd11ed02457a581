// The evaluation context of a jq filter: its input, its variables and its error handler.
import { formatJson, JqError, type Json } from './json'
import type { JqDefinition, Node } from './syntax'

/** The path from the input to a value, as a linked list that starts at the last key. */
interface Path {
  readonly before: Path | undefined
  readonly key: Json
}

export interface TrackedValue {
  readonly value: Json
  /**
   * The value's path in the input, or `'none'` for a computed value. Undefined outside `path(f)`,
   * where paths are not tracked.
   */
  readonly path?: Path | 'none' | undefined
}

/** The empty jq path, `[]`, which refers to the filter's whole input. */
export const rootPath: Path = { before: undefined, key: null }

export function keysOf(path: Path): Json[] {
  const keys: Json[] = []
  for (let at = path; at.before; at = at.before) keys.push(at.key)
  return keys.reverse()
}

/**
 * A jq filter's lexical scope, as a linked list of bindings with the innermost first. `name` is
 * `$name` for a variable, `name/arity` for a function and `*name` for a label.
 */
export interface JqScope {
  readonly name: string
  readonly value?: Json
  /**
   * The jq function that this binding defines. Its body is evaluated in a scope that includes the
   * binding, so it can recurse.
   */
  readonly definition?: JqDefinition
  /** A function argument, as a closure: the filter and the scope of the call site. */
  readonly argument?: { readonly node: Node; readonly scope: JqScope | undefined }
  /**
   * For a jq `label`, the depth of the interpreter's stack when the label was entered. `break`
   * unwinds to that depth.
   */
  readonly mark?: number
  readonly next: JqScope | undefined
}

/** A jq error handler, and the stack depth to unwind to before it is called. */
export interface Guard {
  readonly mark: number
  readonly handle: (error: JqError) => void
}

/**
 * A callback that receives one result of a jq filter. It must schedule work that can throw as a
 * separate step, or the error would reach the wrong `try` handler.
 */
export type Sink = (result: TrackedValue) => void

export interface EvalContext {
  readonly at: TrackedValue
  readonly scope: JqScope | undefined
  readonly guard: Guard | undefined
}

export function findBinding(scope: JqScope | undefined, name: string): JqScope | undefined {
  let at = scope
  while (at && at.name !== name) at = at.next
  return at
}

/**
 * Returns the child of a JSON value at `key`. Inside jq's `path(f)`, also appends `key` to the
 * tracked path.
 */
export function descend(of: TrackedValue, key: Json, get: () => Json): TrackedValue {
  if (!of.path) return { value: get() }
  if (of.path === 'none') {
    const what = `attempt to access element ${formatJson(key)} of ${formatJson(of.value)}`
    throw new JqError(`Invalid path expression near ${what}`)
  }
  return { value: get(), path: { before: of.path, key } }
}
