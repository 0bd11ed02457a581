import type { Task } from '../../../../../sim/task'
import { wait } from '../../../../../sim/task'
import type { Process } from '../../../process'
import type { MemoryTracker } from '../memory'
import { applyOperator, negate } from './arithmetic'
import { applyFormat, toJqString } from './formats'
import { buildObject, interpolate, iterate, type JqEvaluator, range } from './generators'
import { formatJson, isArray, isObject, isTrue, JqError, type Json } from './json'
import { library } from './library'
import { natives } from './natives'
import { getKey } from './paths'
import { bindPattern, patternVariables } from './patterns'
import {
  descend,
  type EvalContext,
  findBinding,
  type Guard,
  type JqScope,
  keysOf,
  rootPath,
  type Sink,
  type TrackedValue,
} from './scope'
import type { JqPattern, Node } from './syntax'

/** The interpreter charges CPU time and memory after this many steps. */
const stepsMax = 1_024
/**
 * The maximum size of the jq interpreter's stack of pending steps. Beyond it, the filter fails with
 * "too much recursion".
 */
const pendingMax = 4_000_000

/** The process and the input stream that the jq interpreter works with. */
export interface JqInterpreterDeps {
  readonly process: Process
  readonly memory: MemoryTracker
  /** Returns the next input value, for `input`. Undefined at the end of the input. */
  readonly next?: () => Task<Json | undefined>
  readonly name: () => Json
  readonly line?: () => number
}

/** Thrown by jq's `halt` and `halt_error` to end the program with an exit code. */
export class Halt extends Error {
  readonly code: number
  readonly value: Json | undefined

  constructor(code: number, value?: Json) {
    super('halt')
    this.code = code
    this.value = value
  }
}

/**
 * Runs a jq filter. Pending steps are kept on an explicit stack, so that recursion does not use the
 * JavaScript stack, the process can pause after any step, and an error or a `break` can discard the
 * steps that it unwinds.
 */
