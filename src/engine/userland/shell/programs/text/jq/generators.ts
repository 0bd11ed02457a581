// The jq expressions that loop: `.[]`, string interpolation, object construction and `range`.
import { applyFormat } from './formats'
import { describeValue, formatJson, isArray, isObject, JqError, type Json } from './json'
import { getKey } from './paths'
import { descend, type EvalContext, type Guard, type Sink, type TrackedValue } from './scope'
import type { Node } from './syntax'

/** The operations of the jq interpreter that a generator calls. */
export interface JqEvaluator {
  readonly evaluate: (node: Node, context: EvalContext, emit: Sink) => void
  readonly schedule: (guard: Guard | undefined, step: () => void) => void
}

export function iterate(
  evaluator: JqEvaluator,
  of: TrackedValue,
  guard: Guard | undefined,
  emit: Sink,
): void {
  const { value, path } = of
  if (path === 'none') {
    throw new JqError(
      `Invalid path expression near attempt to iterate through ${formatJson(value)}`,
    )
  }
  if (!isArray(value) && !isObject(value))
    throw new JqError(`Cannot iterate over ${describeValue(value)}`)
  const keys = isObject(value) ? [...value.keys()] : undefined
  const count = keys ? keys.length : (value as readonly Json[]).length
  const emitFrom = (i: number) => {
    if (i + 1 < count) evaluator.schedule(guard, () => emitFrom(i + 1))
    const key = keys ? (keys[i] as string) : i
    emit(descend(of, key, () => getKey(value, key)))
  }
  if (count > 0) emitFrom(0)
}

export function interpolate(
  evaluator: JqEvaluator,
  parts: readonly (string | Node)[],
  format: string,
  context: EvalContext,
  emitValue: (value: Json) => void,
): void {
  const { guard } = context
  const join = (i: number, rest: string) => {
    const part = parts[i]
    if (part === undefined) emitValue(rest)
    else if (typeof part === 'string') join(i - 1, part + rest)
    else {
      evaluator.evaluate(part, context, ({ value }) =>
        evaluator.schedule(guard, () => join(i - 1, applyFormat(format, value) + rest)),
      )
    }
  }
  // If several `\(…)` parts of a string yield multiple results, jq varies the last part slowest,
  // so start with the last part.
  join(parts.length - 1, '')
}

export function buildObject(
  evaluator: JqEvaluator,
  entries: readonly (readonly [Node, Node])[],
  context: EvalContext,
  emitValue: (value: Json) => void,
): void {
  const { guard } = context
  const add = (i: number, object: ReadonlyMap<string, Json>) => {
    const entry = entries[i]
    if (!entry) return emitValue(object)
    evaluator.evaluate(entry[0], context, (key) =>
      evaluator.schedule(guard, () => {
        if (typeof key.value !== 'string')
          throw new JqError(`Cannot use ${describeValue(key.value)} as object key`)
        evaluator.evaluate(entry[1], context, ({ value }) =>
          evaluator.schedule(guard, () =>
            add(i + 1, new Map(object).set(key.value as string, value)),
          ),
        )
      }),
    )
  }
  add(0, new Map())
}

export function range(
  evaluator: JqEvaluator,
  from: Json,
  end: Json,
  guard: Guard | undefined,
  emitValue: (value: Json) => void,
): void {
  if (typeof from !== 'number' || typeof end !== 'number') {
    throw new JqError('Range bounds must be numeric')
  }
  const emitFrom = (at: number) => {
    if (at >= end) return
    evaluator.schedule(guard, () => emitFrom(at + 1))
    emitValue(at)
  }
  emitFrom(from)
}