export class JqInterpreter {
  readonly #deps: JqInterpreterDeps
  readonly #pending: (() => void)[] = []
  /** The error handler of each entry in `#pending`, at the same index. */
  readonly #guards: (Guard | undefined)[] = []
  /**
   * The I/O that the jq interpreter's current step started. It must finish before the next step
   * runs.
   */
  #pendingIo: Task<void> | undefined
  #unchargedBytes = 0
  /**
   * The jq evaluation steps run since CPU time was last charged. Creating a value adds steps in
   * proportion to its size.
   */
  #steps = 0
  readonly #evaluator: JqEvaluator = {
    evaluate: this.#evaluate.bind(this),
    schedule: this.#schedule.bind(this),
  }

  constructor(deps: JqInterpreterDeps) {
    this.#deps = deps
  }

  /**
   * Runs a filter on one input and passes each result to `onResult`. Throws the first uncaught
   * error.
   */
  *results(
    node: Node,
    input: Json,
    variables: ReadonlyMap<string, Json>,
    onResult: (value: Json) => Task<void>,
  ): Task<void> {
    this.#pending.length = 0
    this.#guards.length = 0
    let scope: JqScope | undefined
    for (const [name, value] of variables) scope = { name: `$${name}`, value, next: scope }
    const results: Json[] = []
    const context: EvalContext = { at: { value: input }, scope, guard: undefined }
    this.#schedule(undefined, () =>
      this.#evaluate(node, context, ({ value }) => void results.push(value)),
    )
    this.#steps = 0
    while (this.#pending.length > 0) {
      const guard = this.#guards.pop()
      const step = this.#pending.pop() as () => void
      try {
        step()
        if (this.#pendingIo) yield* this.#pendingIo
      } catch (error) {
        if (!(error instanceof JqError) || !guard) throw error
        this.#unwind(guard.mark)
        guard.handle(error)
      }
      this.#pendingIo = undefined
      for (const result of results.splice(0)) yield* onResult(result)
      if (++this.#steps >= stepsMax) yield* this.#chargeAndPause()
    }
  }

  *#chargeAndPause(): Task<void> {
    const { process, memory } = this.#deps
    if (this.#pending.length > pendingMax) throw new JqError('too much recursion')
    if (this.#unchargedBytes > 0) yield* memory.charge(this.#unchargedBytes)
    this.#unchargedBytes = 0
    const pause = process.busy(this.#steps * 4)
    this.#steps = 0
    if (pause) yield* wait(pause)
  }

  /** Adds CPU steps in proportion to a value's size, and returns the value. */
  #countSize(value: Json): Json {
    const size = isObject(value)
      ? value.size
      : isArray(value) || typeof value === 'string'
        ? value.length
        : 0
    this.#steps += size >> 3
    return value
  }

  #schedule(guard: Guard | undefined, step: () => void): void {
    this.#pending.push(step)
    this.#guards.push(guard)
  }

  /** Truncates the jq interpreter's stack of pending steps to `depth`. */
  #unwind(depth: number): void {
    this.#pending.length = depth
    this.#guards.length = depth
  }

  /**
   * Schedules the evaluation of `node` as a separate step, so that its errors reach the right
   * handler.
   */
  #scheduleNode(node: Node, context: EvalContext, emit: Sink): void {
    this.#schedule(context.guard, () => this.#evaluate(node, context, emit))
  }

  /** Schedules an index, slice or iteration step. With a `?` suffix, its errors are ignored. */
  #scheduleAccess(
    node: { readonly isOptional?: boolean },
    guard: Guard | undefined,
    step: () => void,
  ): void {
    this.#schedule(node.isOptional ? { mark: this.#pending.length, handle: () => {} } : guard, step)
  }

  #evaluate(node: Node, context: EvalContext, emit: Sink): void {
    const { at, scope, guard } = context
    /**
     * Emits a value that the jq filter computed. It is not part of the input, so `path(f)` has no
     * path for it.
     */
    const emitValue = (value: Json) => emit(at.path ? { value, path: 'none' } : { value })
    /**
     * The evaluation context with jq's path tracking turned off, for subexpressions whose paths do
     * not matter.
     */
    const inner: EvalContext = at.path ? { at: { value: at.value }, scope, guard } : context
    switch (node.is) {
      case 'identity':
        emit(at)
        return
      case 'value':
        emitValue(node.value)
        return
      case 'variable':
        emitValue(this.#variable(node.name, scope))
        return
      case 'index':
        this.#evaluate(node.key, inner, (key) =>
          this.#scheduleNode(node.of, context, (of) =>
            this.#scheduleAccess(node, guard, () =>
              emit(descend(of, key.value, () => getKey(of.value, key.value))),
            ),
          ),
        )
        return
      case 'slice':
        this.#evaluate(node.to, inner, (end) =>
          this.#scheduleNode(node.from, inner, (sliceStart) => {
            const key = new Map([
              ['start', sliceStart.value],
              ['end', end.value],
            ])
            this.#scheduleNode(node.of, context, (of) =>
              this.#scheduleAccess(node, guard, () =>
                emit(descend(of, key, () => getKey(of.value, key))),
              ),
            )
          }),
        )
        return
      case 'each':
        this.#scheduleNode(node.of, context, (of) =>
          this.#scheduleAccess(node, guard, () => iterate(this.#evaluator, of, guard, emit)),
        )
        return
      case 'pipe':
        this.#evaluate(node.left, context, (left) =>
          this.#scheduleNode(node.right, { at: left, scope, guard }, emit),
        )
        return
      case 'comma':
        this.#scheduleNode(node.right, context, emit)
        this.#scheduleNode(node.left, context, emit)
        return
      case 'binary':
        this.#evaluate(node.right, inner, (right) =>
          this.#scheduleNode(node.left, inner, (left) =>
            this.#schedule(guard, () =>
              emitValue(this.#countSize(applyOperator(node.operator, left.value, right.value))),
            ),
          ),
        )
        return
      case 'minus':
        this.#evaluate(node.of, inner, ({ value }) =>
          this.#schedule(guard, () => emitValue(negate(value))),
        )
        return
      case 'and':
      case 'or':
        this.#evaluate(node.left, inner, ({ value }) => {
          if (isTrue(value) === (node.is === 'or')) emitValue(node.is === 'or')
          else this.#scheduleNode(node.right, inner, (right) => emitValue(isTrue(right.value)))
        })
        return
      case 'if':
        this.#evaluate(node.test, inner, ({ value }) =>
          this.#scheduleNode(isTrue(value) ? node.yes : node.no, context, emit),
        )
        return
      case 'text':
        interpolate(this.#evaluator, node.parts, node.format, inner, emitValue)
        return
      case 'format':
        emitValue(applyFormat(node.format, at.value))
        return
      case 'array':
        this.#array(node.items, inner, emitValue)
        return
      case 'object':
        buildObject(this.#evaluator, node.entries, inner, emitValue)
        return
      case 'else':
        this.#alternative(node, context, emit)
        return
      case 'try':
        this.#try(node, context, emit)
        return
      case 'reduce':
      case 'foreach':
        this.#fold(node, context, emit)
        return
      case 'bind':
        this.#evaluate(node.source, inner, ({ value }) =>
          this.#schedule(guard, () => this.#bind(node, value, context, emit)),
        )
        return
      case 'label': {
        const labelScope: JqScope = {
          name: `*${node.name}`,
          mark: this.#pending.length,
          next: scope,
        }
        this.#evaluate(node.body, { at, scope: labelScope, guard }, emit)
        return
      }
      case 'break':
        this.#unwind(findBinding(scope, `*${node.name}`)?.mark ?? 0)
        return
      case 'define': {
        const { definition, body } = node
        const name = `${definition.name}/${definition.parameters.length}`
        this.#evaluate(body, { at, scope: { name, definition, next: scope }, guard }, emit)
        return
      }
      case 'call':
        this.#call(node, context, emit)
        return
    }
  }

  #variable(name: string, scope: JqScope | undefined): Json {
    const found = findBinding(scope, `$${name}`)
    if (found) return found.value as Json
    if (name === 'ENV') return new Map(this.#deps.process.variables)
    throw new JqError(`$${name} is not defined`)
  }

  #array(items: Node | undefined, context: EvalContext, emitValue: (value: Json) => void): void {
    const all: Json[] = []
    this.#schedule(context.guard, () => emitValue(all))
    if (!items) return
    this.#schedule(context.guard, () =>
      this.#evaluate(items, context, ({ value }) => {
        this.#unchargedBytes += 8
        all.push(value)
      }),
    )
  }

  /**
   * Evaluates `left // right`: the truthy results of `left`, or all results of `right` if it has
   * none.
   */
  #alternative(
    { left, right }: Extract<Node, { is: 'else' }>,
    context: EvalContext,
    emit: Sink,
  ): void {
    let isFound = false
    this.#schedule(context.guard, () => {
      if (!isFound) this.#evaluate(right, context, emit)
    })
    this.#scheduleNode(left, context, (result) => {
      if (!isTrue(result.value)) return
      isFound = true
      emit(result)
    })
  }

  #try({ body, handler }: Extract<Node, { is: 'try' }>, context: EvalContext, emit: Sink): void {
    const { at, scope, guard } = context
    const handle = (error: JqError) => {
      // `try` without `catch` discards the error.
      if (!handler) return
      this.#scheduleNode(handler, { at: { value: error.value }, scope, guard }, emit)
    }
    const tryGuard: Guard = { mark: this.#pending.length, handle }
    this.#schedule(tryGuard, () => this.#evaluate(body, { at, scope, guard: tryGuard }, emit))
  }

  #fold(node: Extract<Node, { is: 'reduce' | 'foreach' }>, context: EvalContext, emit: Sink): void {
    const { at, scope, guard } = context
    const { source, pattern, update, extract } = node
    const inner: EvalContext = { at: { value: at.value }, scope, guard }
    this.#evaluate(node.first, context, (first) => {
      let state: TrackedValue | undefined = first
      if (node.is === 'reduce') this.#schedule(guard, () => emit(state ?? { value: null }))
      this.#schedule(guard, () =>
        this.#evaluate(source, inner, ({ value }) =>
          this.#schedule(guard, () => {
            const itemScope = bindPattern(pattern, value, scope)
            this.#schedule(guard, () => applyUpdate(itemScope))
          }),
        ),
      )
      const applyUpdate = (itemScope: JqScope | undefined) => {
        const before = state ?? { value: null }
        state = undefined
        this.#evaluate(update, { at: before, scope: itemScope, guard }, (result) => {
          state = result
          if (node.is === 'foreach') {
            this.#scheduleNode(extract, { at: result, scope: itemScope, guard }, emit)
          }
        })
      }
    })
  }

  #bind(node: Extract<Node, { is: 'bind' }>, value: Json, context: EvalContext, emit: Sink): void {
    const { at, scope, guard } = context
    // With `?//`, the variables of all patterns start as null, and an error moves on to the next
    // pattern.
    const names = node.patterns.length > 1 ? node.patterns.flatMap(patternVariables) : []
    let nullScope = scope
    for (const name of names) nullScope = { name, value: null, next: nullScope }
    const attempt = (i: number) => {
      const pattern = node.patterns[i] as JqPattern
      const isLast = i === node.patterns.length - 1
      const attemptGuard: Guard | undefined = isLast
        ? guard
        : { mark: this.#pending.length, handle: () => this.#schedule(guard, () => attempt(i + 1)) }
      this.#schedule(attemptGuard, () => {
        this.#scheduleNode(
          node.body,
          { at, scope: bindPattern(pattern, value, nullScope), guard: attemptGuard },
          emit,
        )
      })
    }
    attempt(0)
  }

  #call(node: Extract<Node, { is: 'call' }>, context: EvalContext, emit: Sink): void {
    const { at, scope, guard } = context
    const { name, args } = node
    const found = findBinding(scope, `${name}/${args.length}`)
    if (found?.argument) {
      const { argument } = found
      this.#schedule(guard, () =>
        this.#evaluate(argument.node, { at, scope: argument.scope, guard }, emit),
      )
      return
    }
    const definition = found?.definition ?? library.get(`${name}/${args.length}`)
    if (!definition) {
      this.#native(node, context, emit)
      return
    }
    let bodyScope: JqScope | undefined = found
    definition.parameters.forEach((parameter, i) => {
      const argument = { node: args[i] as Node, scope }
      bodyScope = { name: `${parameter}/0`, argument, next: bodyScope }
    })
    this.#schedule(guard, () =>
      this.#evaluate(definition.body, { at, scope: bodyScope, guard }, emit),
    )
  }

  #native(node: Extract<Node, { is: 'call' }>, context: EvalContext, emit: Sink): void {
    const { at, guard } = context
    const { name, args } = node
    const emitValue = (value: Json) => emit(at.path ? { value, path: 'none' } : { value })
    const inner: EvalContext = at.path ? { ...context, at: { value: at.value } } : context
    const [first] = args
    switch (`${name}/${args.length}`) {
      case 'empty/0':
        return
      case 'path/1':
        this.#evaluate(
          first as Node,
          { ...context, at: { value: at.value, path: rootPath } },
          (result) =>
            this.#schedule(guard, () => {
              if (result.path === 'none' || !result.path) {
                throw new JqError(`Invalid path expression with result ${formatJson(result.value)}`)
              }
              emitValue(keysOf(result.path))
            }),
        )
        return
      case 'getpath/1':
        this.#evaluate(first as Node, inner, ({ value: path }) =>
          this.#schedule(guard, () => {
            if (!isArray(path)) throw new JqError('Path must be specified as an array')
            let result = at
            for (const key of path) {
              const { value } = result
              result = descend(result, key, () => (value === null ? null : getKey(value, key)))
            }
            emit(result)
          }),
        )
        return
      case 'range/2':
        this.#evaluate(first as Node, inner, (from) =>
          this.#scheduleNode(args[1] as Node, inner, (end) =>
            this.#schedule(guard, () =>
              range(this.#evaluator, from.value, end.value, guard, emitValue),
            ),
          ),
        )
        return
      case 'input/0':
        this.#pendingIo = this.#input(guard, emitValue)
        return
      case 'debug/0':
      case 'stderr/0':
        this.#pendingIo = this.#writeToStderr(name, at.value)
        emit(at)
        return
      case 'halt/0':
        throw new Halt(0)
      case 'halt_error/1':
        this.#evaluate(first as Node, inner, ({ value }) =>
          this.#schedule(guard, () => {
            if (typeof value !== 'number') throw new JqError('halt_error/1: number required')
            throw new Halt(value, at.value)
          }),
        )
        return
      case 'input_filename/0':
        emitValue(this.#deps.name())
        return
      case 'input_line_number/0':
        emitValue(this.#deps.line?.() ?? 0)
        return
      case 'env/0':
        emitValue(this.#variable('ENV', undefined))
        return
      case 'now/0':
        emitValue(this.#deps.process.computer.now() / 1_000_000)
        return
    }
    const native = natives.get(`${name}/${args.length}`)
    if (!native) throw new JqError(`${name}/${args.length} is not defined`)
    const gather = (i: number, values: readonly Json[]) => {
      const arg = args[i]
      if (arg)
        this.#evaluate(arg, inner, ({ value }) =>
          this.#schedule(guard, () => gather(i - 1, [value, ...values])),
        )
      else emitValue(this.#countSize(native(at.value, ...values)))
    }
    gather(args.length - 1, [])
  }

  *#input(guard: Guard | undefined, emitValue: (value: Json) => void): Task<void> {
    const value = this.#deps.next && (yield* this.#deps.next())
    this.#schedule(guard, () => {
      if (value === undefined) throw new JqError('break')
      emitValue(value)
    })
  }

  *#writeToStderr(name: string, value: Json): Task<void> {
    const text = name === 'debug' ? `${formatJson(['DEBUG:', value])}\n` : toJqString(value)
    yield* this.#deps.process.errors.write(text)
  }
}
